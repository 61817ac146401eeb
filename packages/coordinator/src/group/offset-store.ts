import { NO_PRODUCER, type Offset, type ProducerId } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';
import { type OffsetKey, OffsetMap } from './offset-map.ts';

export type CommittedOffset = NonNullable<GroupRecord<'OffsetCommit'>['value']>;

/** Written within a transaction that is still open. */
interface PendingOffset {
  readonly value: CommittedOffset;
  /** Where it stands in the log. */
  readonly at: Offset;
  /** A later one counts already, so this one never will. */
  overtaken: boolean;
}

/** The offsets of all groups of a shard, as their records say. */
export class OffsetStore {
  readonly #committed = new OffsetMap<CommittedOffset>();
  readonly #pending = new OffsetMap<Map<ProducerId, PendingOffset>>();
  readonly #writtenBy = new Map<ProducerId, OffsetKey[]>();

  committed(key: OffsetKey): CommittedOffset | undefined {
    return this.#committed.get(key);
  }

  /** A transaction that is still open has an offset for it. */
  isPending(key: OffsetKey): boolean {
    return this.#pending.get(key) !== undefined;
  }

  hasPending(group: string): boolean {
    return this.#pending.has(group);
  }

  has(group: string): boolean {
    return this.#committed.has(group) || this.#pending.has(group);
  }

  /** Those with an offset, be it pending. */
  *groups(): Generator<string> {
    yield* this.#committed.groups();
    for (const group of this.#pending.groups()) if (!this.#committed.has(group)) yield group;
  }

  /** Topics of the group, and what is committed of their partitions. */
  topicsOf(group: string): ReadonlyMap<string, ReadonlyMap<number, CommittedOffset>> {
    return this.#committed.topicsOf(group);
  }

  /** What has to go when the group does: committed or pending. */
  *keysOf(group: string): Generator<OffsetKey> {
    for (const [topic, partitions] of this.#committed.topicsOf(group))
      for (const partition of partitions.keys()) yield { group, topic, partition };
    for (const [topic, partitions] of this.#pending.topicsOf(group))
      for (const partition of partitions.keys())
        if (this.#committed.get({ group, topic, partition }) === undefined) yield { group, topic, partition };
  }

  /** With a producer it counts only after an `end` that commits. */
  put(key: OffsetKey, value: CommittedOffset, at: Offset, producerId: ProducerId): void {
    if (producerId === NO_PRODUCER) {
      this.#commit(key, value, at);
      return;
    }
    const pending = this.#pending.get(key) ?? new Map<ProducerId, PendingOffset>();
    if (pending.size === 0) this.#pending.set(key, pending);
    pending.set(producerId, { value, at, overtaken: false });
    const written = this.#writtenBy.get(producerId);
    if (written === undefined) this.#writtenBy.set(producerId, [key]);
    else written.push(key);
  }

  /** A tombstone takes pending offsets along. */
  remove(key: OffsetKey): void {
    this.#committed.delete(key);
    if (!this.#pending.isEmpty) this.#pending.delete(key);
  }

  /** A transaction is over. What it committed replaces only what was written before it. */
  end(producerId: ProducerId, committed: boolean): void {
    for (const key of this.#writtenBy.get(producerId) ?? []) {
      const pending = this.#pending.get(key);
      const ended = pending?.get(producerId);
      if (pending === undefined || ended === undefined) continue;
      pending.delete(producerId);
      if (pending.size === 0) this.#pending.delete(key);
      if (committed && !ended.overtaken) this.#commit(key, ended.value, ended.at);
    }
    this.#writtenBy.delete(producerId);
  }

  #commit(key: OffsetKey, value: CommittedOffset, at: Offset): void {
    this.#committed.set(key, value);
    if (this.#pending.isEmpty) return;
    for (const other of this.#pending.get(key)?.values() ?? []) if (other.at < at) other.overtaken = true;
  }
}
