import { setTimeout as sleep } from 'node:timers/promises';
import { isPromise } from '@moldau/client/internal';
import { RetriableError } from '../../../errors.ts';
import { BatchRecords } from '../batch-records.ts';
import { withOmitted } from '../columns.ts';
import {
  PgoutputDecoder,
  type RowChange,
  type StreamChange,
  type StreamEvent,
  statusUpdate,
  type Transaction,
} from '../pgoutput.ts';
import { continued, findTable, formatLsn, labelRenamed, type Position, parseLsn, START_AGAIN } from '../position.ts';
import { newTupleOf, type RecordBuilder } from '../record-builder.ts';
import {
  checkMayStream,
  checkPublication,
  publishingOf,
  readPublication,
  readSlot,
  readTables,
  type Table,
} from './catalog.ts';
import type { Connection } from './connection.ts';
import { compareKeys } from './key-order.ts';
import { type Batches, checkSlot, type Session } from './set-up.ts';

const STATUS_MS = 1000;
const INSPECTION_MS = 5000;
const VISIBILITY_POLL_MS = 50;
/** One query compares the keys of this many events, which is about a batch of narrow rows. */
const COMPARED_EVENTS_MAX = 256;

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
  /** The tables at the last inspection. */
  readonly #catalog = new Map<number, Table>();
  #publishing: string | undefined;
  /** Whether the snapshot has yet to read an update's row. It holds for one batch, because a round may follow. */
  readonly #unread = new Map<RowChange, boolean>();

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

  /** Reads the catalog again for a change with an unknown enum label. Throws unless that value was added. */
  async checkLabels(change: RowChange, transaction: Transaction): Promise<void> {
    await this.#inspectTable(change.relation.oid);
    const label = this.builder.unknownLabel(change, transaction);
    if (label !== undefined)
      throw labelRenamed(label, this.tables.find(({ oid }) => oid === change.relation.oid)!.name);
  }

  async #receive(): Promise<void> {
    this.#events = (await this.#connection.take<StreamEvent>()).reverse();
    if (this.#events.length === 0) throw new RetriableError('PostgreSQL has ended the replication stream.');
  }

  async #convert(batch: BatchRecords, end: bigint): Promise<void> {
    const now = Date.now();
    this.#unread.clear();
    while (this.#events.length > 0 && this.#lsn < end && !batch.isFull) {
      const event = this.#events.pop()!;
      if (event.kind === 'begin' || event.kind === 'commit' || event.kind === 'keepalive') this.#advance(event);
      else if (this.#transaction === undefined || ++this.#received > this.#count) {
        if (event.kind === 'row' && this.builder.needsCatalog(event, this.#transaction!)) {
          await this.#awaitVisibility(this.#transaction!);
          await this.#inspectTable(event.relation.oid);
        }
        if (event.kind === 'row' && this.builder.unknownLabel(event, this.#transaction!) !== undefined) {
          await this.#awaitVisibility(this.#transaction!);
          await this.checkLabels(event, this.#transaction!);
        }
        const isSnapshotPending = omitsValue(event) && (await this.#isUnread(event));
        const built = this.builder.build(event, this.#transaction, now, isSnapshotPending);
        batch.add(isPromise(built) ? await built : built);
        if (this.#transaction === undefined) this.#lsn = event.lsn;
        else this.#count++;
        this.#emittedLsn = this.#transaction?.lsn ?? this.#emittedLsn;
      }
    }
  }

  /** A sink skips an incomplete update of a missing row only if the row's own record follows. */
  async #isUnread(update: RowChange): Promise<boolean> {
    const { db, settings } = this.#session;
    const { relation } = update;
    const snapshot = this.tables.find(({ oid }) => oid === relation.oid)?.snapshot;
    if (!snapshot || settings.snapshot === false) return false;
    if (snapshot.lastKey === null) return true;
    if (!this.#unread.has(update)) {
      const table = this.#catalog.get(relation.oid)!;
      const next = this.#events.slice(-COMPARED_EVENTS_MAX).filter(omitsValue);
      const updates = [update, ...next.filter((each) => each.relation === relation)];
      for (const [each, isUnread] of await compareKeys(db, table, snapshot.lastKey, updates))
        this.#unread.set(each, isUnread);
    }
    return this.#unread.get(update)!;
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
    const { db, settings } = this.#session;
    const publication = await readPublication(db, settings);
    const tables = await readTables(db, settings);
    const checked = this.#publishing;
    await checkPublication(db, settings, publication, tables, checked);
    this.#publishing = publishingOf(publication, tables);
    // If the check has queried the database, a change may have read a newer catalog meanwhile.
    if (checked !== undefined && checked !== this.#publishing) await this.#inspectTables();
    else this.#update(tables);
  }

  /** Reads only one table, unless its name or its publication has changed. */
  async #inspectTable(oid: number): Promise<void> {
    const [table] = await readTables(this.#session.db, this.#session.settings, oid);
    const known = this.#catalog.get(oid)!;
    if (table?.name === known.name && table.membership === known.membership) this.#update([table]);
    else await this.#inspectTables();
  }

  #update(tables: readonly Table[]): void {
    this.tables = this.tables.map((stored) => {
      const table = findTable(tables, stored);
      if (table === undefined) return stored;
      return withOmitted(continued(stored, table, this.#session.context.warn), table, formatLsn(this.#lsn));
    });
    for (const table of tables) this.#catalog.set(table.oid, table);
    this.builder.labels.update(tables);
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

function omitsValue(event: StreamEvent): event is RowChange {
  return event.kind === 'row' && event.op === 'u' && newTupleOf(event)!.includes(undefined);
}
