import { Errors, partitionName, ZERO_UUID } from '@moldau/core';
import { KafkaClientError, type TopicMetadata } from '@moldau/kafka-client';
import { isControl, producerIdOf, type RecordContent, recordCountOf } from '@moldau/records';
import { CHECKPOINT_PARTITION, ownerRecord, type StoredCopy } from './checkpoints.ts';
import { BatchEncoder } from './convert-batches.ts';
import { CopyError, SessionLost } from './copy-error.ts';
import type { CopyState } from './copy-state.ts';
import { provideCopyOf } from './create-topics.ts';
import { type GroupResult, GroupSync } from './group-sync.ts';
import { PartitionCopy } from './partition-copy.ts';
import { scanLog } from './scan-log.ts';
import { type ReadBatch, SourceReader } from './source-reader.ts';
import {
  lostRecordsMessage,
  type SurveyOptions,
  selectedTopics,
  surveyTopics,
  type TopicSurvey,
} from './survey-topics.ts';
import { TRANSACTION_TIMEOUT_MS } from './transaction-size.ts';
import { BatchRejected, type TransactionalWriter } from './transactional-writer.ts';

const COMMIT_INTERVAL_MS = 1000;
const GROUP_INTERVAL_MS = 5000;
const DISCOVERY_INTERVAL_MS = 30_000;
export const RETRY_MS = 20_000;

export interface SessionOptions {
  readonly options: SurveyOptions;
  readonly state: CopyState;
  readonly copyId: string;
  /** Identifies this process in the checkpoint topic. */
  readonly owner: string;
  readonly writer: TransactionalWriter;
  readonly stored: StoredCopy;
}

/**
 * Copies with one producer epoch. Each transaction holds records and the positions that they lead to, so the next
 * session continues exactly, however this one ends.
 */
export class CopySession {
  /** By their names on the source. */
  readonly copies = new Map<string, PartitionCopy>();
  readonly #session: SessionOptions;
  readonly #options: SurveyOptions;
  readonly #state: CopyState;
  readonly #reader: SourceReader;
  readonly #groups: GroupSync;
  /** What the open transaction holds, by source topic. */
  readonly #uncommitted = new Map<string, { records: number; bytes: number }>();
  /** The records that the open transaction has sent, and when it began. */
  #open: { bytes: number; readonly since: number } | undefined;
  #groupRound: Promise<void> | undefined;
  /** An error of the work in the background, which ends the session. */
  #failure: { readonly error: unknown } | undefined;

  constructor(session: SessionOptions) {
    this.#session = session;
    this.#options = session.options;
    this.#state = session.state;
    this.#reader = new SourceReader(session.options, session.state, this.copies);
    this.#groups = new GroupSync(session.options, this.copies);
  }

  /** Copies until the end is reached or the copy is stopped. Returns the last translation of the group offsets. */
  async run(): Promise<GroupResult[]> {
    try {
      await this.#discover(RETRY_MS);
      await this.#commit([ownerRecord(this.#session.copyId, this.#session.owner)]);
      this.#state.hasStarted = true;
      await this.#copy();
      await this.#commit();
    } finally {
      this.#reader.close();
      await this.#groupRound;
    }
    await this.#checkTargetTopics();
    return await this.#groups.run({ retryMs: RETRY_MS, isLast: true });
  }

