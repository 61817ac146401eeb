import type { Instant, MoldauError } from '@moldau/core';

/** The values of `RecordAcknowledgement.type`. */
export const AckType = { gap: 0, accept: 1, release: 2, reject: 3, renew: 4, return: 5 } as const;
export type AckType = (typeof AckType)[keyof typeof AckType];

/** Identifies one delivery of a record, so that a late acknowledgement cannot affect a later delivery. */
export interface DeliveryId {
  readonly stateId: string;
  readonly deliveryCount: number;
  readonly recordLeaderEpoch: number;
}

/** What a worker has decided about a record. */
export interface Decision {
  readonly type: AckType;
  /** -1 or absent: the group's back-off. */
  readonly delayMs?: number;
  readonly reason?: string;
}

/** An acknowledgement on its way to the leader. It is sent again until a broker decides it or its time is up. */
export interface Acknowledgement extends DeliveryId, Decision {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly giveUpAt: Instant;
  /** Receives the outcome, and the time at which the deciding request was sent. */
  readonly done: ((error: MoldauError | undefined, sentAt: Instant) => void) | undefined;
  /** The request that carries it now, or 0. */
  correlation: number;
  /** Whether a request without a known outcome has carried it. */
  isRepeated: boolean;
  /** Set after a broker rejected a range that included it, because a neighbor may have been the cause. */
  isSeparate: boolean;
}

/** Sorts the acknowledgements of one partition, and groups those that one range can express. */
export function intoRanges(acknowledgements: Acknowledgement[]): Acknowledgement[][] {
  const ranges: Acknowledgement[][] = [];
  for (const next of acknowledgements.sort((one, other) => one.firstOffset - other.firstOffset)) {
    const range = ranges.at(-1);
    if (range !== undefined && continues(range.at(-1)!, next)) range.push(next);
    else ranges.push([next]);
  }
  return ranges;
}

function continues(last: Acknowledgement, next: Acknowledgement): boolean {
  return (
    next.firstOffset === last.lastOffset + 1 &&
    !last.isSeparate &&
    !next.isSeparate &&
    next.type === last.type &&
    next.deliveryCount === last.deliveryCount &&
    next.stateId === last.stateId &&
    next.recordLeaderEpoch === last.recordLeaderEpoch &&
    next.delayMs === last.delayMs &&
    next.reason === last.reason
  );
}
