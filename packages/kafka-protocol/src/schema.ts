// The schema language of the message tables. A struct is an object of fields in wire order. Each field has a type, and
// optionally a version range, a default and nullability. Both the codecs and the TypeScript types of the messages are
// derived from these objects.
import { type FileRegion, type Uuid, ZERO_UUID } from '@moldau/core';

const NOTHING = Buffer.alloc(0);

export type Kind =
  | 'bool'
  | 'int8'
  | 'int16'
  | 'uint16'
  | 'int32'
  | 'int64'
  | 'float64'
  | 'uuid'
  | 'string'
  | 'bytes'
  | 'records'
  | 'array'
  | 'struct';

export interface Options {
  /** The first and last versions that have the field. By default all versions have it. */
  readonly from?: number;
  readonly to?: number;
  readonly nullable?: true;
  /** The first version in which the field may be null, if it is not nullable in all versions. */
  readonly nullableFrom?: number;
  /**
   * The value of a field that the version lacks or the writer omits. Without this option it is 0, '', false or empty.
   */
  readonly default?: unknown;
  /** In a version without the field, the writer drops its value instead of throwing. */
  readonly ignorable?: true;
  /** Makes this a tagged field (KIP-482). It is sent only if it differs from the default, and older readers skip it. */
  readonly tag?: number;
}

/** `Out` is the decoded type, and `In` the type that a writer accepts. `Optional` means that a writer may omit it. */
export class Field<Out = unknown, In = unknown, Optional extends boolean = boolean> {
  declare readonly type: { out: Out; in: In; optional: Optional };
  readonly kind: Kind;
  readonly options: Options;
  /** The item type, if this is an array. */
  readonly item: Field | undefined;
  /** The fields, if this is a struct. */
  readonly fields: Fields | undefined;

  constructor(kind: Kind, options: Options, item?: Field, fields?: Fields) {
    this.kind = kind;
    this.options = options;
    this.item = item;
    this.fields = fields;
  }
}

export type Fields = { readonly [name: string]: Field };

/** A decoded message. It has the fields of all versions. */
export type Message<F extends Fields> = { readonly [Name in keyof F]: F[Name]['type']['out'] };

/** A message to encode. Fields with a default, a tag or a version range may be omitted. */
export type MessageInput<F extends Fields> = {
  readonly [Name in keyof F as F[Name]['type']['optional'] extends true ? never : Name]: F[Name]['type']['in'];
} & {
  readonly [Name in keyof F as F[Name]['type']['optional'] extends true ? Name : never]?: F[Name]['type']['in'];
};

type Null<O extends Options> = O extends { nullable: true } | { nullableFrom: number } ? null : never;
type IsOptional<O extends Options> = O extends
  | { default: unknown }
  | { from: number }
  | { to: number }
  | { tag: number }
  ? true
  : false;
type Made<Out, In, O extends Options> = Field<Out | Null<O>, In | Null<O>, IsOptional<O>>;

/** Creates the builder for a primitive type: `int32()`, `int32({ from: 5, default: -1 })`. */
function plain<Out, In = Out>(kind: Kind) {
  return <const O extends Options = Record<never, never>>(options?: O): Made<Out, In, O> =>
    new Field(kind, options ?? {}) as Made<Out, In, O>;
}

export const bool = plain<boolean>('bool');
export const int8 = plain<number>('int8');
export const int16 = plain<number>('int16');
export const uint16 = plain<number>('uint16');
export const int32 = plain<number>('int32');
/** Decoded as a number, which is exact within ±2^53. See `readInt64` in @moldau/records. */
export const int64 = plain<number>('int64');
export const float64 = plain<number>('float64');
export const uuid = plain<Uuid>('uuid');
export const string = plain<string>('string');
/** Decoded as a view of the frame. Copy it if it must outlive the frame. */
export const bytes = plain<Buffer>('bytes');
/** Record batches. They may be given in several pieces, and large ones are written without a copy. */
export const records = plain<Buffer, Buffer | readonly (Buffer | FileRegion)[]>('records');

export function struct<F extends Fields, const O extends Options = Record<never, never>>(
  fields: F,
  options?: O,
): Made<Message<F>, MessageInput<F>, O> {
  return new Field('struct', options ?? {}, undefined, fields) as Made<Message<F>, MessageInput<F>, O>;
}

/** An array of primitive items, or of structs that are given by their fields. */
export function array<Item extends Field | Fields, const O extends Options = Record<never, never>>(
  item: Item,
  options?: O,
): Made<readonly ItemOut<Item>[], readonly ItemIn<Item>[], O> {
  const field = item instanceof Field ? item : struct(item as Fields);
  return new Field('array', options ?? {}, field) as Made<readonly ItemOut<Item>[], readonly ItemIn<Item>[], O>;
}

type ItemOut<Item> = Item extends Field<infer Out> ? Out : Item extends Fields ? Message<Item> : never;
type ItemIn<Item> = Item extends Field<unknown, infer In> ? In : Item extends Fields ? MessageInput<Item> : never;

/**
 * The schema's default for a field, or else the empty value of its type. Each call creates a new empty array or struct.
 */
export function defaultOf(field: Field): unknown {
  if ('default' in field.options) return field.options.default;
  switch (field.kind) {
    case 'bool':
      return false;
    case 'uuid':
      return ZERO_UUID;
    case 'string':
      return '';
    case 'bytes':
    case 'records':
      return NOTHING;
    case 'array':
      return [];
    case 'struct':
      return completed(field.fields!, {});
    default:
      return 0;
  }
}

/** Fills in the default of every field that `input` omits, at every nesting level. */
export function completed<F extends Fields>(fields: F, input: Partial<MessageInput<F>>): Message<F> {
  const given: { readonly [name: string]: unknown } = input;
  const message: { [name: string]: unknown } = {};
  for (const name in fields) message[name] = completedValue(fields[name]!, given[name]);
  return message as Message<F>;
}

function completedValue(field: Field, value: unknown): unknown {
  if (value === undefined) return defaultOf(field);
  if (value === null) return null;
  if (field.kind === 'struct') return completed(field.fields!, value);
  if (field.kind !== 'array' || field.item?.kind !== 'struct') return value;
  return (value as unknown[]).map((item) => completedValue(field.item!, item));
}

/** Whether messages of this version have the field. */
export function isIn(field: Field, version: number): boolean {
  const { from = 0, to = version } = field.options;
  return version >= from && version <= to;
}

export function isNullableIn(field: Field, version: number): boolean {
  const { nullable = false, nullableFrom = Number.POSITIVE_INFINITY } = field.options;
  return nullable || version >= nullableFrom;
}
