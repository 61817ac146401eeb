import { type ErrorCode, Errors, type LogFields, type NodeId } from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import type { PartitionRegistration } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import type { VoterChangeEntry } from './voters/quorum-view.ts';

/** A response to send or a line to log, once the decision's records and all earlier ones are committed. */
export type ControllerEffect<Response> =
  /**
   * With `everywhere`, the response waits until all unfenced brokers have applied the records, so that the client's
   * next request sees the change.
   */
  | { readonly type: 'reply'; readonly response: Response; readonly everywhere?: boolean }
  /** Gives up the leadership of the metadata quorum, and names the `avoided` voters last as successors. */
  | { readonly type: 'resign'; readonly avoided: readonly NodeId[] }
  | HandOverEffect
  /** Takes the place of a response. The request is decided again when these leaders have changed, or at the timeout. */
  | {
      readonly type: 'await-handovers';
      readonly partitions: readonly PartitionRegistration[];
      readonly timeoutMs: number;
    }
  | Report;

/** Requests that a broker hand over leaderships. */
export interface HandOverEffect {
  readonly type: 'hand-over';
  readonly leader: NodeId;
  readonly request: messages.peer.HandOverRequest;
}

/** A line for the active controller's application log. */
export interface Report {
  readonly type: 'report';
  readonly level: 'info' | 'warn';
  readonly message: string;
  readonly fields: LogFields;
  /** Marks an unclean leader election, which the controller counts for its metrics. */
  readonly isUnclean?: boolean;
}

/** Records that are written together, and the lines to log once they are committed. */
export interface Outcome {
  readonly records: readonly MetadataRecord[];
  readonly reports: readonly Report[];
}

export const NO_OUTCOME: Outcome = { records: [], reports: [] };

export interface Decision<Response = undefined> {
  /** One atomic change to the metadata log. It may be empty. */
  readonly records: readonly MetadataRecord[];
  /** A decision that changes the voters has no records. */
  readonly voterChange?: VoterChangeEntry;
  readonly whenCommitted: readonly ControllerEffect<Response>[];
}

export function respond<Response>(
  response: Response,
  outcome: Outcome = NO_OUTCOME,
  { everywhere = false } = {},
): Decision<Response> {
  const { records, reports } = outcome;
  const reply = { type: 'reply', response, everywhere: everywhere && records.length > 0 } as const;
  return { records, whenCommitted: [...reports, reply] };
}

/** The result for one item of a request. */
export interface Result {
  readonly errorCode: ErrorCode;
  readonly errorMessage: string | null;
}

export const SUCCESS: Result = { errorCode: Errors.NONE, errorMessage: null };

/** Returns an error result if there is an error message, and undefined otherwise. */
export function errorResult(errorCode: ErrorCode, errorMessage: string | undefined): Result | undefined {
  return errorMessage === undefined ? undefined : { errorCode, errorMessage };
}

export function join(first: Outcome, second: Outcome): Outcome {
  return joinAll([first, second]);
}

export function joinAll(outcomes: readonly Outcome[]): Outcome {
  return { records: outcomes.flatMap(({ records }) => records), reports: outcomes.flatMap(({ reports }) => reports) };
}
