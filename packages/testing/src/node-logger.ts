import type { LogFields, Logger } from '@moldau/core';

/** A logger that takes `(message, fields)`, such as `console` or winston's, or a pino logger. */
export type ClusterLogger = Omit<Logger, 'child'> & Partial<Pick<Logger, 'child'>>;

type Level = 'debug' | 'info' | 'warn' | 'error';

interface Pino extends Record<Level, (fields: LogFields, message: string) => void> {
  child(fields: LogFields): Pino;
}

/** Adapts the application's logger to the interface that the nodes call. */
export function nodeLogger(logger: ClusterLogger): Logger {
  if (isPino(logger)) return fromPino(logger);
  return logger.child === undefined ? withFields(logger, {}) : (logger as Logger);
}

/** pino's loggers and their children have this registered symbol. */
function isPino(logger: object): logger is Pino {
  return Symbol.for('pino.serializers') in logger;
}

function fromPino(pino: Pino): Logger {
  return {
    ...methods((level, message, fields = {}) => pino[level](fields, message)),
    child: (fields) => fromPino(pino.child(fields)),
  };
}

function withFields(logger: ClusterLogger, bound: LogFields): Logger {
  return {
    ...methods((level, message, fields) => logger[level](message, { ...bound, ...fields })),
    child: (fields) => withFields(logger, { ...bound, ...fields }),
  };
}

function methods(log: (level: Level, message: string, fields?: LogFields) => void): Pick<Logger, Level> {
  const at = (level: Level) => (message: string, fields?: LogFields) => log(level, message, fields);
  return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') };
}
