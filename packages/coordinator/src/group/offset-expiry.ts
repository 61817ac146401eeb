import { type Instant, instantAfter, redriveGroup, type Timestamp } from '@moldau/core';
import { type GroupRecord, groupRecords } from '@moldau/kafka-protocol';
import type { ImageDelta } from '@moldau/metadata';
import type { Moment } from '../runtime/coordinator-shard.ts';
import { belongsToTopic } from './effective-offset.ts';
import type { Group } from './group.ts';
import type { GroupDecision } from './group-calls.ts';
import type { GroupPorts } from './group-ports.ts';
import type { Groups } from './groups.ts';
import type { CommittedOffset, OffsetStore } from './offset-store.ts';
import { NOTHING } from './respond.ts';
import { StalledCopies } from './stalled-copies.ts';

const MINUTE = 60_000;
/** The maximum number of records in one decision. */
const TOMBSTONES_MAX = 1_000;
/** The maximum number of groups checked in one event-loop iteration, which takes a few milliseconds. */
const GROUPS_MAX = 1_000;

/** One scan over all groups. */
interface Search {
  readonly groups: Iterator<Group>;
  /** If set, the scan only removes the offsets of these deleted topics. */
  readonly deleted: ReadonlySet<string> | undefined;
  /** The current group. The scan stays on it until nothing is left to delete, so that a failed append is retried. */
  groupId: string | undefined;
}

/** Deletes the offsets of deleted topics at once, and other offsets and empty groups after the retention period. */
export class OffsetExpiry {
  readonly stalledCopies: StalledCopies;
  readonly #ports: GroupPorts;
  readonly #groups: Groups;
  readonly #offsets: OffsetStore;
  #deletedTopics = new Set<string>();
  #search: Search | undefined;
  #nextSearch: Instant | undefined;

  constructor(ports: GroupPorts, groups: Groups, offsets: OffsetStore) {
    this.stalledCopies = new StalledCopies(ports);
    this.#ports = ports;
    this.#groups = groups;
    this.#offsets = offsets;
  }

  lead({ now }: Moment): void {
    this.#nextSearch = instantAfter(now, this.#ports.configuration['offsets.retention.check.interval.ms']);
  }

  imageChanged({ topics }: ImageDelta): void {
    for (const { before } of topics.values()) if (before !== undefined) this.#deletedTopics.add(before.name);
  }

  nextDeadline(): Instant | undefined {
    return this.#search !== undefined || this.#deletedTopics.size > 0 ? (0 as Instant) : this.#nextSearch;
  }

  /** Starts a scan if one is due, or continues the current one. Returns the records for at most one group. */
  tick(at: Moment): GroupDecision {
    this.#search ??= this.#begin(at);
    for (let left = GROUPS_MAX; left > 0 && this.#search !== undefined; left--) {
      this.#search.groupId ??= this.#search.groups.next().value?.id;
      const { groupId, deleted } = this.#search;
      const group = groupId === undefined ? undefined : this.#groups.get(groupId);
      const records = group === undefined ? [] : this.#expiredRecords(group, deleted, at.retentionTime);
      if (records.length > 0) return { records, whenCommitted: [] };
      if (groupId === undefined) this.#search = undefined;
      else this.#search.groupId = undefined;
    }
    return NOTHING;
  }

  #begin(at: Moment): Search | undefined {
    const deleted = this.#deletedTopics;
    const isDue = this.#nextSearch !== undefined && this.#nextSearch <= at.now;
    if (!isDue && deleted.size === 0) return undefined;
    if (isDue) this.lead(at);
    this.stalledCopies.refresh(at.wall);
    this.#deletedTopics = new Set();
    return { groups: this.#groups[Symbol.iterator](), deleted: isDue ? undefined : deleted, groupId: undefined };
  }

  #expiredRecords(group: Group, deleted: ReadonlySet<string> | undefined, retentionTime: Timestamp): GroupRecord[] {
    if (group.type === 'share') return []; // It has no committed offsets, and its state never expires.
    const records: GroupRecord[] = [];
    for (const [topic, partitions] of this.#offsets.topicsOf(group.id)) {
      if (deleted?.has(topic) === false) continue;
      const known = this.#ports.image.topicNamed(topic);
      // A redrive's own commits never expire, and neither must those that a copy or a reset has made for it.
      const isKept = group.keepsOffsets || group.id === redriveGroup(topic);
      const isInUse = deleted !== undefined || isKept || group.subscribesTo(topic);
      for (const [partition, committed] of partitions) {
        const belongs = belongsToTopic(known, partition, committed);
        if (belongs && isInUse) continue;
        const isRenewed = belongs && this.stalledCopies.needsRenewal(known!, partition, committed, retentionTime);
        if (belongs && !isRenewed && !this.#isExpired(committed, group, retentionTime)) continue;
        const value = isRenewed ? { ...committed, commitTimestamp: retentionTime } : undefined;
        const key = { group: group.id, topic, partition };
        if (!this.#offsets.isPending(key)) records.push(groupRecords.make('OffsetCommit', key, value));
        if (records.length === TOMBSTONES_MAX) return records;
      }
    }
    const isOver = deleted === undefined && !group.hasMembers && !this.#offsets.has(group.id);
    return isOver ? group.tombstones() : records;
  }

  /** Retention counts from the commit or from when the group became empty, whichever is later. */
  #isExpired({ commitTimestamp, expireTimestamp }: CommittedOffset, group: Group, retentionTime: Timestamp): boolean {
    if (expireTimestamp !== -1) return retentionTime >= expireTimestamp;
    const usedAt = Math.max(commitTimestamp, group.emptySince ?? 0);
    return retentionTime - usedAt >= this.#ports.configuration['offsets.retention.minutes'] * MINUTE;
  }
}
