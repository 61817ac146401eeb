import { type ConsumerRecord, MoldauError, type TopicPartition } from '@moldau/client';
import { describeFailure } from '@moldau/client/internal';
import { partitionName } from '@moldau/core';

const SHOWN_KEY_BYTES = 100;

/** A step has failed in a run without a `deadLetterTopic`. Its `error` is INVALID_RECORD, and its `cause` is what was thrown. */
export class StepError extends MoldauError {
  /** The step, such as `window 'per-minute'` or `map after stream 'orders'`. */
  readonly step: string;
  /** The position of the record, or undefined if the step was handling a timer or a timer's output. */
  readonly record: (TopicPartition & { readonly offset: number }) | undefined;

  /** @internal */
  constructor(step: string, origin: ConsumerRecord, cause: unknown, hint: string) {
    const { topic, partition, offset, key } = origin;
    const where = offset < 0 ? `the timer of key ${shownKey(key!)}` : `offset ${offset}`;
    const reason = cause instanceof MoldauError ? cause.parts().what : describeFailure(cause);
    super('INVALID_RECORD', `${step} failed at ${where} of ${partitionName(origin)}: ${reason}`, {
      cause,
      hint,
      isLocal: true,
    });
    this.step = step;
    this.record = offset < 0 ? undefined : { topic, partition, offset };
  }
}

export function shownKey(key: Buffer): string {
  return JSON.stringify(key.toString('utf8', 0, SHOWN_KEY_BYTES));
}
