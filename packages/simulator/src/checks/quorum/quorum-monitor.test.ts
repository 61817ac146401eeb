import { type LeaderEpoch, NO_EPOCH, type NodeId, type Offset, type Uuid } from '@moldau/core';
import { type QuorumStatus, type VoterKey, VoterSet } from '@moldau/raft';
import { encodeControlBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import type { InspectedLog } from '../observed-log.ts';
import { QuorumMonitor } from './quorum-monitor.ts';

const EPOCH = 1 as LeaderEpoch;
const key = (id: number, disk = 'a'): VoterKey => ({ id: id as NodeId, directoryId: `${id}${disk}` as Uuid });

interface Start {
  readonly voters: readonly VoterKey[];
  readonly quorumId?: string;
  /** Selects the content of the log's only record. Without it the log is empty. */
  readonly record?: number;
  /** Whether a snapshot has replaced the record. */
  readonly isTrimmed?: boolean;
}

/** Starts a member, and returns the listener through which it reports to the monitor. */
function join(monitor: QuorumMonitor, own: VoterKey, { voters, quorumId, record, isTrimmed }: Start) {
  const fields = { type: 'kraft-version', baseOffset: 0 as Offset, leaderEpoch: EPOCH, timestamp: 0 as never } as const;
  const stored =
    record === undefined || isTrimmed ? Buffer.alloc(0) : encodeControlBatch({ ...fields, kRaftVersion: record });
  const [start, end] = [0 as Offset, (record === undefined ? 0 : 1) as Offset];
  const log: InspectedLog = {
    generation: 0,
    startOffset: isTrimmed ? end : start,
    gapsBelow: start,
    endOffset: end,
    writtenOffset: end,
    flushedOffset: end,
    endOffsetForEpoch: () => ({ epoch: end === 0 ? NO_EPOCH : EPOCH, endOffset: end }),
    read: () => undefined,
  };
  const set = new VoterSet(voters);
  const quorum = { status: () => ({ epoch: EPOCH, quorumId }) as QuorumStatus, voters: () => set };
  const listener = monitor.listener(monitor.join(own, log, stored, quorum));
  return {
    lead: () => listener.onLeader!(EPOCH, start),
    commit: () => listener.onCommitted!(end),
  };
}

test.each([
  { holder: key(1), isDurable: true },
  { holder: key(1, 'b'), isDurable: false },
  { holder: key(3), isDurable: false },
])('a commit counts only the keys in the voter set of the leader: $holder.directoryId', ({ holder, isDurable }) => {
  const monitor = new QuorumMonitor();
  const voters = [key(0), key(1), key(2)];
  const leader = join(monitor, key(0), { voters, record: 1 });
  join(monitor, holder, { voters, record: 1 });
  leader.lead();
  if (isDurable) leader.commit();
  else expect(leader.commit).toThrow('with 1 of 3 voters');
});

test.each([true, false])('a snapshot holds only a record that was committed before: %s', (wasCommitted) => {
  const monitor = new QuorumMonitor();
  const voters = [key(0), key(1), key(2)];
  const leader = join(monitor, key(0), { voters, record: 1 });
  const other = join(monitor, key(1), { voters, record: 1 });
  if (wasCommitted) other.commit();
  join(monitor, key(1), { voters, record: 1, isTrimmed: true });
  leader.lead();
  if (wasCommitted) leader.commit();
  else expect(leader.commit).toThrow('with 1 of 3 voters');
});

test('a leader that has removed itself does not count', () => {
  const monitor = new QuorumMonitor();
  const voters = [key(1), key(2), key(3)];
  const leader = join(monitor, key(0), { voters, record: 1 });
  join(monitor, key(1), { voters, record: 1 });
  leader.lead();
  expect(leader.commit).toThrow('with 1 of 3 voters');
});

test('histories with different quorum ids are not compared', () => {
  const monitor = new QuorumMonitor();
  for (const [id, quorumId] of ['found-a', 'found-b', 'recov-c'].entries()) {
    const leader = join(monitor, key(id), { voters: [key(id)], quorumId, record: id });
    leader.lead();
    leader.commit();
  }
  expect(() => join(monitor, key(3), { voters: [], quorumId: 'found-a', record: 3 })).toThrow('differs from another');
});

test('a migration continues the history that had no quorum id', () => {
  const monitor = new QuorumMonitor();
  join(monitor, key(0), { voters: [key(0)] }).lead();
  expect(join(monitor, key(1), { voters: [key(1)], quorumId: 'migra-a' }).lead).toThrow('which node 0 led');
});

test.each([
  { leaders: 'two lone voters', others: [[], []], idle: [] },
  { leaders: 'only a founder', others: [[]], idle: ['R12', 'R2'] },
  { leaders: 'a lone voter and one of three', others: [[], [key(5), key(6)]], idle: ['R12', 'R2'] },
])('the checks of votes are excused only if leaders changed without needing any: $leaders', ({ others, idle }) => {
  const monitor = new QuorumMonitor();
  for (const [id, voters] of others.entries())
    join(monitor, key(id), { voters: [key(id), ...voters], quorumId: `found-${id}` }).lead();
  const due = monitor.checks.filter(({ needsVoteRequests }) => needsVoteRequests).map(({ name }) => name.split(' ')[0]);
  expect([...new Set(due)].sort()).toEqual(idle);
});
