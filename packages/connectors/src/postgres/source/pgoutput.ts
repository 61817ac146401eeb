// Decodes the replication stream, with version 1 of the pgoutput protocol.
import { LARGE_BYTES, LargeValue, type Value } from './large-value.ts';
import { MESSAGE_BYTES_MAX } from './outbox.ts';

/** The text of each column. An unchanged TOAST value is undefined. */
export type Tuple = readonly Value[];

export interface Column {
  readonly name: string;
  /** The name of the type, or of a domain's base type, if its values are converted. */
  readonly type: string | undefined;
  readonly typeOid: number;
  /** As in `pg_attribute.atttypmod`. A snapshot has none. */
  readonly typeModifier?: number;
  readonly isIdentity?: boolean;
}

export interface Relation {
  readonly oid: number;
  readonly schema: string;
  readonly table: string;
  readonly columns: readonly Column[];
  /** As in `pg_class.relreplident`. A snapshot has none. */
  readonly identity?: string;
}

export interface RowChange {
  readonly kind: 'row';
  readonly op: 'c' | 'r' | 'u' | 'd';
  readonly lsn: bigint;
  readonly relation: Relation;
  readonly before: Tuple | undefined;
  readonly after: Tuple | undefined;
}

export interface Transaction {
  /** The commit LSN. */
  readonly lsn: bigint;
  readonly id: number | null;
  readonly timeMs: number;
}

export type StreamChange =
  | RowChange
  | { kind: 'truncate'; lsn: bigint; oids: number[] }
  | { kind: 'message'; lsn: bigint; isTransactional: boolean; prefix: string; content: Buffer };

export type StreamEvent =
  | StreamChange
  | ({ kind: 'begin' } & Transaction)
  | { kind: 'commit'; lsn: bigint }
  | { kind: 'keepalive'; lsn: bigint };

export const TYPE_NAMES: Readonly<Record<number, string>> = {
  16: 'bool',
  17: 'bytea',
  21: 'int2',
  23: 'int4',
  700: 'float4',
  701: 'float8',
  1114: 'timestamp',
  1184: 'timestamptz',
};
const EPOCH_MS = Date.UTC(2000, 0);
/** Names are shorter, but the prefix of a message can have any length. */
const NAME_BYTES_MAX = 1024;

/** Returns a status update that confirms `lsn` and requests a keepalive. */
export function statusUpdate(lsn: bigint, nowMs: number): Buffer {
  const update = Buffer.alloc(34);
  update.write('r');
  for (const offset of [1, 9, 17]) update.writeBigUInt64BE(lsn, offset);
  update.writeBigInt64BE(BigInt(nowMs - EPOCH_MS) * 1000n, 25);
  return update.fill(1, 33);
}

export class PgoutputDecoder {
  readonly #relations = new Map<number, Relation>();
  readonly #types = { ...TYPE_NAMES };
  #bytes: Buffer = Buffer.alloc(0);
  #offset = 0;

  /** The result does not refer to `bytes`, which `pg` reuses. */
  decode(bytes: Buffer): StreamEvent | undefined {
    this.#bytes = bytes;
    this.#offset = 0;
    const [frame, lsn] = [this.#letter(), this.#uint64()];
    if (frame === 'k') return { kind: 'keepalive', lsn };
    this.#skip(16); // the end of the WAL and the server's time
    const tag = this.#letter();
    switch (tag) {
      case 'I':
      case 'U':
      case 'D':
        return this.#row(tag === 'I' ? 'c' : tag === 'U' ? 'u' : 'd', lsn);
      case 'B':
        return {
          kind: 'begin',
          lsn: this.#uint64(),
          timeMs: Number(this.#uint64() / 1000n) + EPOCH_MS,
          id: this.#uint(4),
        };
      case 'C':
        this.#skip(9); // the flags and the commit LSN
        return { kind: 'commit', lsn: this.#uint64() };
      case 'M': {
        const [flags, lsn, prefix, length] = [this.#uint(1), this.#uint64(), this.#name(), this.#uint(4)];
        const content = Buffer.copyBytesFrom(bytes, this.#offset, Math.min(length, MESSAGE_BYTES_MAX + 1));
        return { kind: 'message', lsn, isTransactional: flags === 1, prefix, content };
      }
      case 'T': {
        const [length] = [this.#uint(4), this.#skip(1)];
        return { kind: 'truncate', lsn, oids: Array.from({ length }, () => this.#uint(4)) };
      }
      case 'Y': {
        // A domain has the name of its base type here, and pg_catalog is the empty string.
        const [oid, schema, name] = [this.#uint(4), this.#name(), this.#name()];
        if (schema === '') this.#types[oid] = name;
        return undefined;
      }
      case 'R':
        return this.#relation();
      case 'O': // a replication origin
        return undefined;
      default:
        throw new Error(`PostgreSQL sent a replication message of the unknown type ${tag}.`);
    }
  }

  #relation(): undefined {
    const [oid, schema, table, identity] = [this.#uint(4), this.#name(), this.#name(), this.#letter()];
    const columns = Array.from({ length: this.#uint(2) }, () => {
      const [flags, name, type] = [this.#uint(1), this.#name(), this.#uint(4)];
      const typeModifier = this.#bytes.readInt32BE(this.#skip(4));
      return { name, type: this.#types[type], typeOid: type, typeModifier, isIdentity: flags === 1 };
    });
    this.#relations.set(oid, { oid, schema, table, identity, columns });
  }

  #row(op: RowChange['op'], lsn: bigint): RowChange {
    const relation = this.#relations.get(this.#uint(4))!;
    const before = this.#letter() === 'N' ? undefined : this.#tuple();
    if (before !== undefined) this.#skip(1);
    return { kind: 'row', op, lsn, relation, before, after: op === 'd' ? undefined : this.#tuple() };
  }

  #tuple(): Tuple {
    const tuple = [];
    for (let left = this.#uint(2); left > 0; left--) {
      const form = this.#letter();
      if (form === 't') tuple.push(this.#value(this.#uint(4)));
      else tuple.push(form === 'n' ? null : undefined);
    }
    return tuple;
  }

  #value(length: number): Value {
    const start = this.#skip(length);
    if (length > LARGE_BYTES) return new LargeValue(this.#bytes.subarray(start, this.#offset));
    return this.#bytes.toString('utf8', start, this.#offset);
  }

  #name(): string {
    const end = this.#bytes.indexOf(0, this.#offset);
    const start = this.#skip(end + 1 - this.#offset);
    return this.#bytes.toString('utf8', start, Math.min(end, start + NAME_BYTES_MAX));
  }

  #letter(): string {
    return String.fromCharCode(this.#bytes[this.#offset++]!);
  }

  #uint(length: number): number {
    return this.#bytes.readUIntBE(this.#skip(length), length);
  }

  #uint64(): bigint {
    return this.#bytes.readBigUInt64BE(this.#skip(8));
  }

  /** Returns the offset of the skipped bytes. */
  #skip(length: number): number {
    this.#offset += length;
    return this.#offset - length;
  }
}
