import type { Mutant } from './mutant.ts';

/** Bugs in how Raft changes its voter set and keeps histories apart. */
export const voterSetMutants: readonly Mutant[] = [
  {
    id: 7,
    name: 'a leader changes the voters before it has committed a record of its own epoch',
    model: 'raft-rival-changes',
    edits: [
      {
        file: 'raft/src/membership/voter-change.ts',
        from: 'if (highWatermark <= role.epochStart)',
        to: 'if (highWatermark < 0)',
      },
    ],
  },
  {
    id: 140,
    name: 'two voter changes are under way at once',
    model: 'raft-three-nodes',
    edits: [
      {
        file: 'raft/src/membership/voter-change.ts',
        from: 'if (!quorum.isVoterSetCommitted)',
        to: 'if (highWatermark < 0)',
      },
    ],
  },
  {
    id: 141,
    name: 'a voter set applies only once it is committed',
    model: 'raft-three-nodes',
    edits: [
      {
        file: 'raft/src/quorum-state.ts',
        from: 'return this.log.voterHistory.latest?.voters ?? this.settings.voters;',
        to: 'return this.log.voterHistory.at(Math.max(this.#highWatermark, this.log.committedOffset) as Offset) ?? this.settings.voters;',
      },
    ],
  },
  {
    id: 142,
    name: 'a voter set is kept after its record is truncated',
    model: 'raft-three-nodes',
    edits: [
      {
        file: 'raft/src/membership/voter-history.ts',
        from: 'this.#records.filter(({ offset }) => offset < endOffset)',
        to: 'this.#records.filter(() => endOffset >= 0)',
      },
    ],
  },
  {
    id: 144,
    name: 'a node that is not in its own voter set rejects a vote',
    model: 'raft-three-nodes',
    edits: [
      {
        file: 'raft/src/voting.ts',
        from: 'isKeyed ? request.voterDirectoryId === directoryId :',
        to: 'isKeyed ? request.voterDirectoryId === directoryId && quorum.isVoter :',
      },
    ],
  },
  {
    id: 145,
    name: 'a removed leader counts itself for a commit',
    model: 'raft-three-nodes',
    edits: [
      {
        file: 'raft/src/leader.ts',
        from: 'committedOffset(flushedByVoters(quorum, role), role.epochStart)',
        to: 'committedOffset([...flushedByVoters(quorum, role), ...(quorum.isVoter ? [] : [quorum.log.flushedOffset])], role.epochStart)',
      },
    ],
  },
  {
    id: 146,
    name: 'a removed node never starts an election',
    model: 'raft-three-nodes',
    edits: [
      {
        file: 'raft/src/quorum-state.ts',
        from: 'return previous !== undefined && !this.isVoterSetCommitted',
        to: 'return previous === null && !this.isVoterSetCommitted',
      },
      // R27 would still let it start one when it blocks a candidate.
      {
        file: 'raft/src/voting.ts',
        from: '&& !quorum.mayLead',
        to: '&& !quorum.mayLead && !quorum.log.voterHistory.previous?.get(request.voterId)',
      },
    ],
  },
  {
    id: 147,
    name: 'the progress of a voter is looked up by node id',
    model: 'raft-three-nodes',
    edits: [
      {
        file: 'raft/src/replica-progress.ts',
        from: 'return directoryId === undefined ? progressOfNode',
        to: 'return directoryId !== null ? progressOfNode',
      },
    ],
  },
  {
    id: 151,
    name: 'a removed candidate counts its own vote',
    model: 'raft-rival-changes',
    edits: [
      { file: 'raft/src/election.ts', from: 'const countsItself = quorum.isVoter && (', to: 'const countsItself = (' },
    ],
  },
];
