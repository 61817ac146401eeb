import { constants, openSync } from 'node:fs';
import type { LogFields, Logger } from '@moldau/core';
import { type DestinationStream, type Logger as Pino, pino } from 'pino';

export interface LoggerOptions {
  readonly level: string;
  /** For eyes rather than for programs. */
  readonly pretty: boolean;
}

/** What is logged beyond them is lost. */
const UNWRITTEN_BYTES_MAX = 1024 * 1024;

/** Lines on stdout: one JSON object each, or coloured text. */
export async function pinoLogger({ level, pretty }: LoggerOptions): Promise<Logger> {
  return new PinoLogger(pino({ level, base: null }, pretty ? await prettyLines() : plainLines(1)));
}

/**
 * What a full disk, a pipe or a terminal does not take is tried again with the next line: pino itself would hold up or end
 * the node.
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

/** The terminal behind stdout, opened anew so that a write returns at once when Ctrl-S holds the terminal up. */
function openTerminal(): number {
  for (const path of ['/proc/self/fd/1', '/dev/tty'])
    try {
      return openSync(path, constants.O_WRONLY | constants.O_NONBLOCK | constants.O_NOCTTY);
    } catch {
      // Not on this system, or the terminal belongs to another user.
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
