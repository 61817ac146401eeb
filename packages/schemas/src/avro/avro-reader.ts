import { getOrCreate } from '@moldau/core';
import { type AvroType, type Avsc, kindOf } from './avro-type.ts';
import { at, defaultOf, inUnion, Mismatch } from './avro-values.ts';

type Read = () => unknown;

/** Items such as null take no bytes, so a record's length does not limit their number. */
const EMPTY_ITEMS_MAX = 1_000_000;
/** A second attempt at a union counts as this many items, which limits the attempts in nested unions. */
const ATTEMPT_COST = 10;

/** The conversions that the specification allows, by the kinds of the writer and the reader. */
const PROMOTIONS: Readonly<Record<string, (value: never) => unknown>> = {
  'int long': BigInt,
  'int float': Math.fround,
  'int double': Number,
  'long float': (value) => Math.fround(Number(value)),
  'long double': Number,
  'float double': Number,
  'string bytes': (value: string) => Buffer.from(value),
  'bytes string': String,
};

/**
 * Reads the data of one writer by the specification's rules of schema resolution. avsc reads only the scalars: its
 * resolver rejects pairs that Apache Avro accepts, and a corrupt array length makes it exhaust the memory.
 */
export class AvroReader {
  readonly #reads = new Map<AvroType, Map<AvroType, Read>>();
  readonly #int: Pick<AvroType, 'decode'>;
  readonly #string: Pick<AvroType, 'decode'>;
  readonly #root: Read;
  #bytes: Buffer | undefined;
  #offset = 0;
  #itemsLeft = 0;

  constructor({ Type }: Avsc, writer: AvroType, reader: AvroType) {
    this.#int = Type.forSchema('int');
    this.#string = Type.forSchema('string');
    this.#root = this.#resolve(writer, reader);
  }

  read(bytes: Buffer): unknown {
    [this.#bytes, this.#offset, this.#itemsLeft] = [bytes, 0, bytes.length + EMPTY_ITEMS_MAX];
    try {
      const value = this.#root();
      if (this.#offset < bytes.length) throw new Mismatch("the data is longer than its writer's schema allows");
      return value;
    } finally {
      this.#bytes = undefined; // It would keep a whole fetch response in memory.
    }
  }

  /** A pair is resolved when data first reaches it, so types may be recursive, and an unused branch does no harm. */
  #resolve(writer: AvroType, reader: AvroType): Read {
    let read: Read | undefined;
    const ofWriter = getOrCreate(this.#reads, writer, () => new Map());
    return getOrCreate(ofWriter, reader, () => () => {
      read ??= this.#compile(writer, reader);
      return read();
    });
  }

  #compile(writer: AvroType, reader: AvroType): Read {
    const kind = kindOf(writer);
    if (kind === 'union') {
      const branches = writer.types.map((branch) => this.#resolve(branch, reader));
      return () => (branches[this.#scalar<number>(this.#int)] ?? reject('the data names no branch of the union'))();
    }
    if (kindOf(reader) === 'union') return this.#intoUnion(writer, reader);
    if (closeness(writer, reader) === 0)
      reject(`the writer's ${writer.branchName} cannot be read as ${reader.branchName}`);
    if (kind === 'record') return this.#record(writer, reader);
    if (kind === 'array') {
      const item = this.#resolve(writer.itemsType, reader.itemsType);
      return () => this.#blocks((index) => at(index, item));
    }
    if (kind === 'map') {
      const item = this.#resolve(writer.valuesType, reader.valuesType);
      return () => Object.fromEntries(this.#blocks(() => [this.#scalar(this.#string), item()]));
    }
    const symbolOf = (symbol: string) =>
      reader.isValid(symbol)
        ? symbol
        : (reader.default ?? reject(`${reader.name} has no symbol ${symbol}, and no default`));
    const convert = kind === 'enum' ? symbolOf : PROMOTIONS[`${kind} ${kindOf(reader)}`];
    return convert === undefined ? () => this.#scalar(writer) : () => convert(this.#scalar<never>(writer));
  }

  /** Several branches may have the writer's name or alias, and Apache Avro requires only that one of them fits. */
  #intoUnion(writer: AvroType, union: AvroType): Read {
    const branches = union.types.filter((branch) => closeness(writer, branch) > 0);
    branches.sort((one, other) => closeness(writer, other) - closeness(writer, one));
    const reads = branches.map((branch) => this.#resolve(writer, branch));
    if (reads.length === 0) reject(`the union has no branch for the writer's ${writer.branchName}`);
    return () => {
      for (let index = 0, start = this.#offset; ; index++, this.#offset = start)
        try {
          return inUnion(union, branches[index]!, reads[index]!());
        } catch (error) {
          this.#itemsLeft -= ATTEMPT_COST;
          if (index === reads.length - 1 || this.#itemsLeft < 0) throw error;
        }
    };
  }

  #record(writer: AvroType, reader: AvroType): Read {
    const byName = new Map(writer.fields.map((field) => [field.name, field]));
    const targets = Map.groupBy(reader.fields, ({ name, aliases }) =>
      [name, ...aliases].map((each) => byName.get(each)).find(Boolean),
    );
    const steps = writer.fields.map((field) =>
      (targets.get(field) ?? [field]).map(({ name, type }) => ({
        name,
        read: this.#resolve(field.type, type),
        isKept: targets.has(field),
      })),
    );
    // Its own properties give the reader's order, and make `__proto__` an ordinary field.
    const blank: Record<string, unknown> = Object.fromEntries(reader.fields.map(({ name }) => [name, null]));
    return () => {
      const record = { ...blank };
      for (const uses of steps) {
        const start = this.#offset;
        for (const { name, read, isKept } of uses) {
          this.#offset = start;
          const value = at(name, read);
          if (isKept) record[name] = value;
        }
      }
      for (const field of targets.get(undefined) ?? []) record[field.name] = at(field.name, () => defaultOf(field));
      return record;
    };
  }

  #blocks<Item>(read: (index: number) => Item): Item[] {
    const items: Item[] = [];
    for (let count = this.#scalar<number>(this.#int); count !== 0; count = this.#scalar(this.#int)) {
      if (count < 0) this.#scalar(this.#int); // The block's size in bytes follows a negative count.
      this.#itemsLeft -= Math.abs(count);
      if (!(this.#itemsLeft >= 0)) reject('the data announces more items than it can contain');
      for (let left = Math.abs(count); left > 0; left--) items.push(read(items.length));
    }
    return items;
  }

  #scalar<Value>(type: Pick<AvroType, 'decode'>): Value {
    const { value, offset } = type.decode(this.#bytes!, this.#offset);
    // A negative length moves avsc backward.
    if (!(offset > this.#offset) && !(offset === this.#offset && value !== ''))
      reject('the data is truncated or corrupt');
    this.#offset = offset;
    return value;
  }
}

/** Ranks a reader's type: 3 for the same name, 2 for an alias or another namespace, 1 for a promotion, and else 0. */
function closeness(writer: AvroType, reader: AvroType): number {
  if (kindOf(writer) !== kindOf(reader)) return `${kindOf(writer)} ${kindOf(reader)}` in PROMOTIONS ? 1 : 0;
  if (writer.size !== reader.size) return 0;
  if (writer.name === reader.name) return 3;
  return writer.name?.split('.').pop() === reader.name?.split('.').pop() || reader.aliases?.includes(writer.name!)
    ? 2
    : 0;
}

function reject(message: string): never {
  throw new Mismatch(message);
}
