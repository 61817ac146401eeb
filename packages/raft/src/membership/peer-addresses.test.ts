import { expect, test } from 'vitest';
import { commitChange, commitRecord, recordedQuorum } from '../testing/dynamic-quorum.ts';
import { type HarnessNode, QuorumHarness } from '../testing/quorum-harness.ts';

function move(node: HarnessNode): void {
  node.crash();
  node.address = `new-${node.id}`;
}

test('a voter at a new address is recorded there, and then helps to replace the leader', () => {
  const quorum = recordedQuorum({ voters: 3 });
  const [first, second, third] = quorum.nodes as [HarnessNode, HarnessNode, HarnessNode];
  move(third);
  third.start();
  quorum.run(500);
  const status = first.replica!.status().voters[2];
  expect(status).toMatchObject({ address: 'new-2', recordedAddress: 'host-2', isReachable: true });
  commitChange(quorum, { type: 'update', key: third.key });
  quorum.run(100);
  expect(second.replica!.voters().get(third.id)?.address).toBe('new-2');
  first.crash();
  commitRecord(quorum);
});

test('a voter with the longest log finds its former leader at a new address, and gets its vote', () => {
  const quorum = recordedQuorum({ voters: 2, observers: 1 });
  const { leader } = quorum;
  const follower = quorum.nodes[1 - leader.id]!;
  quorum.until(() => {
    if (leader.log.flushedOffset === leader.log.endOffset) leader.append(1);
    return follower.log.endOffset > leader.log.flushedOffset;
  }, 5_000);
  move(leader);
  expect(leader.log.endOffset).toBeLessThan(follower.log.endOffset);
  follower.seeds = [quorum.nodes[2]!.address];
  leader.start();
  commitRecord(quorum);
});

test('when all addresses change at once, one seed is enough to elect a leader that all nodes find', () => {
  const quorum = recordedQuorum({ voters: 3, observers: 1 });
  for (const node of quorum.nodes) {
    move(node);
    node.seeds = ['new-1'];
  }
  quorum.start();
  commitRecord(quorum);
  for (const { key } of quorum.nodes.slice(0, 3)) commitChange(quorum, { type: 'update', key });
  quorum.until(() => quorum.nodes.every(({ highWatermark }) => highWatermark === quorum.committedOffset), 5_000);
  expect(quorum.nodes[3]!.replica!.voters().voters.map(({ address }) => address)).toEqual(['new-0', 'new-1', 'new-2']);
});

test.each([
  ['voter', 2],
  ['observer', 3],
])('a former %s that knows no running voter finds the leader through a seed that only observes', (_, id) => {
  const quorum = recordedQuorum({ voters: 3, observers: 3 });
  const [absent, successor, seed] = [quorum.nodes[id]!, quorum.nodes[4]!, quorum.nodes[5]!];
  absent.crash();
  commitChange(quorum, { type: 'add', key: successor.key });
  for (const { key } of quorum.nodes.slice(0, 3).reverse()) commitChange(quorum, { type: 'remove', key });
  commitRecord(quorum);
  for (const node of quorum.nodes.slice(0, 3)) node.crash();
  absent.seeds = [seed.address];
  absent.start();
  quorum.until(() => absent.highWatermark === quorum.committedOffset, 5_000);
  expect(absent.replica!.status()).toMatchObject({ leader: successor.id, leaderAddress: successor.address });
});

test('a node that was down since the quorum was static finds a leader that has moved', () => {
  const quorum = new QuorumHarness({ voters: 1, observers: 1, calm: true, dynamic: true });
  const [voter, absent] = quorum.nodes as [HarnessNode, HarnessNode];
  quorum.start();
  quorum.until(() => absent.highWatermark === 1, 1_000);
  absent.crash();
  commitChange(quorum, { type: 'record' });
  move(voter);
  absent.seeds = [voter.address];
  quorum.start();
  commitRecord(quorum);
  quorum.until(() => absent.highWatermark === quorum.committedOffset, 5_000);
});

// Seed 2014033 of the profile `disaster`.
test.each(['runs', 'starts later'])('the only voter moves, and finds a registered observer that %s', (when) => {
  const quorum = recordedQuorum({ voters: 1, observers: 1 });
  const [voter, observer] = quorum.nodes as [HarnessNode, HarnessNode];
  voter.registered = quorum.nodes;
  if (when === 'starts later') observer.crash();
  move(voter);
  voter.start();
  commitRecord(quorum);
  quorum.run(5_000);
  if (when === 'starts later') observer.start();
  quorum.until(() => observer.highWatermark === quorum.committedOffset, 5_000);
  expect(observer.replica!.status()).toMatchObject({ leader: voter.id, leaderAddress: 'new-0' });
});
