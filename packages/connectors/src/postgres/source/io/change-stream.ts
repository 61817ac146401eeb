import { setTimeout as sleep } from 'node:timers/promises';
import { isPromise } from '@moldau/client/internal';
import { RetriableError } from '../../../errors.ts';
import { BatchRecords } from '../batch-records.ts';
import { withOmitted } from '../columns.ts';
import { PgoutputDecoder, type StreamChange, type StreamEvent, statusUpdate, type Transaction } from '../pgoutput.ts';
import { continued, findTable, formatLsn, type Position, parseLsn, START_AGAIN } from '../position.ts';
import type { RecordBuilder } from '../record-builder.ts';
import { checkMayStream, checkPublication, readPublication, readSlot, readTables } from './catalog.ts';
import type { Connection } from './connection.ts';
import { type Batches, checkSlot, type Session } from './set-up.ts';

const STATUS_MS = 1000;
const INSPECTION_MS = 5000;
const VISIBILITY_POLL_MS = 50;

/** Reads the slot, keeps the position, and confirms what has been committed (CN2). */
export class ChangeStream {
  tables: Position['tables'];
  readonly builder: RecordBuilder;
  readonly #session: Session;
  readonly #connection: Connection;
  readonly #start: Position;
  #lsn: bigint;
  #count: number;
  #committedLsn: bigint;
  /** The commit LSN of the last change that was converted. */
  #emittedLsn = 0n;
  #transaction: Transaction | undefined;
  /** The changes received of this transaction. PostgreSQL repeats the first `count` after a restart. */
  #received = 0;
  /** The inspections in a row at which the slot has waited for a standby. */
  #standbyWaits = 0;
  #inspectedLsn = 0n;
  /** The unread events, last first. */
  #events: StreamEvent[] = [];

  constructor(session: Session, connection: Connection, builder: RecordBuilder, start: Position) {
    this.#session = session;
    this.#connection = connection;
    this.builder = builder;
    this.#start = start;
    this.tables = start.tables;
    this.#lsn = this.#committedLsn = parseLsn(start.lsn!);
    this.#count = start.count;
  }

  get position(): Position {
    return { ...this.#start, lsn: formatLsn(this.#lsn), count: this.#count, tables: this.tables };
  }

  /** Whether a change was emitted that a snapshot at `lsn` does not see. */
  hasEmittedSince(lsn: bigint): boolean {
    return this.#emittedLsn >= lsn;
  }

  async start(): Promise<void> {
    const { db, settings, timeoutMs } = this.#session;
    const decoder = new PgoutputDecoder();
    await this.#connection.run(`SET wal_sender_timeout = ${timeoutMs}; SET lock_timeout = 0; SET tcp_user_timeout = 0`);
    this.#connection.silenceMs = 2 * timeoutMs;
    // Messages are always requested, so that the count does not depend on the options.
    const options = `proto_version '1', publication_names '${settings.publication}', messages 'true'`;
    this.#connection.start(
      `START_REPLICATION SLOT "${settings.slot}" LOGICAL ${this.#start.lsn} (${options})`,
      (bytes) => decoder.decode(bytes),
    );
    const timer = setInterval(() => this.#sendStatus(), Math.min(STATUS_MS, timeoutMs / 4));
    this.#connection.closed.addEventListener('abort', () => {
      clearInterval(timer);
      db.close(this.#connection.closed.reason);
    });
    await this.#receive();
    await this.#inspect(); // Until this connection held the slot, another could advance it.
    this.#watch().catch((error) => db.close(error));
  }

