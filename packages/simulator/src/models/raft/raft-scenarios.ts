import { type LeaderEpoch, NO_LEADER, type NodeId, type Offset, type Uuid } from '@moldau/core';
import type { VoterChange, VoterKey } from '@moldau/raft';
import { addressOf, type RaftDisk, type RaftIdentity } from './raft-view.ts';
import type { RaftRecord } from './tiny-raft-log.ts';

/** What a search of the metadata quorum starts from, and its bounds. */
export interface RaftScenario {
  readonly starts: readonly RaftStart[];
  /** A node in this epoch does not time out. */
  readonly epochs: number;
  readonly appended: number;
  /** The number of voter changes. With any, the faults include network partitions and one lost disk. */
  readonly changes: number;
  /** Leaves out all other faults, so that the search reaches more of these. */
  readonly hasOnlyOperationFaults?: boolean;
}

export interface RaftStart {
  readonly disks: readonly RaftDisk[];
  /** If set, the search begins when this node leads and all others follow it. */
  readonly leader?: NodeId;
  /** The network partition at the start, as in RaftState. */
  readonly cutOff?: number;
  /** The changes that need no fault, in order. Any other change counts as one. */
  readonly plan: readonly VoterChange[];
}

const ids = (count: number) => Array.from({ length: count }, (_, id) => id as NodeId);
const key = (id: number, disk = 'disk'): VoterKey => ({ id: id as NodeId, directoryId: `${disk} ${id}` as Uuid });

function emptyDisk(identity: RaftIdentity): RaftDisk {
  return { identity, records: [], committedOffset: 0 as Offset, vote: undefined };
}

/** The disk with which a node returns after it has lost its first one. It joins like a new node. */
export function replacedDisk({ id, seeds = [] }: RaftIdentity): RaftDisk {
  return emptyDisk({ ...key(id, 'new disk'), staticVoters: [], seeds });
}

/** Three static voters elect their first leader. */
export const staticQuorum: RaftScenario = {
  starts: [{ disks: ids(3).map((id) => emptyDisk({ ...key(id), staticVoters: ids(3) })), plan: [] }],
  epochs: 3,
  appended: 2,
  changes: 0,
};

/** A running quorum whose first nodes are the voters. Node 0 leads epoch 2. */
function running(
  size: { nodes: number; voters: number; isStatic?: boolean; wiped?: number },
  plan: readonly VoterChange[],
): RaftStart {
  const epoch = 1 as LeaderEpoch;
  const voters = ids(size.voters).map((id) => ({ ...key(id), address: addressOf(id) }));
  const records: RaftRecord[] = [{ epoch, value: 0, ...(size.isStatic ? {} : { voters }) }];
  const vote = { epoch, votedFor: NO_LEADER, leader: NO_LEADER, hasCaughtUp: true };
  const disks = ids(size.nodes).map((id) => {
    const staticVoters = size.isStatic && id < size.voters ? ids(size.voters) : [];
    const identity = { ...key(id), staticVoters, seeds: ids(size.nodes).filter((other) => other !== id) };
    return id === size.wiped ? replacedDisk(identity) : { identity, records, committedOffset: 1 as Offset, vote };
  });
  return { disks, leader: 0 as NodeId, plan };
}

const add = (id: number, disk?: string): VoterChange => ({ type: 'add', key: key(id, disk) });
const remove = (id: number): VoterChange => ({ type: 'remove', key: key(id) });

const twoChanges = { epochs: 4, appended: 0, changes: 2 };

/** Four nodes: the leader is replaced by an observer, or four voters become two. */
export const fourNodes: RaftScenario = {
  ...twoChanges,
  starts: [
    running({ nodes: 4, voters: 4 }, [remove(3), remove(0)]),
    running({ nodes: 4, voters: 3 }, [add(3), remove(0)]),
  ],
};

/** The short form of `fourNodes`, with one election and fewer kinds of faults. */
export const fourNodesShort: RaftScenario = { ...fourNodes, epochs: 3, hasOnlyOperationFaults: true };

/** Two leaders of four voters each want a change, as in the bug that was published for Raft in 2015 (R17). */
export const rivalChanges: RaftScenario = {
  ...twoChanges,
  hasOnlyOperationFaults: true,
  starts: [{ ...running({ nodes: 4, voters: 4 }, [remove(3), remove(0)]), cutOff: 0b0001 }],
};

/** Three nodes: one voter becomes three, three become one, a wiped voter is replaced, and a static quorum migrates. */
export const threeNodes: RaftScenario = {
  ...twoChanges,
  starts: [
    running({ nodes: 3, voters: 1 }, [add(1), add(2)]),
    running({ nodes: 3, voters: 3 }, [remove(1), remove(2)]),
    running({ nodes: 3, voters: 3, wiped: 2 }, [remove(2), add(2, 'new disk')]),
    running({ nodes: 3, voters: 3, isStatic: true }, [{ type: 'record' }, remove(0)]),
  ],
};
