import { type LeaderEpoch, NO_EPOCH, type Offset } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { fetchPosition, truncationPoint } from './fetch-position.ts';
import { VoterHistory } from './membership/voter-history.ts';
import type { SnapshotId } from './messages.ts';
import type { RaftLogView } from './raft-log.ts';

/** A log described by the epoch of each record. A snapshot before it is described by its last epoch. */
function log(epochs: readonly number[], snapshot?: { endOffset: number; epoch: number }): RaftLogView {
  const startOffset = (snapshot?.endOffset ?? 0) as Offset;
  const endOffset = (startOffset + epochs.length) as Offset;
  const before = snapshot?.epoch ?? NO_EPOCH;
  return {
    startOffset,
    endOffset,
    flushedOffset: endOffset,
    committedOffset: startOffset,
    lastEpoch: (epochs.at(-1) ?? before) as LeaderEpoch,
    voterHistory: new VoterHistory(),
    latestSnapshot: snapshot as SnapshotId | undefined,
    endOffsetForEpoch(epoch) {
      const held = [before, ...epochs].filter((each) => each <= epoch);
      return held.length === 0
        ? { epoch: NO_EPOCH, endOffset: startOffset }
        : { epoch: held.at(-1) as LeaderEpoch, endOffset: (startOffset + held.length - 1) as Offset };
    },
  };
}

const at = (offset: number, epoch: number) => [offset as Offset, epoch as LeaderEpoch] as const;

describe('a replica that fetches', () => {
  test("continues if its last record matches the leader's log", () => {
    const leader = log([1, 1, 2, 4]);
    expect(fetchPosition(leader, ...at(0, NO_EPOCH)).kind).toBe('matches');
    expect(fetchPosition(leader, ...at(1, 1)).kind).toBe('matches');
    expect(fetchPosition(leader, ...at(4, 4)).kind).toBe('matches');
  });

  test('is sent back to the last epoch both may share', () => {
    const leader = log([1, 1, 2, 4]);
    expect(fetchPosition(leader, ...at(3, 1))).toEqual({ kind: 'diverges', at: { epoch: 1, endOffset: 2 } });
    expect(fetchPosition(leader, ...at(6, 3))).toEqual({ kind: 'diverges', at: { epoch: 2, endOffset: 3 } });
    expect(fetchPosition(leader, ...at(9, 4))).toEqual({ kind: 'diverges', at: { epoch: 4, endOffset: 4 } });
  });

  test("fetches a snapshot if its offset is below the leader's log start offset", () => {
    const snapshot = { endOffset: 10, epoch: 3 };
    const leader = log([3, 5], snapshot);
    expect(fetchPosition(leader, ...at(0, NO_EPOCH))).toEqual({ kind: 'behind', snapshot });
    expect(fetchPosition(leader, ...at(9, 3))).toEqual({ kind: 'behind', snapshot });
    expect(fetchPosition(leader, ...at(12, 2))).toEqual({ kind: 'behind', snapshot });
    expect(fetchPosition(leader, ...at(10, 3)).kind).toBe('matches');
  });

  test('truncates to the end of the shared epoch in whichever log it ends first', () => {
    const own = log([1, 1, 1, 3]);
    const cut = (epoch: number, endOffset: number) =>
      truncationPoint(own, { epoch: epoch as LeaderEpoch, endOffset: endOffset as Offset });
    expect(cut(1, 2)).toBe(2);
    expect(cut(1, 9)).toBe(3);
    expect(cut(2, 9)).toBe(3);
    expect(cut(0, 0)).toBe(0);
  });
});