  /** Makes the next transactions smaller if the open one has outlasted its timeout. Returns a message in that case. */
  noteTimeout(): string | undefined {
    const now = this.#options.clock.now();
    if (this.#open === undefined || now - this.#open.since < TRANSACTION_TIMEOUT_MS) return undefined;
    this.#state.size.timedOut(this.#open.bytes, now);
    return `the target did not take a transaction of ${this.#open.bytes} bytes within ${TRANSACTION_TIMEOUT_MS / 1000} s, so the next one is smaller; check its quotas`;
  }

  /** Returns the partitions that have neither reached their end nor a fault. */
  unfinished(): PartitionCopy[] {
    return [...this.copies.values()].filter(({ plan, position, isDrained, sourceEnd }) => {
      const limit = this.#state.limitOf(plan.source);
      return position.sourceOffset < limit && !(isDrained && sourceEnd >= limit);
    });
  }

  async #copy(): Promise<void> {
    const { clock, untilEnd } = this.#options;
    const due = { commit: COMMIT_INTERVAL_MS, groups: GROUP_INTERVAL_MS, discovery: DISCOVERY_INTERVAL_MS };
    for (const work of ['commit', 'groups', 'discovery'] as const) due[work] += clock.now();
    const isOver = () => this.unfinished().length === 0 && (untilEnd !== undefined || this.#state.faults.length > 0);
    while (!this.#state.isStopping && !isOver()) {
      await this.#write(await this.#reader.poll());
      if (this.#failure !== undefined) throw this.#failure.error;
      if (clock.now() < due.commit) continue;
      await this.#commit();
      due.commit = clock.now() + COMMIT_INTERVAL_MS;
      if (untilEnd !== undefined && clock.now() - this.#state.progressAt > untilEnd.timeoutMs) return;
      if (clock.now() >= due.groups && this.#groupRound === undefined) {
        this.#groupRound = this.#syncGroups();
        due.groups = clock.now() + GROUP_INTERVAL_MS;
      }
      if (untilEnd === undefined && clock.now() >= due.discovery) {
        await this.#discover(0).catch((error) => {
          if (!(error instanceof KafkaClientError) || !error.retriable) throw error;
          this.#state.warn('discovery', error.message);
        });
        await this.#commit();
        due.discovery = clock.now() + DISCOVERY_INTERVAL_MS;
      }
    }
  }

  /** Adds the selected partitions that are not being copied yet. Their positions must commit before any record is written. */
  async #discover(retryMs: number): Promise<void> {
    const { source, target, untilEnd } = this.#options;
    const state = this.#state;
    const selected = await source.retrying(retryMs, () => selectedTopics(this.#options));
    const isNew = ({ name, partitions }: TopicMetadata) =>
      !state.isTopicStopped(name) &&
      partitions.some(({ partition }) => !this.copies.has(partitionName({ topic: name, partition })));
    const isInScope = ({ name }: TopicMetadata) =>
      untilEnd === undefined || !state.hasStarted || state.ends.has(partitionName({ topic: name, partition: 0 }));
    let topics = selected.filter((topic) => isNew(topic) && isInScope(topic));
    if (topics.length === 0) return;
    await target.retrying(RETRY_MS, async () => {
      const surveys = await surveyTopics(this.#options, topics, this.#session.stored);
      if (!state.hasStarted) throwRejections(surveys);
      const missing = new Set<string>();
      for (const survey of surveys) if (!(await this.#apply(survey))) missing.add(survey.topic);
      topics = topics.filter(({ name }) => missing.has(name));
      if (topics.length > 0)
        throw new KafkaClientError('timeout', `the target does not list the new topic for '${topics[0]!.name}'`);
    });
  }

  /** Returns false if the topic has to be surveyed again. */
  async #apply(survey: TopicSurvey): Promise<boolean> {
    const state = this.#state;
    if (survey.kind === 'missing') {
      const error = await provideCopyOf(this.#options, survey.topic, survey.missing);
      if (error !== undefined && !state.hasStarted) throw new CopyError('rejected', error.message);
      if (error !== undefined) state.stopTopic(survey.topic, error.message);
      return error !== undefined;
    }
    if (survey.kind !== 'ready') {
      state.stopTopic(survey.topic, survey.message);
      return true;
    }
    if (survey.fault !== undefined) state.noteFault(survey.fault);
    for (const warning of survey.warnings) state.noteOnce(warning);
    for (const plan of survey.plans) {
      const copy = new PartitionCopy(plan);
      if (this.copies.has(copy.name)) continue;
      if (!plan.isStored) copy.update({ producerId: this.#session.writer.producerId });
      this.copies.set(copy.name, copy);
      // When the topic grows, its next survey must not take this copy's records for those of another producer.
      const name = partitionName(plan.target);
      this.#session.stored.partitions.set(name, { position: plan.position, history: new Map() });
      if (this.#options.untilEnd !== undefined && !state.ends.has(copy.name)) state.ends.set(copy.name, plan.sourceEnd);
    }
    return true;
  }

  async #write(read: readonly ReadBatch[]): Promise<void> {
    if (read.length === 0) return;
    const batches = read.map((batch) => ({ ...batch, ...batch.copy.plan.target }));
    this.#open ??= { bytes: 0, since: this.#options.clock.now() };
    for (const { bytes } of batches) this.#open.bytes += bytes.length;
    const offsets = await this.#session.writer.send(batches).catch((error) => {
      if (!(error instanceof BatchRejected)) throw error;
      const { copy, ranges } = error.batch as (typeof batches)[number];
      const { offset } = ranges[0]!;
      this.#state.stopPartition(copy.plan.source, offset, `${copy.name} stops at offset ${offset}: ${error.message}`);
      throw new SessionLost();
    });
    for (const batch of batches) {
      const { copy, bytes } = batch;
      const offset = offsets.get(batch)!;
      if (offset !== copy.expectedOffset) await this.#explainOffset(copy, offset);
      copy.acknowledged(batch, offset, this.#options.clock.now());
      if (copy.position.producerId !== this.#session.writer.producerId)
        copy.update({ producerId: this.#session.writer.producerId });
      addTo(this.#uncommitted, copy.plan.source.topic, { records: recordCountOf(bytes), bytes: bytes.length });
    }
  }

  /** Finds out why the target gave a batch another offset than expected: an aborted transaction, or another producer. */
  async #explainOffset(copy: PartitionCopy, offset: number): Promise<void> {
    const { target, groups, notify, mayAppend } = this.#options;
    const { targetOffset, isShared, producerId } = copy.position;
    if (offset < copy.expectedOffset) {
      await this.#checkTargetTopics();
      this.#state.stopPartition(copy.plan.source, 0, lostRecordsMessage(copy.plan.target, targetOffset));
      throw new SessionLost();
    }
    if (isShared) return;
    const own = [producerId, this.#session.writer.producerId];
    const name = partitionName(copy.plan.target);
    const from = Math.max(targetOffset, this.#state.abortedBelow.get(name) ?? 0);
    for await (const { bytes } of scanLog(target, copy.plan.target, from, offset, 'read_uncommitted')) {
      if (isControl(bytes) || recordCountOf(bytes) === 0 || own.includes(producerIdOf(bytes))) continue;
      if (!mayAppend) return await this.#yieldPartition(copy, from, offset);
      copy.update({ isShared: true });
      if (groups !== undefined)
        notify(`another producer writes to ${name} on the target, so group offsets are no longer translated for it`);
      return;
    }
  }

  /**
   * Ends the session, because another producer has written between these offsets. The partition stops unless that
   * producer aborts too, as a second copy does when it notices this one.
   */
  async #yieldPartition(copy: PartitionCopy, from: number, end: number): Promise<never> {
    const { source, target } = copy.plan;
    const name = partitionName(target);
    await this.#session.writer.abort();
    for await (const { bytes, isVisible } of scanLog(this.#options.target, target, from, end, 'read_committed')) {
      if (!isVisible || recordCountOf(bytes) === 0) continue;
      const { sourceOffset } = copy.committed!;
      const message = `${copy.name} stops at offset ${sourceOffset}: another producer, such as a second copy, writes to ${name} on the target; stop it, and add --append to copy behind its records`;
      this.#state.stopPartition(source, sourceOffset, message);
      throw new SessionLost();
    }
    this.#state.abortedBelow.set(name, end);
    throw new SessionLost();
  }

  async #commit(more: readonly RecordContent[] = []): Promise<void> {
    const { writer, copyId } = this.#session;
    const state = this.#state;
    const changed = [...this.copies.values()].filter(({ hasChanges }) => hasChanges);
    if (changed.length + more.length === 0) return;
    const passed = changed.reduce(
      (sum, { position, committed, plan }) => sum + position.sourceOffset - (committed ?? plan.position).sourceOffset,
      0,
    );
    const prepared = changed.map((copy) => copy.prepareCommit(copyId));
    const encoder = new BatchEncoder();
    const now = this.#options.clock.wall();
    for (const record of [...more, ...prepared.flatMap(({ records }) => records)]) encoder.add(record, 0, now, 'none');
    await writer.send(encoder.finish().map(({ bytes }) => ({ ...CHECKPOINT_PARTITION, bytes })));
    await writer.commit();
    const { clock } = this.#options;
    if (this.#open !== undefined) state.size.committed(this.#open.bytes, clock.now() - this.#open.since, clock.now());
    this.#open = undefined;
    for (const { onCommitted } of prepared) onCommitted();
    for (const [topic, amount] of this.#uncommitted) addTo(state.totals, topic, amount);
    this.#uncommitted.clear();
    state.passedOffsets += passed;
    if (passed > 0 || !state.hasStarted) state.noteProgress();
  }

  async #syncGroups(): Promise<void> {
    try {
      await this.#checkTargetTopics();
      for (const result of await this.#groups.run({ retryMs: GROUP_INTERVAL_MS, isLast: false }))
        this.#state.noteGroup(result);
    } catch (error) {
      if (error instanceof KafkaClientError && error.retriable) this.#state.warn('groups', error.message);
      else this.#failure = { error };
    }
    this.#groupRound = undefined;
  }

  /** The positions of a topic that was deleted on the target are void, and so is every offset translated from them. */
  async #checkTargetTopics(): Promise<void> {
    const ids = new Map(
      [...this.copies.values()].map(({ plan, position }) => [plan.target.topic, position.targetTopicId]),
    );
    const { topics } = await this.#options.target.metadata([...ids.keys()]);
    for (const { name, topicId, errorCode } of topics.values()) {
      const isOther = topicId !== ZERO_UUID && ids.get(name) !== ZERO_UUID && topicId !== ids.get(name);
      if (isOther || errorCode === Errors.UNKNOWN_TOPIC_OR_PARTITION)
        throw new SessionLost(`topic '${name}' was deleted on the target, so it is copied again`);
    }
  }
}

/** At the start, a topic that cannot be copied as requested rejects the whole command. */
export function throwRejections(surveys: readonly TopicSurvey[]): void {
  const messages = surveys.flatMap((survey) => (survey.kind === 'rejected' ? survey.message : []));
  const others = messages.length > 1 ? ` (${messages.length - 1} more topics cannot be copied either)` : '';
  if (messages.length > 0) throw new CopyError('rejected', messages[0] + others);
}

function addTo(totals: CopyState['totals'], topic: string, amount: { records: number; bytes: number }): void {
  const { records = 0, bytes = 0 } = totals.get(topic) ?? {};
  totals.set(topic, { records: records + amount.records, bytes: bytes + amount.bytes });
}
