import { Errors } from '@moldau/core';
import type { Group, GroupProtocol } from './group.ts';
import type { OffsetStore } from './offset-store.ts';

const NO_MEMBERS = { size: 0 };

/** Looks up groups of every protocol, including those that only have offsets. */
export class Groups {
  readonly #protocols: readonly Pick<GroupProtocol<never>, 'get' | 'groups'>[];
  readonly #offsets: OffsetStore;

  /** If two protocols know a group, the first one wins. */
  constructor(protocols: readonly Pick<GroupProtocol<never>, 'get' | 'groups'>[], offsets: OffsetStore) {
    this.#protocols = protocols;
    this.#offsets = offsets;
  }

  get(id: string): Group | undefined {
    for (const protocol of this.#protocols) {
      const group = protocol.get(id);
      if (group !== undefined) return group;
    }
    return this.#offsets.has(id) ? new SimpleGroup(id) : undefined;
  }

  *[Symbol.iterator](): Generator<Group> {
    for (const protocol of this.#protocols)
      for (const group of protocol.groups()) if (this.get(group.id) === group) yield group;
    for (const id of this.#offsets.groups()) {
      const group = this.get(id);
      if (group instanceof SimpleGroup) yield group;
    }
  }
}

/** A group that only stores offsets, because its consumers assign their partitions manually. */
class SimpleGroup implements Group {
  readonly id: string;
  readonly type = 'classic';
  readonly state = 'Empty';
  readonly protocolType = '';
  readonly members = NO_MEMBERS;
  readonly hasMembers = false;
  readonly emptySince = undefined;
  readonly keepsOffsets = false;

  constructor(id: string) {
    this.id = id;
  }

  subscribesTo(): boolean {
    return false;
  }

  checkCommit({ epoch }: { readonly epoch: number }): 0 | 25 {
    return epoch < 0 ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
  }

  tombstones(): [] {
    return [];
  }
}
