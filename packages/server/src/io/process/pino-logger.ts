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
/** How many lines are kept for `moldau doctor --bundle`. */
const RECENT_LINES = 2000;
const RECENT_LINE_LENGTH_MAX = 4096;

/** Logs to stdout, as one JSON object per line or as colored text. */
export async function pinoLogger({ level, pretty }: LoggerOptions): Promise<Logger> {
  const output = new LogOutput(level);
  const destination = pretty ? await prettyLines() : plainLines(1);
  const write = (line: string) => {
    output.remember(line);
    destination.write(line);
  };
  return new PinoLogger(pino({ level: 'debug', base: null }, { write }), output);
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

/** The state that a logger shares with its children. */
export class LogOutput {
  readonly #lines: string[] = [];
  #threshold = 0;

  constructor(level: string) {
    this.setLevel(level);
  }

  /** Takes a value of `log.level`. */
  setLevel(level: string): void {
    this.#threshold = pino.levels.values[level] ?? Number.POSITIVE_INFINITY;
  }

  writes(level: 'debug' | 'info' | 'warn' | 'error'): boolean {
    return pino.levels.values[level]! >= this.#threshold;
  }

  /** The latest lines as JSON, oldest first. */
  recentLines(): readonly string[] {
    return this.#lines.slice(-RECENT_LINES);
  }

  remember(line: string): void {
    // A slice would keep the whole line in memory, so a long one is copied.
    const kept =
      line.length > RECENT_LINE_LENGTH_MAX ? `${Buffer.from(line.slice(0, RECENT_LINE_LENGTH_MAX))}…\n` : line;
    if (this.#lines.push(kept) >= RECENT_LINES * 1.25) this.#lines.splice(0, this.#lines.length - RECENT_LINES);
  }
}

/** Returns undefined for a logger that an application has passed in. The application then decides what is logged. */
export function outputOf(logger: Logger): LogOutput | undefined {
  return logger instanceof PinoLogger ? logger.output : undefined;
}

class PinoLogger implements Logger {
  readonly output: LogOutput;
  readonly #pino: Pino;

  constructor(logger: Pino, output: LogOutput) {
    this.#pino = logger;
    this.output = output;
  }

  debug(message: string, fields?: LogFields): void {
    if (this.output.writes('debug')) this.#pino.debug(fields, message);
  }

  info(message: string, fields?: LogFields): void {
    if (this.output.writes('info')) this.#pino.info(fields, message);
  }

  warn(message: string, fields?: LogFields): void {
    if (this.output.writes('warn')) this.#pino.warn(fields, message);
  }

  error(message: string, fields?: LogFields): void {
    if (this.output.writes('error')) this.#pino.error(fields, message);
  }

  audit(message: string, fields?: LogFields): void {
    this.#pino.info(fields, message);
  }

  child(fields: LogFields): Logger {
    return new PinoLogger(this.#pino.child(fields), this.output);
  }
}
