import { Errors, errorInfo, type Instant, instantAfter, MoldauError } from '@moldau/core';
import type { messages, Sendable } from '@moldau/rpc';
import { isStaleMetadataError } from '../cluster/is-stale-metadata-error.ts';
import { type Authenticated, permissionHint } from '../required-permission.ts';
import { type Acknowledgement, AckType, type Decision, type DeliveryId, intoRanges } from './acknowledgement.ts';
import type { SentRange, SentRequest } from './queue-link.ts';
import type { QueuePartition } from './queue-partition.ts';

type Offsets = Pick<Acknowledgement, 'firstOffset' | 'lastOffset'>;

export interface OutboxOptions {
  readonly group: string;
  /** How long an acknowledgement is retried. */
  readonly timeoutMs: number;
  readonly client: () => Authenticated;
  /** Called when a broker could not decide an acknowledgement for now. */
  readonly backOff: (partition: QueuePartition, needsMetadata: boolean) => void;
}

const REASON_MAX = 1000;

/** The acknowledgements of one worker that no broker has decided yet. */
export class Outbox {
  /** The partitions that have unsent acknowledgements. */
  readonly waiting = new Set<QueuePartition>();
  readonly #options: OutboxOptions;
  #undecided = 0;

  constructor(options: OutboxOptions) {
    this.#options = options;
  }

  get isEmpty(): boolean {
    return this.#undecided === 0;
  }

  add(
    partition: QueuePartition,
    { firstOffset, lastOffset }: Offsets,
    { stateId, deliveryCount, recordLeaderEpoch }: DeliveryId,
    { type, delayMs = -1, reason = '' }: Decision,
    now: Instant,
    done?: Acknowledgement['done'],
  ): Acknowledgement {
    const acknowledgement = {
      firstOffset,
      lastOffset,
      stateId,
      deliveryCount,
      recordLeaderEpoch,
      type,
      delayMs: Math.ceil(delayMs),
      reason: reason.slice(0, REASON_MAX),
      giveUpAt: instantAfter(now, this.#options.timeoutMs),
      done,
      correlation: 0,
      isRepeated: false,
      isSeparate: false,
    };
    partition.unsent.push(acknowledgement);
    this.waiting.add(partition);
    this.#undecided++;
    return acknowledgement;
  }

  /** Removes the unsent acknowledgements of a partition, which the caller must pass to `sent`. */
  take(partition: QueuePartition): SentRange[] {
    const { unsent } = partition;
    partition.unsent = [];
    this.waiting.delete(partition);
    return intoRanges(unsent).map((acknowledgements) => ({ partition, acknowledgements }));
  }

  /** Assigns ranges to a request, and returns their messages. */
  sent(ranges: readonly SentRange[], correlation: number): Sendable<messages.client.RecordAcknowledgement>[] {
    return ranges.map(({ partition, acknowledgements }) => {
      for (const acknowledgement of acknowledgements) {
        acknowledgement.correlation = correlation;
        partition.inFlight.add(acknowledgement);
      }
      const { firstOffset, type, deliveryCount, stateId, recordLeaderEpoch, delayMs, reason } = acknowledgements[0]!;
      return {
        topicId: partition.topicId,
        partition: partition.partition,
        firstOffset,
        lastOffset: acknowledgements.at(-1)!.lastOffset,
        type,
        deliveryCount,
        stateId,
        recordLeaderEpoch,
        delayMs: delayMs!,
        reason: reason!,
      };
    });
  }

  /** Applies the response to a request. */
  responded(correlation: number, { ranges, sentAt }: SentRequest, errorOf: (index: number) => number): void {
    for (const [index, { partition, acknowledgements }] of ranges.entries()) {
      const error = errorOf(index);
      const isShared = error === Errors.INVALID_RECORD_STATE && acknowledgements.length > 1;
      const isRetriable = errorInfo(error).retriable || isStaleMetadataError(error);
      const current = acknowledgements.filter((each) => each.correlation === correlation);
      if (isRetriable && current.length > 0) this.#options.backOff(partition, isStaleMetadataError(error));
      for (const acknowledgement of current) {
        acknowledgement.isSeparate ||= isShared;
        acknowledgement.isRepeated ||= isRetriable;
        if (isShared || isRetriable) this.#sendAgain(partition, acknowledgement);
        else this.#decide(partition, acknowledgement, this.#outcome(partition, acknowledgement, error, sentAt), sentAt);
      }
    }
  }

  /** Called when the responses to a partition's requests will not arrive, or come from a former leader. */
  sendAllAgain(partition: QueuePartition): void {
    for (const acknowledgement of partition.inFlight) {
      acknowledgement.isRepeated = true;
      this.#sendAgain(partition, acknowledgement);
    }
  }

  /** Fails the unsent acknowledgements of a partition whose time is up. Returns when the next one's is. */
  expire(partition: QueuePartition, now: Instant): Instant {
    const hint = 'the record may be delivered again; run moldau doctor';
    this.#failUnsent(
      partition,
      ({ giveUpAt }) => giveUpAt <= now,
      (late) => new MoldauError('REQUEST_TIMED_OUT', describe(partition, late), { hint }),
    );
    return partition.unsent.reduce((first, { giveUpAt }) => Math.min(first, giveUpAt), Infinity) as Instant;
  }

