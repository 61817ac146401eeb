import { Errors, type LeaderEpoch, NO_LEADER, type NodeId, type Offset, type Uuid, ZERO_UUID } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import type { RaftRequest, RaftResponse } from './messages.ts';
import { ABSENCE_MS, type HarnessNode, QuorumHarness } from './testing/quorum-harness.ts';

/** A quorum with a leader that has committed something, as every voter knows for good, on a network without surprises. */
function running(options: { voters: number; observers?: number }): QuorumHarness & { leader: HarnessNode } {
  const quorum = new QuorumHarness({ ...options, calm: true });
  quorum.start();
  const knows = ({ highWatermark, isVoter, hasCaughtUp }: HarnessNode) =>
    highWatermark === 1 && (hasCaughtUp || !isVoter);
  quorum.until(() => quorum.nodes.every(knows), 1_000);
  return quorum as QuorumHarness & { leader: HarnessNode };
}

/** A voter that is down, while the log of the leader no longer begins where its own ends. */
function missingEverything(quorum: QuorumHarness & { leader: HarnessNode }): HarnessNode {
  const late = quorum.nodes.find((node) => node !== quorum.leader)!;
  late.crash();
  for (let snapshot = 0; snapshot < 2; snapshot++) {
    const offset = quorum.leader.append(snapshot)!;
    quorum.until(() => quorum.leader.highWatermark > offset, 1_000);
    quorum.leader.takeSnapshot();
    quorum.run(100);
  }
  return late;
}

function epochOf(node: HarnessNode): LeaderEpoch {
  return node.replica!.status().epoch;
}

describe('election', () => {
  test('a single voter leads at once, as soon as its vote is on disk', () => {
    const quorum = new QuorumHarness({ voters: 1, calm: true });
    quorum.start();
    quorum.until(() => quorum.leader !== undefined, 10);
    expect(quorum.leader?.vote).toMatchObject({ epoch: 1, votedFor: 0, leader: NO_LEADER });
  });

  test('a leader stays in office when its followers have a much longer fetch timeout', () => {
    const quorum = new QuorumHarness({ voters: 3, calm: true });
    const [first, ...others] = quorum.nodes as [HarnessNode, HarnessNode, HarnessNode];
    for (const node of others) node.fetchTimeoutMs = 10_000;
    quorum.start();
    quorum.until(() => first.leads !== undefined, 1_000);
    const epoch = first.leads;
    quorum.run(20_000);
    expect(first.leads).toBe(epoch);
  });

  test('voters that start together stand one after the other: one election, within 100 ms', () => {
    const quorum = new QuorumHarness({ voters: 5, calm: true });
    quorum.start();
    quorum.until(() => quorum.leader !== undefined, 100);
    expect(epochOf(quorum.leader!)).toBe(1);
  });

  test('when all voters are there, the first of them stands at once', () => {
    const quorum = new QuorumHarness({ voters: 3, calm: true });
    const [first, ...others] = quorum.nodes as [HarnessNode, HarnessNode, HarnessNode];
    first.start();
    quorum.run(20);
    for (const node of others) node.start();
    quorum.until(() => first.leads !== undefined, 25);
  });

  test('a new cluster does not wait for a voter that is late', () => {
    const quorum = new QuorumHarness({ voters: 3, calm: true });
    for (const node of quorum.nodes.slice(1)) node.start();
    quorum.until(() => quorum.committedOffset > 0, 200);
    quorum.nodes[0]!.start();
    quorum.until(() => quorum.nodes[0]!.hasCaughtUp, 50);
  });

  test('the first leader dies before anybody knows that something is committed: all voters together go on', () => {
    const quorum = new QuorumHarness({ voters: 3, calm: true });
    quorum.start();
    quorum.until(() => quorum.nodes.every(({ log }) => log.endOffset === 1), 100);
    for (const node of quorum.nodes) node.crash();
    expect(quorum.nodes.some(({ hasCaughtUp }) => hasCaughtUp)).toBe(false);
    quorum.start();
    quorum.until(() => quorum.nodes.every(({ hasCaughtUp }) => hasCaughtUp), 2_000);
  });

  test('a voter whose disk was emptied helps nobody to lead who lacks what it forgot (R13)', () => {
    const quorum = running({ voters: 3 });
    const { leader } = quorum;
    const [behind, forgetful] = quorum.nodes.filter((node) => node !== leader) as [HarnessNode, HarnessNode];
    behind.crash();
    const offset = leader.append(1)!;
    quorum.until(() => quorum.committedOffset > offset, 1_000);
    forgetful.loseDisk();
    leader.crash();
    behind.start();
    quorum.run(ABSENCE_MS);
    forgetful.start();
    quorum.run(10_000);
    expect(quorum.leader).toBeUndefined();
    leader.start();
    quorum.until(() => forgetful.hasCaughtUp && forgetful.log.endOffset > offset, 3_000);
  });

  test('a dead leader is replaced in one election, long before the fetch timeout', () => {
    const quorum = running({ voters: 3 });
    quorum.leader.crash();
    quorum.until(() => quorum.leader !== undefined, 50);
    expect(epochOf(quorum.leader)).toBe(2);
  });

  test('a leader that closes is replaced at once', () => {
    const quorum = running({ voters: 3 });
    const former = quorum.leader;
    former.replica!.close();
    former.leads = undefined;
    quorum.until(() => quorum.leader !== undefined, 50);
    expect(quorum.leader).not.toBe(former);
  });

  test('a leader behind a cut resigns within the fetch timeout, and the others go on (R11)', () => {
    const quorum = running({ voters: 3 });
    const former = quorum.leader;
    quorum.isolate(former);
    quorum.until(() => former.leads === undefined, 1_001);
    expect(former.append(1)).toBeUndefined();
    quorum.until(() => quorum.leader !== undefined, 1_000);
    expect(quorum.leader).not.toBe(former);
  });

  test('a voter that was cut off returns without a new epoch (R12)', () => {
    const quorum = running({ voters: 3 });
    const lost = quorum.nodes.find((node) => node !== quorum.leader)!;
    quorum.isolate(lost);
    quorum.run(10_000);
    quorum.heal();
    const offset = quorum.leader.append(1)!;
    quorum.until(() => lost.highWatermark > offset, 3_000);
    expect(epochOf(lost)).toBe(1);
  });

  test('a leader that restarts never leads its old epoch again (R1)', () => {
    const quorum = running({ voters: 1 });
    quorum.leader.crash();
    quorum.nodes[0]!.start();
    quorum.until(() => quorum.leader !== undefined, 100);
    expect(epochOf(quorum.leader)).toBe(2);
  });

  test('after a pause a node first reads what came meanwhile, then counts the silence', () => {
    const quorum = running({ voters: 3 });
    quorum.run(20); // until every follower waits for news
    for (const node of quorum.nodes) node.pause(1_500); // longer than a leader may be silent, shorter than a call may take
    quorum.run(10_000);
    expect(epochOf(quorum.nodes[0]!)).toBe(1);
  });
});

