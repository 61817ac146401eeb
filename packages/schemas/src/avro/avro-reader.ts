// Reads Avro's binary encoding, for the codec and for the console. It resolves schemas itself, because avsc rejects pairs of
// a writer's and a reader's schema that Apache Avro accepts.
import { getOrCreate } from '@moldau/core';
import { type AvroType, branchName, type Field, readerIndex, typeName } from '@moldau/schema-formats/avro';
import { at, defaultOf, inUnion, Mismatch, type Union } from './avro-values.ts';

type Read = () => unknown;

/** Returns the function that converts the values of a scalar with a logical type, or undefined to keep them as they are. */
export type LogicalTypes = (type: AvroType) => ((underlying: never) => unknown) | undefined;

/** Items such as null take no bytes, so a record's length does not limit their number. */
const EMPTY_ITEMS_MAX = 1_000_000;
/** A second attempt at a union counts as this many items, which limits the attempts in nested unions. */
const ATTEMPT_COST = 10;

const CORRUPT = 'the data is truncated or corrupt';

/** Converts a promoted value, by the reader's kind. */
const CONVERSIONS: Readonly<Record<string, (value: never) => unknown>> = {
  long: BigInt,
  float: (value) => Math.fround(Number(value)),
  double: Number,
  bytes: (value: string) => Buffer.from(value),
  string: String,
};

/** Reads the data of one writer by the rules of schema resolution, which it shares with the registry. */
export class AvroReader {
  readonly #reads = new Map<AvroType, Map<AvroType, Read>>();
  readonly #logicalTypes: LogicalTypes;
  readonly #root: Read;
  #bytes: Buffer | undefined;
  #offset = 0;
  #itemsLeft = 0;

  constructor(writer: AvroType, reader: AvroType, logicalTypes: LogicalTypes = () => undefined) {
    this.#logicalTypes = logicalTypes;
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
    if (writer.kind === 'union') {
      const branches = writer.branches.map((branch) => this.#resolve(branch, reader));
      return () => (branches[this.#int()] ?? reject('the data names no branch of the union'))();
    }
    const matches = readerIndex(reader)(writer).filter(
      ({ kind, attributes }) => kind !== 'fixed' || attributes.size === writer.attributes.size,
    );
    if (matches.length === 0) reject(`the writer's ${branchName(writer)} cannot be read as ${typeName(reader)}`);
    if (reader.kind === 'union') return this.#intoUnion(writer, reader, matches);
    if (writer.kind === 'record' && reader.kind === 'record') return this.#record(writer.fields, reader.fields);
    if ('element' in writer && 'element' in reader) {
      const item = this.#resolve(writer.element, reader.element);
      if (writer.kind === 'array') return () => this.#blocks((index) => at(index, item));
      return () => Object.fromEntries(this.#blocks(() => [this.#string(), item()]));
    }
    if (writer.kind === 'enum' && reader.kind === 'enum') {
      const symbols = [...writer.symbols.keys()];
      return () => {
        const symbol = symbols[this.#int()] ?? reject('the data names no symbol of the enum');
        if (reader.symbols.has(symbol)) return symbol;
        return reader.attributes.default ?? reject(`${reader.name} has no symbol ${symbol}, and no default`);
      };
    }
    const written = () => this.#scalar(writer);
    const read = writer.kind === reader.kind ? written : () => CONVERSIONS[reader.kind]!(written() as never);
    const convert = this.#logicalTypes(reader);
    return convert === undefined ? read : () => convert(read() as never);
  }

  /** Several branches may have the writer's name or alias, and Apache Avro requires only that one of them fits. */
  #intoUnion(writer: AvroType, union: Union, matches: readonly AvroType[]): Read {
    const rank = (branch: AvroType) =>
      branchName(branch) === branchName(writer) ? -1 : union.branches.indexOf(branch);
    const branches = matches.toSorted((one, other) => rank(one) - rank(other));
    const reads = branches.map((branch) => this.#resolve(writer, branch));
    // A converted value does not look like its underlying type, so its branch makes no union ambiguous.
    const unconverted = { ...union, branches: union.branches.filter((branch) => !this.#logicalTypes(branch)) };
    return () => {
      for (let index = 0, start = this.#offset; ; index++, this.#offset = start)
        try {
          return inUnion(unconverted, branches[index]!, reads[index]!());
        } catch (error) {
          this.#itemsLeft -= ATTEMPT_COST;
          if (index === reads.length - 1 || this.#itemsLeft < 0) throw error;
        }
    };
  }

  #record(writer: ReadonlyMap<string, Field>, reader: ReadonlyMap<string, Field>): Read {
    const targets = Map.groupBy(reader, ([name, { aliases }]) => [name, ...aliases].find((each) => writer.has(each)));
    const steps = [...writer].map(([source, field]) =>
      (targets.get(source) ?? [[source, field] as const]).map(([name, { type }]) => ({
        name,
        read: this.#resolve(field.type, type),
        isKept: targets.has(source),
      })),
    );
    // Its own properties give the reader's order, and make `__proto__` an ordinary field.
    const blank: Record<string, unknown> = Object.fromEntries(reader.keys().map((name) => [name, null]));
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
      for (const [name, field] of targets.get(undefined) ?? []) record[name] = at(name, () => defaultOf(field));
      return record;
    };
  }

  #blocks<Item>(read: (index: number) => Item): Item[] {
    const items: Item[] = [];
    for (let count = this.#int(); count !== 0; count = this.#int()) {
      if (count < 0) this.#int(); // The block's size in bytes follows a negative count.
      this.#itemsLeft -= Math.abs(count);
      if (!(this.#itemsLeft >= 0)) reject('the data announces more items than it can contain');
      for (let left = Math.abs(count); left > 0; left--) items.push(read(items.length));
    }
    return items;
  }

  #scalar({ kind, attributes }: AvroType): unknown {
    const bytes = this.#bytes!;
    if (kind === 'null') return null;
    if (kind === 'int') return this.#int();
    if (kind === 'long') return this.#long();
    if (kind === 'string') return this.#string();
    if (kind === 'boolean') return bytes[this.#skip(1)] !== 0;
    if (kind === 'float') return bytes.readFloatLE(this.#skip(4));
    if (kind === 'double') return bytes.readDoubleLE(this.#skip(8));
    const start = this.#skip(kind === 'fixed' ? (attributes.size as number) : this.#int());
    return Buffer.from(bytes.subarray(start, this.#offset));
  }

  #string(): string {
    const start = this.#skip(this.#int());
    return this.#bytes!.toString('utf8', start, this.#offset);
  }

  #int(): number {
    // Most lengths, counts and indexes have one byte, and a bigint would be the main cost of reading them.
    const first = this.#bytes![this.#offset];
    if (first !== undefined && first < 0x80) {
      this.#offset++;
      return (first >> 1) ^ -(first & 1);
    }
    const value = Number(this.#long());
    return (value | 0) === value ? value : reject(CORRUPT);
  }

  /** Reads a zigzag varint. */
  #long(): bigint {
    for (let value = 0n, shift = 0n; shift < 64n; shift += 7n) {
      const byte = this.#bytes![this.#skip(1)]!;
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80 && value >> 64n === 0n) return (value >> 1n) ^ -(value & 1n);
    }
    return reject(CORRUPT);
  }

  /** Returns the offset of the skipped bytes. */
  #skip(length: number): number {
    this.#offset += length;
    return length >= 0 && this.#offset <= this.#bytes!.length ? this.#offset - length : reject(CORRUPT);
  }
}

function reject(message: string): never {
  throw new Mismatch(message);
}