  /** Emits changes until all commits before `lsn` are emitted, or until `ms` have passed. */
  async *read({ lsn: end = 1n << 64n, ms = Number.POSITIVE_INFINITY }): Batches {
    const deadline = performance.now() + ms;
    let yieldedAt = performance.now();
    while (this.#lsn < end && performance.now() < deadline) {
      if (this.#events.length === 0) await this.#receive();
      const batch = new BatchRecords();
      const { records } = batch;
      try {
        await this.#convert(batch, end);
      } catch (error) {
        // The source stops exactly before the change that it cannot write.
        if (records.length > 0) yield { records, position: this.position };
        throw error;
      }
      const lsn = this.#lsn;
      if (records.length === 0 && (lsn === this.#committedLsn || performance.now() < yieldedAt + STATUS_MS / 2))
        continue;
      yield { records, position: this.position, committed: () => (this.#committedLsn = lsn) };
      yieldedAt = performance.now();
    }
  }

  async #receive(): Promise<void> {
    this.#events = (await this.#connection.take<StreamEvent>()).reverse();
    if (this.#events.length === 0) throw new RetriableError('PostgreSQL has ended the replication stream.');
  }

  async #convert(batch: BatchRecords, end: bigint): Promise<void> {
    const now = Date.now();
    while (this.#events.length > 0 && this.#lsn < end && !batch.isFull) {
      const event = this.#events.pop()!;
      if (event.kind === 'begin' || event.kind === 'commit' || event.kind === 'keepalive') this.#advance(event);
      else if (this.#transaction === undefined || ++this.#received > this.#count) {
        if (event.kind === 'row' && this.builder.needsCatalog(event, this.#transaction!)) {
          await this.#awaitVisibility(this.#transaction!);
          await this.#inspectTables();
        }
        const built = this.builder.build(event, this.#transaction, now);
        batch.add(isPromise(built) ? await built : built);
        if (this.#transaction === undefined) this.#lsn = event.lsn;
        else this.#count++;
        this.#emittedLsn = this.#transaction?.lsn ?? this.#emittedLsn;
      }
    }
  }

  #advance(event: Exclude<StreamEvent, StreamChange>): void {
    if (event.kind === 'keepalive' && (this.#transaction !== undefined || event.lsn <= this.#lsn)) return;
    if (this.#received < this.#count && (event.kind !== 'begin' || event.lsn !== this.#lsn))
      throw new Error(
        `PostgreSQL has not repeated the partly read transaction at ${formatLsn(this.#lsn)}. ${START_AGAIN}`,
      );
    this.#lsn = event.lsn;
    this.#transaction = event.kind === 'begin' ? event : undefined;
    if (event.kind === 'commit') this.#count = this.#received = 0;
  }

  #sendStatus(): void {
    this.#connection.send(statusUpdate(this.#committedLsn, Date.now()));
  }

  async #watch(): Promise<never> {
    for (;;) {
      await sleep(INSPECTION_MS, undefined, { signal: this.#session.db.closed });
      await this.#inspect();
    }
  }

  /** The stream has a commit before other sessions see it, for example while it waits for a synchronous standby. */
  async #awaitVisibility({ id }: Transaction): Promise<void> {
    const { db } = this.#session;
    const lock = `SELECT FROM pg_locks WHERE transactionid = '${id}'::xid AND mode = 'ExclusiveLock'`;
    while ((await db.run(lock)).length > 0) await sleep(VISIBILITY_POLL_MS, undefined, { signal: db.closed });
  }

  /** The stream does not show that a table or the publication was dropped or altered. */
  async #inspectTables(): Promise<void> {
    const { db, settings, context } = this.#session;
    const publication = await readPublication(db, settings);
    const tables = await readTables(db, settings);
    checkPublication(settings, publication, tables);
    this.tables = this.tables.map((stored) => {
      const table = findTable(tables, stored)!;
      return withOmitted(continued(stored, table, context.warn), table, formatLsn(this.#lsn));
    });
    this.builder.columns.update(tables, this.tables);
  }

  async #inspect(): Promise<void> {
    const { db, settings, context } = this.#session;
    await checkMayStream(db);
    await this.#inspectTables();
    const slot = await readSlot(db, settings);
    const status = checkSlot(settings, slot, formatLsn(this.#committedLsn));
    this.#standbyWaits = slot!.awaitsStandby && this.#inspectedLsn === this.#lsn ? this.#standbyWaits + 1 : 0;
    this.#inspectedLsn = this.#lsn;
    if (this.#standbyWaits === 2) context.warn('The source waits for a standby in synchronized_standby_slots.');
    context.retains?.(status.retainedBytes);
    Promise.resolve(settings.onSlot?.(status)).catch((error) => db.close(error));
  }
}
