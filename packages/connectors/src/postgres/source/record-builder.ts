import type { AnyProducerRecord, OutgoingRecord, Topic } from '@moldau/client';
import { isPromise } from '@moldau/client/internal';
import { namesOrigin } from '@moldau/core';
import type { SourceContext } from '../../contract.ts';
import { InvalidDataError } from '../../errors.ts';
import type { ChangeSource } from './change.ts';
import { ColumnFilter } from './columns.ts';
import { KeyLabels } from './key-labels.ts';
import { isTooLarge, textOf, tooLarge } from './large-value.ts';
import type { Settings } from './options.ts';
import { MESSAGE_BYTES_MAX, OUTBOX_COLUMNS, OUTBOX_PREFIX, parseOutboxMessage } from './outbox.ts';
import type { Relation, RowChange, StreamChange, Transaction, Tuple } from './pgoutput.ts';
import { ADD_AGAIN, formatLsn, REBUILD } from './position.ts';

export interface Route {
  readonly name: string;
  readonly database: string;
  /** The outbox table has none. */
  readonly topic: string | Topic | undefined;
  readonly key: readonly string[];
  readonly since: bigint;
  /** The oids of the tables that it is a partition of. */
  readonly ancestors: readonly number[];
}

type Row = Record<string, unknown>;
type Encoded = AnyProducerRecord | Promise<AnyProducerRecord>;

const ERROR_LENGTH_MAX = 500;
const MESSAGE_START_BYTES = 1000;
/** No topic has such a long name. */
const NAME_LENGTH_MAX = 250;

/** Turns changes into encoded records. It creates a promise only for an async codec or an invalid record. */
export class RecordBuilder {
  readonly columns: ColumnFilter;
  readonly labels: KeyLabels = new KeyLabels();
  readonly #context: SourceContext<unknown>;
  readonly #settings: Settings;
  readonly #routes: ReadonlyMap<number, Route>;
  /** The listed partitions, by the oid of each table above them. */
  readonly #partitions: ReadonlyMap<number, readonly { route: Route }[]>;
  readonly #outbox: ReadonlySet<string>;
  readonly #checked = new WeakSet<Relation>();
  readonly #warnings = new Set<string>();

