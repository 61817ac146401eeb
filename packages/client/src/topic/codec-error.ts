import { MoldauError } from '@moldau/core';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import { isUsageError } from '../usage-error.ts';
import type { SchemaIssue } from './standard-schema.ts';

/** The message lists at most this many issues. */
const ISSUES_MAX = 5;

/** One reason why a key or value was rejected. */
export interface CodecIssue {
  /** The field, such as `items[0].cents`. It is empty if the issue concerns the whole key or value. */
  readonly path: string;
  /** The description of the problem, from the schema or codec. */
  readonly message: string;
}

/**
 * A key or value of a typed topic could not be encoded, so that its record was not sent, or could not be decoded. Its
 * `error` is INVALID_RECORD, and its `cause` is what the codec threw.
 */
export class CodecError extends MoldauError {
  /** Whether the key or the value was rejected. */
  readonly part: 'key' | 'value';
  /** What is wrong, for each field. */
  readonly issues: readonly CodecIssue[];
  /** Whether the codec reported a temporary failure, by throwing an error with `retriable: true`. */
  override readonly retriable: boolean;
  /** The position of the record that could not be decoded. A poll omits it if the record may be valid: if `retriable`, or if a schema registry denies access. */
  declare readonly record?: TopicPartition & { readonly offset: number };
  readonly #raw: ConsumerRecord | undefined;

  /** @internal `source` is the record that was being decoded, or the name of the topic that one was being encoded for. */
  constructor(source: ConsumerRecord | string, part: 'key' | 'value', cause: unknown) {
    const issues = issuesOf(cause);
    const what =
      typeof source === 'string'
        ? `cannot encode the ${part} of a record for ${source}`
        : source.offset < 0
          ? `cannot decode a stored ${part} of ${source.topic}`
          : `cannot decode the ${part} at offset ${source.offset} of ${source.topic}-${source.partition}`;
    super('INVALID_RECORD', `${what}: ${describe(issues)}`, { cause, isLocal: true });
    this.part = part;
    this.issues = issues;
    this.retriable = Object(cause).retriable === true;
    if (typeof source === 'string') return;
    this.#raw = source;
    if (!this.retriable && !isUsageError(cause) && source.offset >= 0)
      this.record = { topic: source.topic, partition: source.partition, offset: source.offset };
  }

  /** The record that could not be decoded, with its bytes. Loggers do not print it. */
  get raw(): ConsumerRecord | undefined {
    return this.#raw;
  }
}

/** The errors of zod and valibot have `issues` too, so a codec that calls their `parse` also reports paths. */
function issuesOf(cause: unknown): CodecIssue[] {
  const { issues, message } = Object(cause) as { readonly issues?: readonly SchemaIssue[]; readonly message?: unknown };
  if (Array.isArray(issues) && issues.length > 0 && issues.every((issue) => typeof issue?.message === 'string'))
    return issues.map((issue) => ({ path: pathOf(issue), message: issue.message }));
  return [{ path: '', message: [message, cause].find((each) => typeof each === 'string') ?? 'the codec threw' }];
}

/** Returns the path as a program would write it: `items[0].cents`. */
export function pathOf({ path }: Pick<SchemaIssue, 'path'>): string {
  if (!Array.isArray(path)) return '';
  const keys = path.map((step) => (typeof step === 'object' ? step?.key : step));
  return keys
    .map((key, index) => (typeof key === 'number' ? `[${key}]` : `${index > 0 ? '.' : ''}${String(key)}`))
    .join('');
}

function describe(issues: readonly CodecIssue[]): string {
  const listed = issues
    .slice(0, ISSUES_MAX)
    .map(({ path, message }) => (path === '' ? message : `${path}: ${message}`));
  return [...listed, ...(issues.length > ISSUES_MAX ? [`and ${issues.length - ISSUES_MAX} more`] : [])].join('; ');
}