describe('replication', () => {
  test('what is appended reaches every voter and observer within a few round trips', () => {
    const quorum = running({ voters: 3, observers: 2 });
    const offset = quorum.leader.append(1)!;
    quorum.until(() => quorum.nodes.every(({ highWatermark }) => highWatermark > offset), 25);
  });

  test('nothing is committed without a majority, and everything once it is back', () => {
    const quorum = running({ voters: 3 });
    const others = quorum.nodes.filter((node) => node !== quorum.leader);
    for (const node of others) node.crash();
    const offset = quorum.leader.append(1)!;
    quorum.run(900);
    expect(quorum.committedOffset).toBeLessThanOrEqual(offset);
    others[0]!.start();
    quorum.until(() => quorum.committedOffset > offset, 2_000);
  });

  test('a voter remembers what was committed, and follows no leader that lacks it (R10)', () => {
    const quorum = running({ voters: 3 });
    const offset = quorum.leader.append(1)!;
    quorum.until(() => quorum.nodes.every(({ log }) => log.committedOffset > offset), 1_000);
    for (const node of quorum.nodes) node.crash();
    const [voter, usurper] = quorum.nodes as [HarnessNode, HarnessNode];
    const older = { error: Errors.NONE, epoch: 9, leaderId: usurper.id, diverging: { epoch: 1, endOffset: offset } };
    const handle = ({ type }: RaftRequest, reply: (response: RaftResponse) => void) =>
      reply({ type, ...older } as RaftResponse);
    usurper.replica = { handle } as never;
    voter.start();
    const reason = `leader ${usurper.id} of epoch 9 lacks committed metadata: it goes on at offset ${offset}, below`;
    expect(() => quorum.run(1_000)).toThrow(reason);
  });

  test('a replica that missed everything copies a snapshot and goes on from there (Z2)', () => {
    const quorum = running({ voters: 3 });
    const late = missingEverything(quorum);
    expect(quorum.leader.log.startOffset).toBeGreaterThan(late.log.endOffset);
    late.start();
    quorum.until(() => late.highWatermark === quorum.committedOffset, 1_000);
    expect(late.log.startOffset).toBeGreaterThan(0);
  });

  test('a disk that takes longer to flush a snapshot than a leader may be silent needs one copy', () => {
    const quorum = running({ voters: 3 });
    const late = missingEverything(quorum);
    late.start();
    let copies = 0;
    const write = late.log.writeSnapshot.bind(late.log);
    late.log.writeSnapshot = (id) => {
      copies++;
      const writer = write(id);
      return { ...writer, finish: (done) => void quorum.time.after(1_300, () => writer.finish(done)) };
    };
    quorum.until(() => late.highWatermark === quorum.committedOffset, 5_000);
    expect(copies).toBe(1);
  });

  test.each(['the link', 'the disk'])(
    'a copy that %s breaks off begins anew, with the snapshot that there is by then',
    (what) => {
      const quorum = running({ voters: 3 });
      const late = missingEverything(quorum);
      late.start();
      const parts: Offset[] = [];
      const write = late.log.writeSnapshot.bind(late.log);
      late.log.writeSnapshot = (id) => {
        const writer = write(id);
        const append: typeof writer.append = (bytes, done) => {
          const isHeld = what === 'the disk' && parts.push(id.endOffset) === 1;
          writer.append(bytes, isHeld ? (error) => void quorum.time.after(3_000, () => done(error)) : done);
          if (what === 'the link' && parts.push(id.endOffset) === 1) quorum.isolate(late);
        };
        return { ...writer, append };
      };
      quorum.until(() => parts.length === 1, 1_000);
      for (let snapshot = 0; snapshot < 2; snapshot++) {
        const offset = quorum.leader.append(snapshot)!;
        quorum.until(() => quorum.leader.highWatermark > offset, 1_000);
        quorum.leader.takeSnapshot();
        quorum.run(1_000);
      }
      quorum.heal();
      quorum.until(() => late.highWatermark === quorum.committedOffset, 5_000);
      expect(new Set(parts).size).toBe(2);
    },
  );

  test('the leader knows how far each replica is and what it has applied', () => {
    const quorum = running({ voters: 3, observers: 1 });
    const { leader } = quorum;
    const heard: NodeId[] = [];
    const offset = leader.append(1)!;
    leader.replica!.subscribe({ onApplied: (node, applied) => void (applied > offset && heard.push(node)) });
    quorum.until(() => heard.length === 4, 1_000);
    expect(quorum.nodes.map(({ id }) => leader.replica!.appliedBy(id))).toEqual([2, 2, 2, 2]);
    const { voters, observers } = leader.replica!.status();
    expect(voters.map(({ logEndOffset }) => logEndOffset)).toEqual([2, 2, 2]);
    expect(observers.map(({ id, directoryId }) => [id, directoryId])).toEqual([[3, 'disk-3']]);
  });

  test('an observer that applies slowly says so', () => {
    const quorum = running({ voters: 1, observers: 1 });
    const [leader, observer] = quorum.nodes as [HarnessNode, HarnessNode];
    observer.replica!.applied(1 as Offset);
    const offset = leader.append(1)!;
    quorum.until(() => observer.highWatermark > offset, 1_000);
    quorum.run(1_000);
    expect(leader.replica!.appliedBy(observer.id)).toBe(1);
    observer.replica!.applied(2 as Offset);
    quorum.until(() => leader.replica!.appliedBy(observer.id) === 2, 500);
  });
});

