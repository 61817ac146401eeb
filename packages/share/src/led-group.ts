import type { ShareOperation, ShareResult } from '@moldau/coordinator';
import { type Clock, type DeadlineScheduler, Errors, type Logger, type PartStatus, type Random } from '@moldau/core';
import { ResourceType, type ShareGroupSettings, shareGroupSettings, sharesDisabledReason } from '@moldau/metadata';
import type { Partition } from '@moldau/replication';
import type { DeadLetterSink } from './dead-letters/dead-letter-writer.ts';
import { SharePartition, type SharePartitionOwner } from './partition/share-partition.ts';
import type { MemberSession, SessionOwner } from './session/member-session.ts';
import { shareError } from './share-error.ts';
import type { ShareHost } from './share-host.ts';
import type { ShareError, ShareEvent, ShareObserver, TopicIdPartition } from './share-interface.ts';
import { StateWriter } from './state/state-writer.ts';

const UNKNOWN_CONFIGS =
  'this broker knows no configs of the group and reaches no controller, and the defaults could skip or discard records';

/** What the groups on one broker have in common. */
export interface LedGroupOwner {
  readonly host: Pick<
    ShareHost,
    'image' | 'configuration' | 'scheduler' | 'clock' | 'random' | 'logger' | 'stoppedParts' | 'whenMetadataIsCurrent'
  > & {
    readonly replicas: Pick<ShareHost['replicas'], 'partition' | 'confirmEnd'>;
  };
  readonly deadLetters: DeadLetterSink;
  observer(): ShareObserver | undefined;
  nextNumber(floor?: number): number;
  call(groupId: string, operations: readonly ShareOperation[], done: (results?: readonly ShareResult[]) => void): void;
  sessionEnded(): void;
  /** The group may have neither sessions nor share-partitions any more. */
  shrank(group: LedGroup): void;
}

/** A share group on one broker: its sessions there, and the share-partitions that the broker leads for it. */
export class LedGroup implements SharePartitionOwner, SessionOwner {
  readonly groupId: string;
  readonly sessions = new Map<string, MemberSession>();
  readonly partitions = new Map<string, SharePartition>();
  readonly writer: StateWriter;
  readonly deadLetters: DeadLetterSink;
  readonly scheduler: DeadlineScheduler;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly commitTimeoutMs: number;
  settings: ShareGroupSettings;
  readonly #owner: LedGroupOwner;
  #metadata: 'unchecked' | 'awaited' | 'current' = 'unchecked';
  #cancelWait: (() => void) | undefined;

  constructor(groupId: string, owner: LedGroupOwner) {
    const { image, configuration, scheduler, clock, logger } = owner.host;
    this.groupId = groupId;
    this.#owner = owner;
    this.deadLetters = owner.deadLetters;
    this.scheduler = scheduler;
    this.clock = clock;
    this.random = owner.host.random;
    this.logger = logger;
    this.commitTimeoutMs = configuration['offsets.commit.timeout.ms'];
    this.settings = shareGroupSettings(image, configuration, groupId);
    this.writer = new StateWriter({
      scheduler,
      call: (operations, done) => owner.call(groupId, operations, done),
      written: (durationMs) => owner.observer()?.stateWritten(durationMs),
    });
  }

  get isEmpty(): boolean {
    return this.sessions.size + this.partitions.size === 0;
  }

  get hasCurrentSettings(): boolean {
    return this.#metadata === 'current';
  }

  nextNumber(floor?: number): number {
    return this.#owner.nextNumber(floor);
  }

  count(topicName: string, event: ShareEvent, records: number): void {
    this.#owner.observer()?.counted(this.groupId, topicName, event, records);
  }

  track(part: string, { topicName, partition }: Partition): PartStatus {
    return this.#owner.host.stoppedParts.track(part, `${topicName}-${partition} in share group '${this.groupId}'`);
  }

  confirmEnd(partition: Partition, done: (leads: boolean) => void): void {
    this.#owner.host.replicas.confirmEnd(partition, done);
  }

  /** Makes this the member's session. The member keeps the locks of its previous one. */
  addSession(session: MemberSession): void {
    const { memberId } = session.member;
    const previous = this.sessions.get(memberId);
    this.sessions.set(memberId, session);
    previous?.supersede();
  }

  sessionClosed(memberId: string, isLost: boolean, graceMs: number): void {
    this.sessions.delete(memberId);
    this.#owner.sessionEnded();
    for (const partition of this.partitions.values()) partition.releaseAll(memberId, isLost, graceMs);
    this.#owner.shrank(this);
  }

  /** Returns the share-partition, and begins to open it if needed. */
  resolve({ topicId, partition: index }: TopicIdPartition): SharePartition | ShareError {
    const found = this.partitions.get(`${topicId}${index}`) ?? this.#open({ topicId, partition: index });
    if ('errorCode' in found) this.#owner.shrank(this);
    else this.partitions.set(`${topicId}${index}`, found);
    return found;
  }

  partitionClosed({ partition: { topicId, partition } }: SharePartition): void {
    this.partitions.delete(`${topicId}${partition}`);
    this.#owner.shrank(this);
  }

  holdsIsolated(memberId: string): boolean {
    return this.partitions.values().some((partition) => partition.holdsIsolated(memberId));
  }

  /** Called when the broker drops the group. */
  close(): void {
    this.#cancelWait?.();
  }

  /** Reads the settings again, and stops if share groups are disabled. */
  reconfigure(): void {
    const { image, configuration } = this.#owner.host;
    const disabled = sharesDisabledReason(image);
    this.settings = shareGroupSettings(image, configuration, this.groupId);
    for (const partition of [...this.partitions.values()]) {
      if (disabled === undefined) partition.reconfigured();
      else partition.close(shareError(Errors.UNSUPPORTED_VERSION, disabled));
    }
  }

  /** The group may have been configured a moment ago. By the defaults, this broker would skip or discard records (Q8). */
  #awaitMetadata(): void {
    if (this.#metadata !== 'unchecked') return;
    this.#metadata = 'awaited';
    const { host } = this.#owner;
    const status = host.stoppedParts.track('share group', `id '${this.groupId}'`);
    const mayGiveUp = () => {
      const hasConfigs = host.image.configs.of(ResourceType.GROUP, this.groupId).size > 0;
      if (!hasConfigs) status.stopped(UNKNOWN_CONFIGS);
      return hasConfigs;
    };
    const done = () => {
      status.resumed();
      this.#metadata = 'current';
      this.reconfigure();
    };
    const wait = host.whenMetadataIsCurrent(done, mayGiveUp);
    this.#cancelWait = () => {
      wait.cancel();
      status.clear();
    };
  }

  #open({ topicId, partition: index }: TopicIdPartition): SharePartition | ShareError {
    const { image, replicas } = this.#owner.host;
    const disabled = sharesDisabledReason(image);
    if (disabled !== undefined) return shareError(Errors.UNSUPPORTED_VERSION, disabled);
    const partition = replicas.partition(topicId, index);
    if (partition?.role.kind === 'leader') {
      this.#awaitMetadata();
      return new SharePartition(partition, this);
    }
    if (image.partition(topicId, index) !== undefined) return shareError(Errors.NOT_LEADER_OR_FOLLOWER);
    return shareError(image.topics.has(topicId) ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.UNKNOWN_TOPIC_ID);
  }
}
