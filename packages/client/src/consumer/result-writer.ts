import { type ErrorName, isRecordError, MoldauError, partitionName } from '@moldau/core';
import { isOversizedBatch } from '../producer/produce-errors.ts';
import { commitOnly, type HandedOver, renewOffsets } from '../producer/transaction.ts';
import type { Producer } from '../producer.ts';
import type { ConsumerRecord } from '../record.ts';
import type { Output } from './collected-output.ts';
import type { RecordFailure } from './consumer-reporter.ts';
import type { GroupSession } from './group/group-session.ts';

/** Consecutive input records, and what must be committed together with their offsets. */
export interface Result {
  readonly records: readonly ConsumerRecord[];
  readonly outputs: readonly Output[];
  /** Set if the output is the dead letter of the only record. */
  readonly failure?: RecordFailure;
}

/**
 * `rejected`: an output is invalid or too large, and would be so again. `failed`: the transaction was aborted or its
 * outcome is unknown, and a later one may succeed.
 */
export type WriteOutcome =
  { readonly is: 'committed' } | { readonly is: 'rejected' | 'failed'; readonly error: MoldauError };

/** These follow a rebalance, a transaction timeout or an outage, although Kafka does not class them as retriable. */
const transientErrors: readonly ErrorName[] = [
  'TRANSACTION_ABORTABLE',
  'UNKNOWN_MEMBER_ID',
  'STALE_MEMBER_EPOCH',
  'FENCED_MEMBER_EPOCH',
  'ILLEGAL_GENERATION',
  'BROKER_NOT_AVAILABLE',
  'INVALID_TXN_STATE',
  'INVALID_PRODUCER_EPOCH',
  'OUT_OF_ORDER_SEQUENCE_NUMBER',
  'UNKNOWN_PRODUCER_ID',
];

/** Whether a later transaction may succeed after this error. */
export function isTransient(error: MoldauError): boolean {
  return error.retriable || transientErrors.includes(error.error);
}

/** Runs the transactions of a transactional run. Its methods reject with an error that no later transaction can avoid. */
export class ResultWriter {
  readonly #producer: Producer;
  readonly #session: GroupSession;

  constructor(producer: Producer, session: GroupSession) {
    this.#producer = producer;
    this.#session = session;
  }

  /**
   * Ends a transaction that this producer or its predecessor has left open. Until then the group coordinator withholds
   * the committed offsets of its partitions.
   */
  prepare(): Promise<WriteOutcome> {
    return this.write([]);
  }

  /**
   * Writes the outputs and commits the offsets of their input, all or nothing. If the outcome is unknown, a later
   * `prepare` may find that it was committed, and calls `committedLate`.
   */
  async write(results: readonly Result[], committedLate = () => {}): Promise<WriteOutcome> {
    const input = results.flatMap(({ records }) => records);
    const reader = { handOver: () => ({ ...this.#session.handOver(input, { rejoinsSilently: true }), committedLate }) };
    /** The errors of outputs, each with the input of the first output that failed with it. */
    const sendErrors = new Map<unknown, Result['records']>();
    try {
      await this.#producer.transaction(
        (tx) => {
          if (input.length > 0) tx.commit(reader);
          for (const { records, outputs } of results) {
            const note = (error: unknown) => sendErrors.has(error) || sendErrors.set(error, records);
            for (const { record, inContext } of outputs)
              (inContext === undefined ? tx.send(record) : inContext(() => tx.send(record))).catch(note);
          }
        },
        { consumer: [] },
      );
      return { is: 'committed' };
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      // The producer has lowered its batch size, so this ends when every output that is too large is alone.
      if (isOversizedBatch(error)) return await this.write(results, committedLate);
      if (sendErrors.has(error) && isRecordError(error)) return { is: 'rejected', error };
      if (sendErrors.has(error) && error.error === 'UNKNOWN_TOPIC_OR_PARTITION')
        throw missingDestination(error, sendErrors.get(error)!);
      if (!isTransient(error)) throw error;
      return { is: 'failed', error };
    }
  }

  /** Commits offsets that have no output, such as the position at which the run begins. */
  commitOffsets(handOver: () => HandedOver): Promise<void> {
    return this.#producer.transaction(commitOnly(handOver), { consumer: [] });
  }

  /** Commits stored offsets again, so that they do not expire. */
  renewOffsets(handOver: () => HandedOver): Promise<void> {
    return this.#producer[renewOffsets](handOver);
  }

  /** Aborts a transaction that is still open, without waiting for the brokers. */
  close(): Promise<void> {
    return this.#producer.close({ timeoutMs: 0 });
  }
}

function missingDestination(cause: MoldauError, input: Result['records']): MoldauError {
  const first = `offset ${input[0]!.offset} of ${partitionName(input[0]!)}`;
  const what = `cannot write the output for ${input.length === 1 ? first : `the batch that begins at ${first}`}`;
  return new MoldauError(cause.error, what, {
    detail: cause.parts().what,
    cause,
    ...(cause.hint && { hint: cause.hint }),
  });
}