test.each(['voter', 'observer'])('a %s far behind catches up over 3 Mbit/s', (kind) => {
  const quorum = running({ voters: 3, observers: 1 });
  const late = quorum.nodes.find((node) => node !== quorum.leader && node.isVoter === (kind === 'voter'))!;
  late.crash();
  for (let value = 0; value < 500; value++) quorum.leader.append(value);
  const replica = quorum.leader.replica!;
  const handle = replica.handle.bind(replica);
  replica.handle = (request, reply) =>
    handle(request, (response) => {
      const isFull = request.type === 'fetch' && response.type === 'fetch' && response.records.length > 0;
      quorum.time.after(isFull && request.replicaId === late.id ? request.maxBytes / 375 : 0, () => reply(response));
    });
  late.start();
  quorum.until(() => late.highWatermark === quorum.committedOffset, 60_000);
});

test.each([1, 50])('what another cluster says at the address of a voter changes nothing: epoch %i', (foreign) => {
  const quorum = running({ voters: 3 });
  const { leader } = quorum;
  const gone = quorum.nodes.find((node) => node !== leader)!;
  gone.crash();
  const [epoch, leaderId] = [foreign as LeaderEpoch, gone.id];
  const handle = ({ type }: RaftRequest, reply: (response: RaftResponse) => void) =>
    reply({ type, error: Errors.INCONSISTENT_CLUSTER_ID, epoch, leaderId } as RaftResponse);
  gone.replica = { handle } as never;
  quorum.run(3_000);
  expect([quorum.leader, epochOf(leader)]).toEqual([leader, 1]);
});