  failAll(partition: QueuePartition, error: MoldauError): void {
    this.sendAllAgain(partition);
    this.#failUnsent(
      partition,
      () => true,
      () => error,
    );
  }

  #failUnsent(
    partition: QueuePartition,
    isFailed: (acknowledgement: Acknowledgement) => boolean,
    errorOf: (acknowledgement: Acknowledgement) => MoldauError,
  ): void {
    const failed = partition.unsent.filter(isFailed);
    partition.unsent = partition.unsent.filter((each) => !isFailed(each));
    if (partition.unsent.length === 0) this.waiting.delete(partition);
    for (const each of failed) this.#decide(partition, each, errorOf(each), each.giveUpAt);
  }

  #sendAgain(partition: QueuePartition, acknowledgement: Acknowledgement): void {
    partition.sendAgain(acknowledgement);
    this.waiting.add(partition);
  }

  #decide(partition: QueuePartition, decided: Acknowledgement, error: MoldauError | undefined, sentAt: Instant): void {
    partition.inFlight.delete(decided);
    decided.correlation = 0;
    this.#undecided--;
    decided.done?.(error, sentAt);
  }

  #outcome(
    partition: QueuePartition,
    acknowledgement: Acknowledgement,
    error: number,
    sentAt: Instant,
  ): MoldauError | undefined {
    if (error === Errors.NONE) return undefined;
    const what = describe(partition, acknowledgement);
    if (error !== Errors.INVALID_RECORD_STATE) {
      const { group, client } = this.#options;
      const needed = permissionHint(error, ['READ', 'topic', partition.topic], ['READ', 'group', group], client());
      return new MoldauError(errorInfo(error).name, what, needed);
    }
    // The earlier request may have released the record. Either way it is no longer locked, as the worker wanted,
    // unless the worker has requested a delay that is not over yet.
    const { isRepeated, type, giveUpAt, delayMs = -1 } = acknowledgement;
    const dueAt = giveUpAt - this.#options.timeoutMs + delayMs;
    if (isRepeated && type === AckType.release && dueAt <= sentAt) return undefined;
    const hint = 'the record may be delivered again';
    return new MoldauError('INVALID_RECORD_STATE', `${what} failed, because the worker has lost its lock`, {
      hint,
      isLocal: true,
    });
  }
}

function describe({ topic, partition }: QueuePartition, { type, firstOffset }: Acknowledgement): string {
  return `the ${type === AckType.renew ? 'renewal' : 'acknowledgement'} of offset ${firstOffset} of ${topic}-${partition}`;
}
