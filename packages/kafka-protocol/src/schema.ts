// The words the message tables are written in. A struct is an object of fields in wire order; each field says its
// type and, where they are not the ordinary ones, its versions, default and nullability. Codecs are compiled from
// these objects and the TypeScript types of the messages are inferred from them, so each fact is written once.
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
  /** The first and the last version that has the field; without them all have it. */
  readonly from?: number;
  readonly to?: number;
  readonly nullable?: true;
  /** The first version in which the field may be null, where earlier ones have it too. */
  readonly nullableFrom?: number;
  /** What a reader sees in a version without the field, and a writer may leave out; else 0, '', false, empty. */
  readonly default?: unknown;
  /** A value that the version at hand cannot carry is dropped silently; without this it is an error. */
  readonly ignorable?: true;
  /** Travels as a tagged field (KIP-482): only when it is not the default, and readers may not know it. */
  readonly tag?: number;
}

/** `Out` is the type a reader gets, `In` what a writer takes; `Optional` if a writer may leave the field out. */
export class Field<Out = unknown, In = unknown, Optional extends boolean = boolean> {
  declare readonly type: { out: Out; in: In; optional: Optional };
  readonly kind: Kind;
  readonly options: Options;
  /** The items of an array. */
  readonly item: Field | undefined;
  /** The fields of a struct. */
  readonly fields: Fields | undefined;

  constructor(kind: Kind, options: Options, item?: Field, fields?: Fields) {
    this.kind = kind;
    this.options = options;
    this.item = item;
    this.fields = fields;
  }
}

export type Fields = { readonly [name: string]: Field };

/** A message as a reader gets it: every field of every version is there. */
export type Message<F extends Fields> = { readonly [Name in keyof F]: F[Name]['type']['out'] };

/** A message as a writer may state it: fields that have a default, a tag or limited versions may be left out. */
export type MessageInput<F extends Fields> = {
  readonly [Name in keyof F as F[Name]['type']['optional'] extends true ? never : Name]: F[Name]['type']['in'];
} & {
  readonly [Name in keyof F as F[Name]['type']['optional'] extends true ? Name : never]?: F[Name]['type']['in'];
};

type Null<O extends Options> = O extends { nullable: true } | { nullableFrom: number } ? null : never;
type MayBeLeftOut<O extends Options> = O extends
  | { default: unknown }
  | { from: number }
  | { to: number }
  | { tag: number }
  ? true
  : false;
type Made<Out, In, O extends Options> = Field<Out | Null<O>, In | Null<O>, MayBeLeftOut<O>>;

/** A builder for one kind of plain field: `int32()`, `int32({ from: 5, default: -1 })`. */
function plain<Out, In = Out>(kind: Kind) {
  return <const O extends Options = Record<never, never>>(options?: O): Made<Out, In, O> =>
    new Field(kind, options ?? {}) as Made<Out, In, O>;
}

export const bool = plain<boolean>('bool');
export const int8 = plain<number>('int8');
export const int16 = plain<number>('int16');
export const uint16 = plain<number>('uint16');
export const int32 = plain<number>('int32');
/** A number: exact within ±2^53, see `readInt64` of @moldau/records for what lies beyond. */
export const int64 = plain<number>('int64');
export const float64 = plain<number>('float64');
export const uuid = plain<Uuid>('uuid');
export const string = plain<string>('string');
/** Read as a view on the frame: copy what outlives it. */
export const bytes = plain<Buffer>('bytes');
/** Record batches. Written by reference, and in several pieces where they come so. */
export const records = plain<Buffer, Buffer | readonly (Buffer | FileRegion)[]>('records');

export function struct<F extends Fields, const O extends Options = Record<never, never>>(
  fields: F,
  options?: O,
): Made<Message<F>, MessageInput<F>, O> {
  return new Field('struct', options ?? {}, undefined, fields) as Made<Message<F>, MessageInput<F>, O>;
}

/** Of structs, given by their fields, or of plain items. */
export function array<Item extends Field | Fields, const O extends Options = Record<never, never>>(
  item: Item,
  options?: O,
): Made<readonly ItemOut<Item>[], readonly ItemIn<Item>[], O> {
  const field = item instanceof Field ? item : struct(item as Fields);
  return new Field('array', options ?? {}, field) as Made<readonly ItemOut<Item>[], readonly ItemIn<Item>[], O>;
}

type ItemOut<Item> = Item extends Field<infer Out> ? Out : Item extends Fields ? Message<Item> : never;
type ItemIn<Item> = Item extends Field<unknown, infer In> ? In : Item extends Fields ? MessageInput<Item> : never;

/** The value of a field that is not there. Arrays and structs are made afresh. */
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

/** The whole message: what `input` leaves out has its default, on every level. */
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