  constructor(context: SourceContext<unknown>, settings: Settings, routes: ReadonlyMap<number, Route>) {
    this.columns = new ColumnFilter((warning) => this.#ignore(warning));
    this.#context = context;
    this.#settings = settings;
    this.#routes = routes;
    const pairs = routes.values().flatMap((route) => route.ancestors.map((oid) => ({ oid, route })));
    this.#partitions = Map.groupBy(pairs, ({ oid }) => oid);
    this.#outbox = new Set(settings.outbox?.map((to) => (typeof to === 'string' ? to : to.name)));
  }

  /** @param isSnapshotPending Whether the snapshot has yet to read the row of this change. */
  build(
    change: StreamChange,
    transaction: Transaction | undefined,
    nowMs: number,
    isSnapshotPending = false,
  ): AnyProducerRecord[] | Promise<AnyProducerRecord[]> {
    const records = this.#build(change, transaction, nowMs, isSnapshotPending);
    return records.some(isPromise) ? Promise.all(records) : (records as AnyProducerRecord[]);
  }

  #build(
    change: StreamChange,
    transaction: Transaction | undefined,
    nowMs: number,
    isSnapshotPending: boolean,
  ): Encoded[] {
    if (change.kind === 'message') {
      if (change.prefix !== OUTBOX_PREFIX) return [];
      if (this.#outbox.size === 0)
        return this.#ignore('The source ignores outbox messages, because it has no `outbox`.');
      return [
        this.#event(change.lsn, () => parseOutboxMessage(change.content, change.isTransactional), change.content),
      ];
    }
    if (change.kind === 'truncate') {
      const route = change.oids
        .map((oid) => this.#route(oid, transaction!))
        .find((route) => route?.topic !== undefined);
      if (route === undefined || this.#settings.truncate === 'ignore') return [];
      throw new Error(
        `The table ${route.name} was truncated at LSN ${formatLsn(change.lsn)}, but its topic still has the rows. Set truncate: 'ignore' to continue with them. To remove them: ${REBUILD}`,
      );
    }
    const route = this.#route(change.relation.oid, transaction!);
    if (route === undefined) return [];
    if (route.topic !== undefined)
      return this.#envelopes(
        route,
        this.#captured(route, change, transaction!),
        transaction!,
        nowMs,
        isSnapshotPending,
      );
    if (change.op === 'u') return this.#ignore(`The source ignores updates of the outbox table ${route.name}.`);
    if (change.op === 'd') return [];
    const event = outboxEvent(route, change);
    return [this.#event(change.lsn, () => event, null, sizeProblem(change.relation, change.after, OUTBOX_COLUMNS))];
  }

  #route(oid: number, { lsn }: Transaction): Route | undefined {
    const route = this.#routes.get(oid);
    // The publication may have been corrected since, so the catalog does not show this.
    const hidden = this.#partitions.get(oid)?.find(({ route }) => lsn >= route.since)?.route;
    if (hidden !== undefined)
      throw new Error(
        `At LSN ${formatLsn(lsn)}, PostgreSQL has published the changes of ${hidden.name} as those of its partitioned table. ${hidden.topic === undefined ? ADD_AGAIN : REBUILD}`,
      );
    return route !== undefined && lsn >= route.since ? route : undefined;
  }

  #ignore(warning: string): [] {
    if (!this.#warnings.has(warning)) this.#context.warn(warning);
    this.#warnings.add(warning);
    return [];
  }

  /** Whether the catalog must be read again before this change is built. */
  needsCatalog({ relation }: RowChange, transaction: Transaction): boolean {
    return this.#route(relation.oid, transaction)?.topic !== undefined && this.columns.needsUpdate(relation);
  }

  /** Returns an enum label in the key of a change that is to be emitted, if the catalog lacked it when it was last read. */
  unknownLabel(change: RowChange, transaction: Transaction): string | undefined {
    const label = this.labels.unknownIn(change);
    return label === undefined || this.#route(change.relation.oid, transaction)?.topic === undefined
      ? undefined
      : label;
  }

  /** Checks a change's key, and removes the omitted columns. A snapshot does not select them. */
  #captured(route: Route, change: RowChange, { lsn }: Transaction): RowChange {
    if (!this.#checked.has(change.relation)) {
      checkKey(route, change);
      this.#checked.add(change.relation);
    }
    return change.op === 'r' ? change : this.columns.apply(change, lsn);
  }

  #envelopes(
    route: Route,
    change: RowChange,
    transaction: Transaction,
    nowMs: number,
    isSnapshotPending: boolean,
  ): Encoded[] {
    const { relation, op, lsn } = change;
    const source: ChangeSource = {
      connector: 'postgresql',
      name: this.#context.name,
      ts_ms: transaction.timeMs,
      snapshot: op === 'r' ? 'true' : 'false',
      db: route.database,
      schema: relation.schema,
      table: relation.table,
      txId: transaction.id,
      lsn: Number(lsn),
    };
    const filled = newTupleOf(change);
    const unchanged = filled?.includes(undefined)
      ? relation.columns.filter((_, index) => filled[index] === undefined).map(({ name }) => name)
      : undefined;
    const [old, after] = [rowOf(relation, change.before), rowOf(relation, filled)];
    const [oldKey, key] = [keyOf(route, old), keyOf(route, after)];
    // The stream describes a partition as its table, but sends the columns of the partition's own key.
    if (oldKey !== null && route.key.some((name) => oldKey[name] === null)) throw keyChanged(route, lsn);
    const before = relation.identity === 'f' ? old : null;
    const oldProblem = before === null ? undefined : sizeProblem(relation, change.before);
    const newProblem = sizeProblem(relation, filled);
    if (key !== null && (oldKey === null || route.key.every((name) => oldKey[name] === key[name]))) {
      const value = { before, after, source, op, ts_ms: nowMs };
      const pending = isSnapshotPending && { isSnapshotPending };
      const envelope = unchanged ? { ...value, unchanged, ...pending } : value;
      return [this.#record(route, lsn, key, envelope, undefined, newProblem ?? oldProblem)];
    }
    const deleted = { before: before ?? oldKey, after: null, source, op: 'd', ts_ms: nowMs };
    const headers = key === null ? undefined : { '__debezium.newkey': JSON.stringify(key) };
    const records = [
      this.#record(route, lsn, oldKey!, deleted, headers, oldProblem),
      this.#record(route, lsn, oldKey!, null, headers),
    ];
    if (key === null) return records;
    const created = { before: null, after, source, op: 'c', ts_ms: nowMs, ...(unchanged && { unchanged }) };
    const problem =
      unchanged &&
      `Its key has changed, and PostgreSQL has not sent ${unchanged.join(', ')}. REPLICA IDENTITY FULL prevents this.`;
    return [
      ...records,
      this.#record(route, lsn, key, created, { '__debezium.oldkey': JSON.stringify(oldKey) }, problem ?? newProblem),
    ];
  }

  #record(
    route: Route,
    at: bigint,
    key: Row,
    value: object | null,
    headers?: Record<string, string>,
    problem?: string,
  ): Encoded {
    const { name: table, topic } = route;
    let record: OutgoingRecord;
    try {
      record =
        typeof topic === 'string'
          ? { topic, key: JSON.stringify(key), value: value && JSON.stringify(value), headers }
          : { topic: topic!, key, value, headers };
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      return this.#record(route, at, key, { ...value, before: null, after: null }, headers, tooLarge('the row'));
    }
    const replace = async (error: Error) => {
      const lsn = formatLsn(at);
      const stop = (cause: Error): never => {
        const row = `the row ${JSON.stringify(key)} of ${table} at LSN ${lsn}`;
        throw new InvalidDataError(`The source cannot write ${row}, unless onInvalid replaces it: ${cause.message}`, {
          cause,
        });
      };
      const replacement = (await this.#settings.onInvalid?.({ table, key, lsn, record, error })) ?? stop(error);
      return this.#encode(() => replacement, stop);
    };
    return problem === undefined ? this.#encode(() => record, replace) : replace(new InvalidDataError(problem));
  }

  /** Returns the outbox event or its dead letter. */
  #event(at: bigint, parse: () => AnyProducerRecord, content: Buffer | null = null, problem?: string): Encoded {
    let event: AnyProducerRecord | undefined;
    const listed = () => {
      event = parse();
      if (problem !== undefined) throw new InvalidDataError(problem);
      if (this.#outbox.has(event.topic)) return event;
      throw new InvalidDataError(`The option \`outbox\` does not list the topic ${JSON.stringify(event.topic)}.`);
    };
    return this.#encode(listed, (error) => {
      const [topic, lsn] = [this.#context.deadLetterTopic, formatLsn(at)];
      const cause: [string, string][] = [
        ['x-exception-message', error.message.slice(0, ERROR_LENGTH_MAX)],
        ['x-original-lsn', lsn],
      ];
      // A redrive writes to this topic with an operator's permissions, so no sender may choose an unlisted one.
      if (event !== undefined && this.#outbox.has(event.topic)) cause.push(['x-original-topic', event.topic]);
      this.#context.warn(`The outbox event at LSN ${lsn} is invalid, and goes to ${topic}.`);
      const { key = null, value, headers = [] } = event ?? { key: lsn, value: content };
      const kept = [...headers.filter(([name]) => !namesOrigin(name)), ...cause];
      // The start of a message that was not parsed is all that identifies it.
      const start = event === undefined && content !== null ? content.subarray(0, MESSAGE_START_BYTES) : '';
      const letters: AnyProducerRecord[] = [
        { topic, key, value, headers: kept },
        { topic, key, value: start, headers: [...kept, ['x-omitted', 'value']] },
        { topic, key, value: '', headers: [...cause, ['x-omitted', 'value,headers']] },
        { topic, key: lsn, value: '', headers: [...cause, ['x-omitted', 'key,value,headers']] },
      ];
      // The decoder has cut off a larger message or value.
      if (problem !== undefined || (content !== null && content.length > MESSAGE_BYTES_MAX)) letters.shift();
      return this.#firstThatFits(letters, lsn);
    });
  }

  #firstThatFits([letter, ...smaller]: readonly AnyProducerRecord[], lsn: string): Encoded {
    if (smaller.length === 0) return this.#context.encode(letter!);
    return this.#encode(
      () => letter!,
      (error) => {
        this.#context.warn(`The dead letter of the outbox event at LSN ${lsn} is shortened: ${error.message}`);
        return this.#firstThatFits(smaller, lsn);
      },
    );
  }

  #encode(create: () => OutgoingRecord, ifInvalid: (error: Error) => Encoded): Encoded {
    const recover = async (error: unknown) =>
      error instanceof InvalidDataError ? ifInvalid(error) : Promise.reject(error);
    try {
      const encoded = this.#context.encode(create());
      return isPromise(encoded) ? encoded.catch(recover) : encoded;
    } catch (error) {
      return recover(error);
    }
  }
}

