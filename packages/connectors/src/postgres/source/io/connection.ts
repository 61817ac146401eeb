import type { Socket } from 'node:net';
import type { Client } from 'pg';
import { RetriableError } from '../../../errors.ts';
import { classified, codeOf } from '../../sql.ts';
import type { ConnectionTarget } from '../connection-options.ts';
import { createClient } from './create-client.ts';

export type TextRow = readonly (string | null)[];

/** The undocumented parts of a client that replication and back-pressure need. */
interface Internals {
  readonly connection: {
    stream: Socket;
    query(text: string): void;
    sendCopyFromChunk(bytes: Buffer): void;
    end(): void;
  };
  readonly connectionParameters: { query_timeout: number };
}

/** The socket pauses when this much is unread (CN5). */
const BATCH_BYTES = 128 << 10;
/** The class of SQLSTATE for a value that its type does not accept. */
const DATA_EXCEPTION = '22';
const SILENCE_MS = 60_000;
/** They replace the role's settings. The limits of five minutes free what a paused process holds. */
const SESSION_SETTINGS = {
  client_encoding: 'UTF8',
  DateStyle: 'ISO',
  TimeZone: 'UTC',
  IntervalStyle: 'iso_8601',
  bytea_output: 'hex',
  extra_float_digits: '3',
  row_security: 'off',
  jit: 'off',
  default_transaction_isolation: 'read committed',
  statement_timeout: '0',
  transaction_timeout: '0',
  lock_timeout: '10s',
  idle_session_timeout: '5min',
  idle_in_transaction_session_timeout: '5min',
  tcp_user_timeout: '5min',
};

/** A replication connection takes no query parameters. */
export function literal(text: string): string {
  return `E'${text.replace(/['\\]/g, '$&$&')}'`;
}

/** Runs one command at a time, and reads its result in batches. It bypasses the type parsers of `pg`. */
export class Connection {
  /** The columns of the current result. */
  fields: readonly { name: string; columnID: number; dataTypeID: number; dataTypeSize: number }[] = [];
  /** How long `take` waits before it considers the connection dead. */
  silenceMs = SILENCE_MS;
  readonly target: ConnectionTarget;
  readonly #client: Client & Internals;
  readonly #closed = new AbortController();
  #items: unknown[] = [];
  #bytes = 0;
  #isDone = false;
  /** Set while a data exception ends only the current command. */
  #onDataException: (() => void) | undefined;
  #wake = () => {};
  #lastRun: Promise<unknown> = Promise.resolve();

  private constructor({ client, target }: { client: unknown; target: ConnectionTarget }) {
    this.target = target;
    this.#client = client as Client & Internals;
    this.#client.connectionParameters.query_timeout = 0;
    this.#client.on('error', (error) => this.close(error));
  }

  /** The connection closes when `signal` aborts, and after any error. */
  static async open(target: string | object, signal?: AbortSignal, isReplication = true): Promise<Connection> {
    const opened = new Connection(await createClient(target, isReplication, SILENCE_MS));
    signal?.throwIfAborted();
    signal?.addEventListener('abort', () => opened.close(signal.reason), { signal: opened.closed });
    await opened.#client.connect().catch((error) => opened.close(error));
    await opened.run(`SELECT set_config(key, value, false) FROM json_each_text('${JSON.stringify(SESSION_SETTINGS)}')
      WHERE current_setting(key, true) IS NOT NULL`);
    return opened;
  }

  get closed(): AbortSignal {
    return this.#closed.signal;
  }

  /** Starts a command. Its items are rows of text, or the decoded messages of a replication stream. */
  start(command: string, decode?: (bytes: Buffer) => unknown): void {
    this.closed.throwIfAborted();
    [this.#isDone, this.#onDataException] = [false, undefined];
    this.#client.query({
      submit: () => this.#client.connection.query(command),
      handleRowDescription: ({ fields }: Pick<Connection, 'fields'>) => (this.fields = fields),
      handleDataRow: ({ fields, length }: { fields: TextRow; length: number }) => this.#add(fields, length),
      handleCopyData: ({ chunk }: { chunk: Buffer }) => {
        try {
          this.#add(decode!(chunk), chunk.length);
        } catch (error) {
          this.close(error);
        }
      },
      handleCommandComplete: () => {},
      handleError: (error: unknown) => {
        if (this.#onDataException === undefined || !codeOf(error).startsWith(DATA_EXCEPTION)) return this.close(error);
        this.#onDataException();
        this.#finish();
      },
      handleReadyForQuery: () => this.#finish(),
    });
  }

  #finish(): void {
    this.#isDone = true;
    this.#wake();
  }

  #add(item: unknown, bytes: number): void {
    if (item === undefined) return;
    if (this.#items.push(item) === 1) this.#wake();
    this.#bytes += bytes;
    if (this.#bytes >= BATCH_BYTES) this.#client.connection.stream.pause();
  }

  /** Waits for the next items. There are none only at the end of the command. */
  async take<Item = TextRow>(): Promise<Item[]> {
    const { stream } = this.#client.connection;
    let { bytesRead } = stream;
    // Seconds are counted, so that a pause of this process does not look like a silent server.
    for (let ms = 0; this.#items.length === 0 && !this.#isDone && !this.closed.aborted; ms += 1000) {
      // One large row can take longer than that to arrive.
      if (stream.bytesRead > bytesRead) [ms, bytesRead] = [0, stream.bytesRead];
      if (ms >= this.silenceMs) this.close(new RetriableError(`PostgreSQL has not responded for ${ms / 1000} s.`));
      const timer = setTimeout(() => this.#wake(), 1000);
      await new Promise<void>((resolve) => (this.#wake = resolve));
      clearTimeout(timer);
    }
    this.closed.throwIfAborted();
    this.#bytes = 0;
    stream.resume();
    return this.#items.splice(0) as Item[];
  }

  /**
   * Waits for the earlier calls, and then resolves to all rows of a command. With `onDataException`, a value that its type
   * does not accept ends only the command, which must not be in a transaction.
   */
  run(command: string, onDataException?: () => void): Promise<TextRow[]> {
    const rows = this.#lastRun.then(() => this.#run(command, onDataException));
    this.#lastRun = rows.catch(() => {}); // A failure closes the connection, so the later calls fail too.
    return rows;
  }

  async #run(command: string, onDataException: (() => void) | undefined): Promise<TextRow[]> {
    this.start(command);
    this.#onDataException = onDataException;
    const batches = [await this.take()];
    while (batches.at(-1)!.length > 0) batches.push(await this.take());
    return batches.flat();
  }

  /** Resolves to the rows of a query as JSON objects. */
  async select<Row>(query: string): Promise<Row[]> {
    return (await this.run(`SELECT to_json(result) FROM (${query}) result`)).map(([row]) => JSON.parse(row!));
  }

  send(bytes: Buffer): void {
    this.#client.connection.sendCopyFromChunk(bytes);
  }

  close(reason?: unknown): void {
    if (this.closed.aborted) return;
    this.#closed.abort(classified(reason));
    this.#client.connection.end();
    this.#client.connection.stream.destroy();
    this.#wake();
  }
}
