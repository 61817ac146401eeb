import { constants, openSync } from 'node:fs';
import type { LogFields, Logger } from '@moldau/core';
import { type DestinationStream, type Logger as Pino, pino } from 'pino';

export interface LoggerOptions {
  readonly level: string;
  /** Whether to write colored text instead of JSON. */
  readonly pretty: boolean;
}

/** Log lines are dropped while this many bytes wait to be written. */
const UNWRITTEN_BYTES_MAX = 1024 * 1024;

/** Logs to stdout, as one JSON object per line or as colored text. */
export async function pinoLogger({ level, pretty }: LoggerOptions): Promise<Logger> {
  return new PinoLogger(pino({ level, base: null }, pretty ? await prettyLines() : plainLines(1)));
}

/**
 * Output that a full disk, a pipe or a terminal does not accept is retried with the next line. By default pino would
 * block or crash the node.
 */
function plainLines(descriptor: number): DestinationStream {
  const stdout = pino.destination({
    dest: descriptor,
    sync: true,
    maxLength: UNWRITTEN_BYTES_MAX,
    retryEAGAIN: () => false,
  });
  return stdout.removeAllListeners('error').on('error', () => {});
}

async function prettyLines(): Promise<DestinationStream> {
  const { default: pretty } = await import('pino-pretty');
  const destination = plainLines(openTerminal());
  return pretty({ colorize: true, singleLine: true, translateTime: 'SYS:HH:MM:ss.l', destination });
}

/** Reopens the terminal of stdout in nonblocking mode, so that Ctrl-S cannot block the node. */
function openTerminal(): number {
  for (const path of ['/proc/self/fd/1', '/dev/tty'])
    try {
      return openSync(path, constants.O_WRONLY | constants.O_NONBLOCK | constants.O_NOCTTY);
    } catch {
      // The path does not exist on this system, or the terminal belongs to another user.
    }
  return 1;
}

class PinoLogger implements Logger {
  readonly #pino: Pino;
  #unfiltered: Pino | undefined;

  constructor(logger: Pino) {
    this.#pino = logger;
  }

  debug(message: string, fields?: LogFields): void {
    this.#pino.debug(fields, message);
  }

  info(message: string, fields?: LogFields): void {
    this.#pino.info(fields, message);
  }

  warn(message: string, fields?: LogFields): void {
    this.#pino.warn(fields, message);
  }

  error(message: string, fields?: LogFields): void {
    this.#pino.error(fields, message);
  }

  audit(message: string, fields?: LogFields): void {
    this.#unfiltered ??= this.#pino.child({}, { level: 'info' });
    this.#unfiltered.info(fields, message);
  }

  child(fields: LogFields): Logger {
    return new PinoLogger(this.#pino.child(fields));
  }
}
