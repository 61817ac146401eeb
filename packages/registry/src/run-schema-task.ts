// The part of the registry that runs in the worker process. Only this file loads the parsers (SR6).
import { type Difference, InvalidSchemaError, ParsedSchema } from '@moldau/schema-formats';
import type { SchemaTask, SchemaTaskResult } from './schema-tasks.ts';

/** Limits the size of a response. */
const DIFFERENCES_MAX = 20;

export function runSchemaTask({ source, comparison }: SchemaTask): SchemaTaskResult {
  try {
    const schema = new ParsedSchema(source);
    if (comparison === undefined) return { forms: schema.forms(), ...violationOf(schema) };
    const differences = comparison.older.map((each): Difference[][] => {
      const older = new ParsedSchema(each);
      return comparison.rules.map((rules) => schema.differencesFrom(older, rules).slice(0, DIFFERENCES_MAX));
    });
    return { differences };
  } catch (error) {
    return { failure: causeOf(error) };
  }
}

function violationOf(schema: ParsedSchema): { violation: string } | undefined {
  try {
    return void schema.validate();
  } catch (error) {
    return { violation: causeOf(error) };
  }
}

function causeOf(error: unknown): string {
  if (error instanceof InvalidSchemaError) return error.message;
  if (error instanceof RangeError) return `the schema is too complex: ${error.message}`;
  throw error;
}
