import { type ErrorCode, Errors, type LogFields } from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';

/** What happens once everything a decision rests on is committed. */
export type ControllerEffect<Response> =
  /** `everywhere`: not before all unfenced brokers have applied it, so that the client's next request finds it. */
  { readonly type: 'reply'; readonly response: Response; readonly everywhere?: boolean } | Report;

/** A line for the log of the active controller. */
export interface Report {
  readonly type: 'report';
  readonly level: 'info' | 'warn';
  readonly message: string;
  readonly fields: LogFields;
  /** It tells of an unclean election, and those are counted. */
  readonly isUnclean?: boolean;
}

/** Records that belong together, and what to tell the log about them. */
export interface Outcome {
  readonly records: readonly MetadataRecord[];
  readonly reports: readonly Report[];
}

export const NO_OUTCOME: Outcome = { records: [], reports: [] };

export interface Decision<Response = undefined> {
  /** One atomic change of the metadata log, maybe empty. */
  readonly records: readonly MetadataRecord[];
  readonly whenCommitted: readonly ControllerEffect<Response>[];
}

export function answer<Response>(
  response: Response,
  outcome: Outcome = NO_OUTCOME,
  { everywhere = false } = {},
): Decision<Response> {
  const { records, reports } = outcome;
  const reply = { type: 'reply', response, everywhere: everywhere && records.length > 0 } as const;
  return { records, whenCommitted: [...reports, reply] };
}

/** What became of one part of a request. */
export interface Result {
  readonly errorCode: ErrorCode;
  readonly errorMessage: string | null;
}

export const SUCCESS: Result = { errorCode: Errors.NONE, errorMessage: null };

/** Undefined where nothing is at fault. */
export function resultOf(errorCode: ErrorCode, fault: string | undefined): Result | undefined {
  return fault === undefined ? undefined : { errorCode, errorMessage: fault };
}

export function join(first: Outcome, second: Outcome): Outcome {
  return joinAll([first, second]);
}

export function joinAll(outcomes: readonly Outcome[]): Outcome {
  return { records: outcomes.flatMap(({ records }) => records), reports: outcomes.flatMap(({ reports }) => reports) };
}
