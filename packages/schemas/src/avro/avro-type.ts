import type { SchemaSource } from '@moldau/schema-formats/shapes';
import type avsc from 'avsc';

export type Avsc = typeof avsc;

/** A type of avsc. Its `typeName` says which of the other fields it has. */
export interface AvroType extends Pick<avsc.Type, 'typeName' | 'decode' | 'toBuffer' | 'isValid'> {
  readonly name?: string;
  readonly branchName: string;
  readonly aliases?: readonly string[];
  readonly fields: readonly AvroField[];
  readonly types: readonly AvroType[];
  readonly itemsType: AvroType;
  readonly valuesType: AvroType;
  readonly symbols: readonly string[];
  readonly default?: string;
  readonly size?: number;
}

export interface AvroField {
  readonly name: string;
  readonly aliases: readonly string[];
  readonly type: AvroType;
}

/** The defaults as the schema has them. avsc never sees them, because it rejects some that Apache Avro accepts. */
export const fieldDefaults = new WeakMap<AvroField, unknown>();

const KINDS: Readonly<Record<string, string>> = { 'abstract:long': 'long', 'union:wrapped': 'union', error: 'record' };

/** Returns the specification's name for the kind of a type, such as `long` or `record`. */
export function kindOf({ typeName }: AvroType): string {
  return KINDS[typeName] ?? typeName;
}

export function parseAvro({ Type, types }: Avsc, { schema, dependencies }: SchemaSource): AvroType {
  const long = types.LongType.__with({
    fromBuffer: (bytes: Buffer) => bytes.readBigInt64LE(),
    toBuffer(value: bigint) {
      const bytes = Buffer.allocUnsafe(8);
      bytes.writeBigInt64LE(value);
      return bytes;
    },
    fromJSON: BigInt,
    toJSON: Number,
    isValid: (value: unknown) => typeof value === 'bigint' && BigInt.asIntN(64, value) === value,
    compare: (one: bigint, other: bigint) => Math.sign(Number(one - other)),
  });
  const parse = (definition: unknown) => Type.forSchema(definition as never, options as never) as unknown as AvroType;
  let stripped: unknown;
  const typeHook = (definition: {
    type?: string;
    name?: string;
    namespace?: string;
    fields?: (AvroField & { default?: unknown })[];
  }) => {
    const { type, name, fields } = definition;
    // avsc would resolve the aliases of a full name in the enclosing namespace.
    if (name?.includes('.')) definition.namespace = name.slice(0, name.lastIndexOf('.'));
    if (type === 'long') return long;
    // avsc takes the name of a type only as a plain string.
    if (typeof type === 'string' && !BUILT_IN.test(type)) return parse(type);
    if (definition === stripped || !Array.isArray(fields)) return undefined;
    stripped = { ...definition, fields: fields.map(({ name, type, aliases }) => ({ name, type, aliases })) };
    const record = parse(stripped);
    for (const [index, field] of record.fields.entries()) fieldDefaults.set(field, fields[index]!.default);
    return record;
  };
  const options = { registry: Object.create(null), wrapUnions: true, noAnonymousTypes: true, typeHook };
  for (const text of new Set(dependencies.map((each) => each.schema))) parse(JSON.parse(text, exactInteger));
  return parse(JSON.parse(schema, exactInteger));
}

const BUILT_IN = /^(?:null|boolean|int|float|double|bytes|string|record|error|enum|fixed|array|map)$/;

function exactInteger(_key: string, value: unknown, { source = '' }: { source?: string } = {}): unknown {
  return /^-?\d+$/.test(source) && !Number.isSafeInteger(value) ? BigInt(source) : value;
}
