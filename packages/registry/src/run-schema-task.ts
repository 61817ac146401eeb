// The part of the registry that runs in the worker process. Only this file loads the parsers (SR6).
import { hash } from 'node:crypto';
import {
  type Difference,
  InvalidSchemaError,
  type LookupKeys,
  lookupKeysOf,
  ParsedSchema,
  type SchemaSource,
} from '@moldau/schema-formats';
import { NO_KEYS, type SchemaTask, type SchemaTaskResult } from './schema-tasks.ts';

/** Limits the size of a response. */
const DIFFERENCES_MAX = 20;
const RECENT_LENGTH_MAX = 4 << 20;

export function runSchemaTask(task: SchemaTask): SchemaTaskResult {
  if ('keysOf' in task) return { keys: task.keysOf.map(hashedKeysOf) };
  const { source, comparison } = task;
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

function hashedKeysOf(source: SchemaSource): LookupKeys {
  const hashed = (key: string) => hash('sha256', key, 'base64url');
  try {
    const { stored, wanted, imported } = lookupKeysOf(source);
    return { stored: stored.map(hashed), wanted: wanted.map(hashed), imported: imported && hashed(imported) };
  } catch (error) {
    if (error instanceof InvalidSchemaError || error instanceof RangeError) return NO_KEYS;
    throw error;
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

/**
 * Keeps the results of the last tasks, because every process of an application looks up the same schema at its start.
 * A comparison belongs to a registration, which is not repeated.
 */
export function withRecentResults(run: typeof runSchemaTask): typeof runSchemaTask {
  const recent = new Map<string, string>();
  let length = 0;
  return (task) => {
    if ('comparison' in task) return run(task);
    const key = hash('sha256', JSON.stringify(task), 'base64url');
    const known = recent.get(key);
    const result = known ?? JSON.stringify(run(task));
    if (!recent.delete(key)) length += key.length + result.length;
    recent.set(key, result);
    for (const [oldest, text] of recent) {
      if (length <= RECENT_LENGTH_MAX) break;
      recent.delete(oldest);
      length -= oldest.length + text.length;
    }
    return JSON.parse(result);
  };
}
