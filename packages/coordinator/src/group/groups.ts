import { Errors } from '@moldau/core';
import type { Group, GroupProtocol } from './group.ts';
import type { OffsetStore } from './offset-store.ts';

const NO_MEMBERS = { size: 0 };

/** Finds a group by its id, whatever kind it is. */
export class Groups {
  readonly #protocols: readonly Pick<GroupProtocol<never>, 'get' | 'groups'>[];
  readonly #offsets: OffsetStore;

  /** Where two protocols know a group, the first of them speaks for it. */
  constructor(protocols: readonly Pick<GroupProtocol<never>, 'get' | 'groups'>[], offsets: OffsetStore) {
    this.#protocols = protocols;
    this.#offsets = offsets;
  }

  get(id: string): Group | undefined {
    for (const protocol of this.#protocols) {
      const group = protocol.get(id);
      if (group !== undefined) return group;
    }
    return this.#offsets.has(id) ? new OffsetsAlone(id) : undefined;
  }

  *[Symbol.iterator](): Generator<Group> {
    for (const protocol of this.#protocols)
      for (const group of protocol.groups()) if (this.get(group.id) === group) yield group;
    for (const id of this.#offsets.groups()) {
      const group = this.get(id);
      if (group instanceof OffsetsAlone) yield group;
    }
  }
}

/** A group whose consumers share out the partitions among themselves: there are offsets, and nothing else is known. */
class OffsetsAlone implements Group {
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
