import { constructsOf, type ZodDefinition, type ZodSchema } from './zod-constructs.ts';

interface Converted {
  readonly zodSchema: ZodSchema;
  readonly jsonSchema: Record<string, unknown>;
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
  override({ zodSchema, jsonSchema }: Converted): void {
    const { type, coerce } = zodSchema._zod.def;
    if (type === 'bigint') Object.assign(jsonSchema, { type: 'integer' }, boundsOf(zodSchema._zod.def));
    if (coerce) jsonSchema.type = COERCED_FROM[jsonSchema.type === 'integer' ? 'bigint' : type];
    else if (type === 'undefined' || type === 'void') jsonSchema.not = {};
    else if (['date', 'map', 'set', 'symbol', 'nan'].includes(type))
      throw new Error(`z.${type}() accepts no JSON value`);
  },
};

const ANNOTATION = /^(?:id|\$id|title|description|deprecated|readOnly|examples)$/;
const CHECK = /^(?:(?:min|max)(?:Length|Items|imum)|exclusiveM..imum|multipleOf|pattern|format|contentEncoding)$/;

/** For the option `widen`. It omits each constraint that zod applies only after it has changed or replaced the value. */
export const WIDE_ZOD_OPTIONS = {
  ...ZOD_OPTIONS,
  override({ zodSchema, jsonSchema }: Converted): void {
    ZOD_OPTIONS.override({ zodSchema, jsonSchema });
    const has = (...wanted: string[]) => constructsOf(zodSchema).some((construct) => wanted.includes(construct));
    const { type, shape } = zodSchema._zod.def;
    for (const keyword of Object.keys(jsonSchema)) {
      // A string or a number has `allOf` for several patterns or divisors.
      const isCheck = CHECK.test(keyword) || (keyword === 'allOf' && (type === 'string' || type === 'number'));
      if (has('catch', 'preprocess', 'coerce') ? !ANNOTATION.test(keyword) : isCheck && has('overwrite', 'flags'))
        delete jsonSchema[keyword];
    }
    if (shape && Array.isArray(jsonSchema.required))
      jsonSchema.required = jsonSchema.required.filter((name) => shape[name]?._zod.optin === undefined);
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
