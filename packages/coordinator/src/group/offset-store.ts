import { getOrCreate, NO_PRODUCER, type Offset, type ProducerId } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';
import { type OffsetKey, OffsetMap } from './offset-map.ts';

export type CommittedOffset = NonNullable<GroupRecord<'OffsetCommit'>['value']>;

/** An offset written by a transaction that is still open. */
interface PendingOffset {
  readonly value: CommittedOffset;
  /** The log offset of its record. */
  readonly at: Offset;
  /** A later commit has taken effect, so this one never will. */
  superseded: boolean;
}

/** The committed and pending offsets in one partition of `__consumer_offsets`, built by replaying its records. */
export class OffsetStore {
  readonly #committed = new OffsetMap<CommittedOffset>();
  readonly #pending = new OffsetMap<Map<ProducerId, PendingOffset>>();
  readonly #writtenBy = new Map<ProducerId, OffsetKey[]>();

  committed(key: OffsetKey): CommittedOffset | undefined {
    return this.#committed.get(key);
  }

  /** Whether an open transaction has written an offset for this key. */
  isPending(key: OffsetKey): boolean {
    return this.#pending.get(key) !== undefined;
  }

  hasPending(group: string): boolean {
    return this.#pending.has(group);
  }

  has(group: string): boolean {
    return this.#committed.has(group) || this.#pending.has(group);
  }

  /** The groups that have a committed or pending offset. */
  *groups(): Generator<string> {
    yield* this.#committed.groups();
    for (const group of this.#pending.groups()) if (!this.#committed.has(group)) yield group;
  }

  /** The group's committed offsets, by topic and partition. */
  topicsOf(group: string): ReadonlyMap<string, ReadonlyMap<number, CommittedOffset>> {
    return this.#committed.topicsOf(group);
  }

  /** The keys of all committed and pending offsets of the group. */
  *keysOf(group: string): Generator<OffsetKey> {
    for (const [topic, partitions] of this.#committed.topicsOf(group))
      for (const partition of partitions.keys()) yield { group, topic, partition };
    for (const [topic, partitions] of this.#pending.topicsOf(group))
      for (const partition of partitions.keys())
        if (this.#committed.get({ group, topic, partition }) === undefined) yield { group, topic, partition };
  }

  /** Stores an offset. A transactional one stays pending until `end` commits it. */
  put(key: OffsetKey, value: CommittedOffset, at: Offset, producerId: ProducerId): void {
    if (producerId === NO_PRODUCER) {
      this.#commit(key, value, at);
      return;
    }
    const pending = this.#pending.get(key) ?? new Map<ProducerId, PendingOffset>();
    if (pending.size === 0) this.#pending.set(key, pending);
    pending.set(producerId, { value, at, superseded: false });
    getOrCreate(this.#writtenBy, producerId, () => []).push(key);
  }

  /** Applies a tombstone, which also removes pending offsets. */
  remove(key: OffsetKey): void {
    this.#committed.delete(key);
    if (!this.#pending.isEmpty) this.#pending.delete(key);
  }

  /** Ends a transaction. On commit, its offsets replace only those that precede them in the log. */
  end(producerId: ProducerId, committed: boolean): void {
    for (const key of this.#writtenBy.get(producerId) ?? []) {
      const pending = this.#pending.get(key);
      const ended = pending?.get(producerId);
      if (pending === undefined || ended === undefined) continue;
      pending.delete(producerId);
      if (pending.size === 0) this.#pending.delete(key);
      if (committed && !ended.superseded) this.#commit(key, ended.value, ended.at);
    }
    this.#writtenBy.delete(producerId);
  }

  #commit(key: OffsetKey, value: CommittedOffset, at: Offset): void {
    this.#committed.set(key, value);
    if (this.#pending.isEmpty) return;
    for (const other of this.#pending.get(key)?.values() ?? []) if (other.at < at) other.superseded = true;
  }
}
