import {
  type ComparisonRules,
  describeDifference,
  InvalidSchemaError,
  type SchemaFormat,
  type SchemaType,
} from '../shapes.ts';

type References = Readonly<Record<string, unknown>>;

/** Calls a format with schemas that are either JSON text or values. */
export function formatDriver<Parsed>(schemaType: SchemaType, format: SchemaFormat<Parsed>) {
  const text = (schema: unknown): string => (typeof schema === 'string' ? schema : JSON.stringify(schema));
  const parse = (schema: unknown, references: References = {}): Parsed => {
    const dependencies = Object.entries(references).map(([name, each]) => ({ name, schema: text(each) }));
    return format.parse({ schemaType, schema: text(schema), dependencies });
  };
  return {
    parse,
    /** Returns the backward and the forward differences, each as one text. */
    differences: (older: Parsed, newer: Parsed, policy: ComparisonRules['policy'] = 'STRICT'): string[] =>
      (['backward', 'forward'] as const).map((direction) =>
        format.compare(older, newer, { direction, policy }).map(describeDifference).join('; '),
      ),
    /** Returns why the schema cannot be registered. */
    rejection(schema: unknown, references?: References): string | undefined {
      try {
        format.validate(parse(schema, references));
        return undefined;
      } catch (error) {
        if (error instanceof InvalidSchemaError) return error.message;
        throw error;
      }
    },
  };
}