/** Returns the new row, with the omitted values that the old row has. */
export function newTupleOf({ before, after }: RowChange): Tuple | undefined {
  // An unchanged TOAST value is never null, so a null in the old row means that it was not sent.
  return before ? after?.map((text, index) => (text === undefined ? (before[index] ?? undefined) : text)) : after;
}

/** The catalog shows today's key, but the stream describes the table as it was at the change. */
function checkKey(route: Route, { relation: { identity, columns }, lsn }: RowChange): void {
  const { key } = route;
  const sent = columns.filter(({ isIdentity = true }) => isIdentity).map(({ name }) => name);
  if (key.every((column) => sent.includes(column)) && (identity !== 'd' || sent.length === key.length)) return;
  throw keyChanged(route, lsn);
}

function keyChanged({ name }: Route, lsn: bigint): Error {
  return new Error(
    `The table ${name} had another primary key or replica identity at LSN ${formatLsn(lsn)}. ${REBUILD}`,
  );
}

function outboxEvent(route: Route, { relation: { columns }, after }: RowChange): AnyProducerRecord {
  const [id = null, type, key = null, value = null] = OUTBOX_COLUMNS.map((wanted) => {
    const index = columns.findIndex(({ name }) => name === wanted);
    if (index < 0) throw new Error(`The outbox table ${route.name} had no column ${wanted}. ${ADD_AGAIN}`);
    const text = textOf(after![index]);
    return text && columns[index]!.type === 'bytea' ? Buffer.from(text.slice(2), 'hex') : text;
  });
  const name = type?.slice(0, NAME_LENGTH_MAX) ?? null;
  return { topic: `outbox.event.${name}`, key, value, headers: [['id', id]] };
}

