import type { ComparisonRules, Difference, LookupKeys, SchemaForms, SchemaSource } from '@moldau/schema-formats/shapes';

/** Work whose duration depends on a schema. It never runs on a node's event loop. */
export type SchemaTask = SourceTask | { readonly keysOf: readonly SchemaSource[] };

interface SourceTask {
  readonly source: SchemaSource;
  /** Without it, the task returns the schema's forms. */
  readonly comparison?: { readonly older: readonly SchemaSource[]; readonly rules: readonly ComparisonRules[] };
}

export type SchemaTaskResult =
  /** `violation` is why the schema could be imported, but not registered. */
  | { readonly forms: SchemaForms; readonly violation?: string }
  /** The differences from each older schema, under each of the rules. */
  | { readonly differences: readonly (readonly (readonly Difference[])[])[] }
  /** The hashes of each schema's keys. An invalid schema has none. */
  | { readonly keys: readonly LookupKeys[] }
  /** The schema is invalid, or the task exceeded its time or memory. */
  | { readonly failure: string };

export const NO_KEYS: LookupKeys = { stored: [], wanted: [] };

export const SCHEMA_TASK_MS = 2000;

export interface SchemaWorker {
  /**
   * Runs `runSchemaTask` elsewhere, one task at a time. Rejects only for a reason that is not the schema's: the worker
   * cannot start, the node is shutting down, or the signal has canceled a task that has not started.
   */
  run(task: SchemaTask, signal: AbortSignal): Promise<SchemaTaskResult>;
}