test('a replica that cannot take records asks on, and warns once', () => {
  const quorum = running({ voters: 1, observers: 1 });
  const observer = quorum.nodes[1]!;
  let refusals = 0;
  observer.log.appendFetched = () => {
    refusals++;
    return 'the disk failed' as never;
  };
  quorum.leader.append(1);
  quorum.until(() => refusals > 5, 5_000);
  expect(observer.warnings).toHaveLength(1);
});

test('a replica that joins another cluster by mistake warns once', () => {
  const quorum = running({ voters: 1, observers: 1 });
  const [voter, observer] = quorum.nodes as [HarnessNode, HarnessNode];
  let refusals = 0;
  voter.replica!.handle = ({ type }, reply) => {
    refusals++;
    reply({ type, error: Errors.INCONSISTENT_CLUSTER_ID, epoch: 1, leaderId: voter.id } as RaftResponse);
  };
  quorum.until(() => refusals > 5, 10_000);
  expect(observer.warnings).toEqual([expect.stringContaining('cluster.id')]);
});

describe('a request is refused', () => {
  const fetch = {
    type: 'fetch',
    clusterId: ZERO_UUID,
    epoch: 1 as LeaderEpoch,
    replicaId: 9 as NodeId,
    replicaDirectoryId: ZERO_UUID,
    fetchOffset: 0 as Offset,
    lastFetchedEpoch: -1 as LeaderEpoch,
    highWatermark: 0 as Offset,
    maxWaitMs: 0,
    maxBytes: 100,
  } as const;
  const vote = {
    type: 'vote',
    clusterId: ZERO_UUID,
    epoch: 2 as LeaderEpoch,
    candidateId: 1 as NodeId,
    candidateDirectoryId: ZERO_UUID,
    lastEpoch: 9 as LeaderEpoch,
    lastEpochEndOffset: 9 as Offset,
    preVote: false,
    voterId: 0 as NodeId,
  } as const;

  const table: readonly [why: string, RaftRequest, number][] = [
    ['of another cluster', { ...fetch, clusterId: 'another' as Uuid }, Errors.INCONSISTENT_CLUSTER_ID],
    ['of an old epoch', { ...fetch, epoch: 0 as LeaderEpoch }, Errors.FENCED_LEADER_EPOCH],
    ['of an epoch to come', { ...fetch, epoch: 7 as LeaderEpoch }, Errors.UNKNOWN_LEADER_EPOCH],
    ['that asks for the vote of another node', { ...vote, voterId: 2 as NodeId }, Errors.INVALID_VOTER_KEY],
    ['that asks for a vote without a seat', { ...vote, candidateId: 9 as NodeId }, Errors.INCONSISTENT_VOTER_SET],
  ];

  test('that comes from a second node with the id of the first (R1)', () => {
    const quorum = running({ voters: 3 });
    const voter = quorum.leader; // of the epoch before
    const granted = ['one', 'another', 'one'].map((disk) => {
      let response: RaftResponse | undefined;
      voter.replica!.handle({ ...vote, candidateDirectoryId: disk as Uuid }, (answer) => {
        response = answer;
      });
      quorum.run(10);
      return response?.type === 'vote' && response.granted;
    });
    expect(granted).toEqual([true, false, true]);
  });

  test.each(table)('%s', (_, request, error) => {
    const quorum = running({ voters: 3 });
    let response: RaftResponse | undefined;
    quorum.leader.replica!.handle(request, (answer) => {
      response = answer;
    });
    expect(response).toMatchObject({ type: request.type, error, epoch: 1, leaderId: 0 });
  });
});

test('replicas count what they write and copy, and the leader times its commits', () => {
  const quorum = running({ voters: 3 });
  const offset = quorum.leader.append(1)!;
  quorum.until(() => quorum.nodes.every(({ highWatermark }) => highWatermark > offset), 1_000);
  const { activity } = quorum.leader.replica!;
  expect([activity.appendedRecords, activity.fetchedRecords, activity.timedCommits]).toEqual([offset, 0, 1]);
  expect(activity.commitMs).toBeGreaterThan(0);
  const follower = quorum.nodes.find((node) => node !== quorum.leader)!.replica!.activity;
  expect([follower.appendedRecords, follower.fetchedRecords, follower.logEnd]).toEqual([0, offset + 1, offset + 1]);
});
