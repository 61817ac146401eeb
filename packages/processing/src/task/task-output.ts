import type { AnyProducerRecord, ConsumerRecord, MoldauError, RecordFailure } from '@moldau/client';
import { isUsageError, sizeOf, uncompressedLetters } from '@moldau/client/internal';
import { timesRedriven } from '@moldau/core';
import type { LateRecord } from '../run-contract.ts';
import type { TopicLimits } from '../runtime/record-limits.ts';
import { rejectionOf, sizeError } from '../runtime/record-limits.ts';
import { RoundTooLarge } from '../stages/output-budget.ts';
import { CorruptStateError } from '../state/corrupt-state-error.ts';
import { StepError } from '../step-error.ts';
import type { Item } from '../topology/item.ts';
import type { StatefulStep, Step } from '../topology/step.ts';
import type { Environment } from './environment.ts';
import { originalTimestamp } from './redriven.ts';

/** A redrive would send a letter with these headers to its origin, and that of a timer is a changelog. */
const ORIGIN = /^x-original-(?:topic|partition|offset)$/;
const STEP = 'x-step';

/** An application may have a header of that name, so only the one that an earlier letter has added is removed. */
function withoutEarlierStep(record: ConsumerRecord): ConsumerRecord['headers'] {
  const { headers } = record;
  const index = headers.findLastIndex(([name]) => name === STEP);
  const isAdded = timesRedriven(record) > 0 && headers[index - 1]?.[0] === 'x-original-group';
  return isAdded ? headers.toSpliced(index, 1) : headers;
}

/** The records that a task has produced since its last commit. Each is checked here, so that no broker rejects it. */
export class TaskOutput {
  readonly records: AnyProducerRecord[] = [];
  bytes = 0;
  readonly #environment: Environment;
  readonly #interrupted: AbortSignal;
  readonly #failures: (readonly [Step, RecordFailure])[] = [];
  readonly #late: (readonly [Step, LateRecord])[] = [];

  constructor(environment: Environment, interrupted: AbortSignal) {
    this.#environment = environment;
    this.#interrupted = interrupted;
  }

  /** Throws if the topic would reject the record. */
  send(record: AnyProducerRecord, limits: TopicLimits = this.#environment.limitsOf(record.topic)): void {
    const rejection = this.#trySend(record, limits);
    if (rejection !== undefined) throw rejection;
  }

  sizeError(topic: string, bytes: number, limits: TopicLimits): MoldauError | undefined {
    return sizeError(this.#environment, topic, bytes, limits);
  }

  /** Writes a dead letter (SP7). Throws if there is no topic for it, or if the record is not the cause of the error. */
  fail(step: Step, record: ConsumerRecord, error: unknown, attempts = 1): void {
    const { label } = step;
    const isInterruption = this.#interrupted.aborted && error === this.#interrupted.reason;
    if (isInterruption || isUsageError(error) || error instanceof CorruptStateError || error instanceof RoundTooLarge)
      throw error;
    const { deadLetterTopic } = this.#environment;
    if (deadLetterTopic === undefined)
      throw new StepError(label, record, error, 'fix the step, or pass a deadLetterTopic to continue without it');
    this.#sendLetter(deadLetterTopic, label, { record, error, attempts });
    this.#failures.push([step, { record, error, attempts }]);
  }

  late(step: StatefulStep, { origin: record, time }: Item): void {
    const error = `the record of ${new Date(time).toISOString()} arrived after its window had closed`;
    this.#sendLetter(this.#environment.layout.plan.lateTopic, step.label, { record, error, attempts: 1 });
    this.#late.push([step, { step: step.name, record, time }]);
  }

  /** Reports the dead letters and late records, and forgets everything. */
  committed(): void {
    const { reporter, deadLetterTopic, layout } = this.#environment;
    reporter.counts.deadLetters += this.#failures.length;
    for (const [step, failure] of this.#failures) {
      reporter.countsOf(step).deadLetters++;
      reporter.deadLetter(failure, deadLetterTopic!);
    }
    for (const [step, late] of this.#late) {
      reporter.countsOf(step).late++;
      reporter.late(late, layout.plan.lateTopic);
    }
    this.discard();
  }

  discard(): void {
    this.records.length = this.#failures.length = this.#late.length = this.bytes = 0;
  }

  #sendLetter(topic: string, label: string, failure: RecordFailure): void {
    const limits = this.#environment.limitsOf(topic);
    const record = {
      ...failure.record,
      headers: withoutEarlierStep(failure.record),
      timestamp: originalTimestamp(failure.record, this.#environment.ports.clock.wall()),
    };
    for (const letter of uncompressedLetters({
      ...failure,
      record,
      topic,
      group: this.#environment.layout.plan.name,
    })) {
      const kept = letter.headers!.filter(([name]) => failure.record.offset >= 0 || !ORIGIN.test(name));
      if (this.#trySend({ ...letter, headers: [...kept, [STEP, label]] }, limits) === undefined) return;
    }
    throw new StepError(label, failure.record, failure.error, `raise max.message.bytes of ${topic}`);
  }

  #trySend(record: AnyProducerRecord, limits: TopicLimits): MoldauError | undefined {
    const bytes = sizeOf(record);
    const rejection = rejectionOf(this.#environment, record, bytes, limits);
    if (rejection !== undefined) return rejection;
    this.records.push(record);
    this.bytes += bytes;
    return undefined;
  }
}
