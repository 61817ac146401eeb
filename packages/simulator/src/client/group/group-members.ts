import type { Ports } from '@moldau/core';
import { GroupHistory } from '../../history/group-history.ts';
import { GroupMember } from './group-member.ts';

export interface GroupOptions {
  readonly group: string;
  readonly protocol: 'classic' | 'consumer';
  readonly members: number;
  readonly brokers: readonly string[];
  readonly topic: { readonly name: string; readonly partitions: number };
}

/** One consumer group. After `settle` it must become stable, with an owner for each partition (G6). */
export class GroupMembers {
  readonly history: GroupHistory;
  readonly #options: GroupOptions;
  readonly #members: readonly GroupMember[];

  constructor(ports: Ports, options: GroupOptions) {
    const history = new GroupHistory(options.group);
    this.history = history;
    this.#options = options;
    this.#members = Array.from({ length: options.members }, (_, i) => {
      return new GroupMember(ports, { ...options, name: `member-${i + 1}`, history });
    });
  }

  settle(): void {
    for (const member of this.#members) member.settle();
  }

  /** After `settle`: describes why the group is not stable, or returns undefined. */
  get waitsFor(): string | undefined {
    const { group, topic } = this.#options;
    const generations = new Set(this.#members.map(({ generation }) => generation));
    const owned = new Set(this.#members.flatMap(({ partitions }) => partitions));
    const isStable = generations.size === 1 && !generations.has(-1) && owned.size === topic.partitions;
    return isStable ? undefined : `group ${group} is in generations ${[...generations]}, with owners for ${owned.size}`;
  }
}
