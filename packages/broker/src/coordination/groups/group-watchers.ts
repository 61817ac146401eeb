import { GroupShard, IdMap, type Moment, type ShardEntry } from '@moldau/coordinator';
import type { Clock, Instant, Timer, Timers } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';

/** When many members move on at once, their neighbours are told of it once. */
const DEBOUNCE_MS = 20;

/** Tells when members of a group may get other partitions, so that nobody has to ask again and again. */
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

  /** Returns the way to stop. */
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
    this.#timer ??= this.#timers.at((this.#clock.now() + DEBOUNCE_MS) as Instant, () => this.#notify());
  }

  /** Their coordinator may be another one now. */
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

/** Groups with a word for their watchers whenever there is a new target, or a member has given partitions up. */
export class WatchedGroupShard extends GroupShard {
  readonly #watchers: GroupWatchers;
  readonly #hasOffsets: () => void;
  #isLeader = false;

  /** `hasOffsets` is called at each commit, and once for all that was loaded. */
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
    if (type === 'ConsumerGroupTargetAssignmentMetadata' || type === 'ConsumerGroupCurrentMemberAssignment')
      this.#watchers.changed(key.groupId);
  }
}
