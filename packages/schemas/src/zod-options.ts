interface ZodDefinition {
  readonly type: string;
  readonly coerce?: boolean;
  readonly format?: string;
  readonly checks?: readonly { _zod: { def: { check: string; value: bigint; inclusive: boolean } } }[];
}

/** A producer writes a value before its coercion, and these are the types that it can sensibly have. */
const COERCED_FROM: Readonly<Record<string, readonly string[]>> = {
  date: ['string', 'number'],
  bigint: ['string', 'integer'],
  number: ['string', 'number'],
  string: ['string', 'number', 'boolean'],
  boolean: ['string', 'number', 'boolean'],
};
const RANGES: Readonly<Record<string, readonly number[]>> = { int64: [-(2 ** 63), 2 ** 63], uint64: [0, 2 ** 64] };

/** Describes what `json()` writes for the types that zod does not convert, or converts as if it did not coerce them. */
export const ZOD_OPTIONS = {
  unrepresentable: 'any',
  override({
    zodSchema,
    jsonSchema,
  }: {
    zodSchema: { _zod: { def: ZodDefinition } };
    jsonSchema: Record<string, unknown>;
  }) {
    const { type, coerce } = zodSchema._zod.def;
    if (type === 'bigint') Object.assign(jsonSchema, { type: 'integer' }, boundsOf(zodSchema._zod.def));
    if (coerce) jsonSchema.type = COERCED_FROM[jsonSchema.type === 'integer' ? 'bigint' : type];
    else if (type === 'undefined' || type === 'void') jsonSchema.not = {};
    else if (['date', 'map', 'set', 'symbol', 'nan'].includes(type))
      throw new Error(`z.${type}() accepts no JSON value`);
  },
};

/** A bound above 2^53 is rounded. */
function boundsOf({ format = '', checks = [] }: ZodDefinition): object {
  let [minimum, maximum] = RANGES[format] ?? [];
  for (const { check, value, inclusive } of checks.map(({ _zod }) => _zod.def)) {
    if (check === 'greater_than') minimum = Math.max(minimum ?? -Infinity, Number(value) + (inclusive ? 0 : 1));
    if (check === 'less_than') maximum = Math.min(maximum ?? Infinity, Number(value) - (inclusive ? 0 : 1));
  }
  return { minimum, maximum };
}