/** Names a value that no string can hold, in any column or in one of `wanted`. */
function sizeProblem({ columns }: Relation, tuple: Tuple | undefined, wanted?: readonly string[]): string | undefined {
  if (!tuple?.some(isTooLarge)) return undefined;
  const column = columns.find(({ name }, index) => isTooLarge(tuple[index]) && (wanted?.includes(name) ?? true));
  return column && tooLarge(`the column ${column.name}`);
}

function keyOf(route: Route, row: Row | null): Row | null {
  if (row === null) return null;
  const key: Row = {};
  for (const name of route.key) setColumn(key, name, row[name]);
  return key;
}

function rowOf({ columns }: Relation, tuple: Tuple | undefined): Row | null {
  if (tuple === undefined) return null;
  const row: Row = {};
  tuple.forEach((value, index) => {
    const text = textOf(value);
    if (text !== undefined) setColumn(row, columns[index]!.name, text && jsonValue(text, columns[index]!.type));
  });
  if (tuple.includes('-0') && !Object.hasOwn(row, 'toJSON'))
    Object.defineProperty(row, 'toJSON', { value: withNegativeZeros });
  return row;
}

/** `JSON.stringify` writes -0 as 0. A key keeps that form, because both are equal in SQL. */
function withNegativeZeros(this: Row): Row {
  const negativeZero = (JSON as JSON & { rawJSON(text: string): unknown }).rawJSON('-0');
  return Object.fromEntries(
    Object.entries(this).map(([name, value]) => [name, Object.is(value, -0) ? negativeZero : value]),
  );
}

function setColumn(row: Row, name: string, value: unknown): void {
  if (name === '__proto__') Object.defineProperty(row, name, { value, enumerable: true });
  else row[name] = value;
}

/** PostgreSQL accepts each result as input for the same type. */
function jsonValue(text: string, type: string | undefined): unknown {
  if (type === 'int4' || type === 'int2') return Number(text);
  if (type === 'bool') return text === 't';
  if (type === 'float8' || type === 'float4') return Number.isFinite(Number(text)) ? Number(text) : text;
  return type === 'timestamptz' || type === 'timestamp' ? text.replace(' ', 'T').replace('+00', 'Z') : text;
}
