import { GroupShard, IdMap, type Moment, type ShardEntry } from '@moldau/coordinator';
import { type Clock, instantAfter, type Timer, type Timers } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';

/** Changes within this time are merged into one notification. */
const DEBOUNCE_MS = 20;

/** Notifies member streams when the assignments of their group may have changed, so that they need not poll. */
export class GroupWatchers {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #watchers = new IdMap<Set<() => void>>();
  readonly #changed = new IdMap<true>();
  #timer: Timer | undefined;

  constructor({ clock, timers }: { readonly clock: Clock; readonly timers: Timers }) {
    this.#clock = clock;
    this.#timers = timers;
  }

  /** Returns a function that removes the watcher. */
  watch(groupId: string, changed: () => void): () => void {
    const watchers = this.#watchers.get(groupId) ?? new Set();
    this.#watchers.set(groupId, watchers.add(changed));
    return () => {
      watchers.delete(changed);
      if (watchers.size === 0 && this.#watchers.get(groupId) === watchers) this.#watchers.delete(groupId);
    };
  }

  changed(groupId: string): void {
    if (!this.#watchers.has(groupId)) return;
    this.#changed.set(groupId, true);
    this.#timer ??= this.#timers.at(instantAfter(this.#clock.now(), DEBOUNCE_MS), () => this.#notify());
  }

  /** Notifies the watchers of all groups, whose coordinator may have moved. */
  allChanged(): void {
    for (const groupId of this.#watchers.keys()) this.changed(groupId);
  }

  close(): void {
    this.#timer?.cancel();
    this.#watchers.clear();
  }

  #notify(): void {
    this.#timer = undefined;
    const groups = [...this.#changed.keys()];
    this.#changed.clear();
    for (const groupId of groups) for (const changed of [...(this.#watchers.get(groupId) ?? [])]) changed();
  }
}

/**
 * The coordinator of one `__consumer_offsets` partition, extended to notify watchers when a group's target assignment
 * or a member's current assignment changes.
 */
export class WatchedGroupShard extends GroupShard {
  readonly #watchers: GroupWatchers;
  readonly #hasOffsets: () => void;
  #isLeader = false;

  /** `hasOffsets` is called for each offset commit, and once after loading if the shard contains offsets. */
  constructor(ports: ConstructorParameters<typeof GroupShard>[0], watchers: GroupWatchers, hasOffsets: () => void) {
    super(ports);
    this.#watchers = watchers;
    this.#hasOffsets = hasOffsets;
  }

  override lead(at: Moment): void {
    super.lead(at);
    this.#isLeader = true;
    if (this.survey.hasOffsets) this.#hasOffsets();
  }

  override replay(entry: ShardEntry<GroupRecord>): void {
    super.replay(entry);
    if (entry.type !== 'record') return;
    const { type, key } = entry.record;
    if (this.#isLeader && type === 'OffsetCommit') this.#hasOffsets();
    if (
      type === 'ShareGroupMetadata' ||
      type === 'ConsumerGroupTargetAssignmentMetadata' ||
      type === 'ConsumerGroupCurrentMemberAssignment'
    )
      this.#watchers.changed(key.groupId);
  }
}
