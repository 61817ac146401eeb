import { Errors, type LeaderEpoch, NO_LEADER, type NodeId, type Offset, type Uuid, ZERO_UUID } from '@moldau/core';
import { describe, expect, test, vi } from 'vitest';
import type { RaftRequest, RaftResponse } from './messages.ts';
import { ABSENCE_MS, type HarnessNode, QuorumHarness } from './testing/quorum-harness.ts';

/** A quorum on a reliable network, whose leader has committed a record and whose voters have all caught up. */
function running(options: { voters: number; observers?: number }): QuorumHarness & { leader: HarnessNode } {
  const quorum = new QuorumHarness({ ...options, calm: true });
  quorum.start();
  const knows = ({ highWatermark, isVoter, hasCaughtUp }: HarnessNode) =>
    highWatermark === 1 && (hasCaughtUp || !isVoter);
  quorum.until(() => quorum.nodes.every(knows), 1_000);
  return quorum as QuorumHarness & { leader: HarnessNode };
}

/** A stopped voter whose log ends below the leader's log start offset. */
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

  test('a leader keeps its leadership when its followers have a much longer fetch timeout', () => {
    const quorum = new QuorumHarness({ voters: 3, calm: true });
    const [first, ...others] = quorum.nodes as [HarnessNode, HarnessNode, HarnessNode];
    for (const node of others) node.fetchTimeoutMs = 10_000;
    quorum.start();
    quorum.until(() => first.leads !== undefined, 1_000);
    const epoch = first.leads;
    quorum.run(20_000);
    expect(first.leads).toBe(epoch);
  });

  test('voters that start together stagger their elections, so one election succeeds within 100 ms', () => {
    const quorum = new QuorumHarness({ voters: 5, calm: true });
    quorum.start();
    quorum.until(() => quorum.leader !== undefined, 100);
    expect(epochOf(quorum.leader!)).toBe(1);
  });

  test('the first voter starts an election as soon as all voters have appeared', () => {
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

  test('all voters together elect a leader if the first one dies before any of them has caught up', () => {
    const quorum = new QuorumHarness({ voters: 3, calm: true });
    quorum.start();
    quorum.until(() => quorum.nodes.every(({ log }) => log.endOffset === 1), 100);
    for (const node of quorum.nodes) node.crash();
    expect(quorum.nodes.some(({ hasCaughtUp }) => hasCaughtUp)).toBe(false);
    quorum.start();
    quorum.until(() => quorum.nodes.every(({ hasCaughtUp }) => hasCaughtUp), 2_000);
  });

  test('a voter with a wiped disk cannot help to elect a leader that lacks committed records (R13)', () => {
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

  test.each([4, 5, 7])(
    'two wiped voters of %i cannot elect a survivor that lacks committed records (R13)',
    (voters) => {
      const quorum = running({ voters });
      const { leader } = quorum;
      const others = quorum.nodes.filter((node) => node !== leader);
      const behind = others.slice(Math.floor(voters / 2));
      const wiped = others.slice(0, 2);
      for (const node of behind) node.crash();
      const offset = leader.append(1)!;
      quorum.until(() => quorum.committedOffset > offset, 1_000);
      for (const node of quorum.nodes) node.crash();
      for (const node of wiped) node.loseDisk();
      quorum.run(ABSENCE_MS);
      for (const node of [...behind, ...wiped]) node.start();
      quorum.run(10_000);
      expect(quorum.leader).toBeUndefined();
      for (const node of quorum.nodes) if (!node.isRunning) node.start();
      quorum.until(() => quorum.nodes.every((node) => node.hasCaughtUp && node.log.endOffset > offset), 5_000);
    },
  );

  test.each([4, 5])('%i voters elect a leader while one is wiped and another is down', (voters) => {
    const quorum = running({ voters });
    const { leader } = quorum;
    const wiped = quorum.nodes.find((node) => node !== leader)!;
    for (const node of quorum.nodes) node.crash();
    wiped.loseDisk();
    quorum.run(ABSENCE_MS);
    for (const node of quorum.nodes) if (node !== leader) node.start();
    quorum.until(() => wiped.hasCaughtUp, 5_000);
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

  test('a snapshot that completes after the replica has closed deletes nothing from the log', () => {
    const quorum = running({ voters: 1 });
    const { leader } = quorum;
    leader.takeSnapshot();
    quorum.until(() => leader.log.latestSnapshot !== undefined, 1_000);
    const offset = leader.append(1)!;
    quorum.until(() => leader.highWatermark > offset, 1_000);
    leader.takeSnapshot();
    leader.replica!.close();
    leader.leads = undefined;
    quorum.until(() => leader.log.latestSnapshot!.endOffset > offset, 1_000);
    expect(leader.log.startOffset).toBe(0);
  });

  test('a partitioned leader resigns within the fetch timeout, and the others elect a new one (R11)', () => {
    const quorum = running({ voters: 3 });
    const former = quorum.leader;
    quorum.isolate(former);
    quorum.until(() => former.leads === undefined, 1_001);
    expect(former.append(1)).toBeUndefined();
    quorum.until(() => quorum.leader !== undefined, 1_000);
    expect(quorum.leader).not.toBe(former);
  });

  test('a partitioned voter rejoins without bumping the epoch (R12)', () => {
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

  test('after a process pause, a node reads pending messages before it acts on a timeout', () => {
    const quorum = running({ voters: 3 });
    quorum.run(20); // Wait until every follower is in a long poll.
    // Longer than the fetch timeout, but shorter than the call timeout.
    for (const node of quorum.nodes) node.pause(1_500);
    quorum.run(10_000);
    expect(epochOf(quorum.nodes[0]!)).toBe(1);
  });
});

describe('replication', () => {
  test('an appended record reaches every voter and observer within a few round trips', () => {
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

  test('a restarted voter halts rather than follow a leader that lacks committed records (R10)', () => {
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
    const reason = `leader ${usurper.id} of epoch 9 lacks committed metadata: its log continues at offset ${offset}, below`;
    expect(() => quorum.run(1_000)).toThrow(reason);
  });

  test('a replica below the log start offset fetches a snapshot and continues from it (Z2)', () => {
    const quorum = running({ voters: 3 });
    const late = missingEverything(quorum);
    expect(quorum.leader.log.startOffset).toBeGreaterThan(late.log.endOffset);
    late.start();
    quorum.until(() => late.highWatermark === quorum.committedOffset, 1_000);
    expect(late.log.startOffset).toBeGreaterThan(0);
  });

  test('a snapshot is downloaded only once even if its flush outlasts the fetch timeout', () => {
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
    'a snapshot download that %s interrupts restarts with the latest snapshot',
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

  test('the leader tracks the log end offset and the applied offset of each replica', () => {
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

  test('an observer that applies records slowly reports its applied offset', () => {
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

test.each([1, 50])("responses from another cluster at a voter's address are ignored: epoch %i", (foreign) => {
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

test('a replica that cannot append fetched records retries, and warns once', () => {
  const quorum = running({ voters: 1, observers: 1 });
  const observer = quorum.nodes[1]!;
  let rejections = 0;
  observer.log.appendFetched = () => {
    rejections++;
    return 'the disk failed' as never;
  };
  quorum.leader.append(1);
  quorum.until(() => rejections > 5, 5_000);
  expect(observer.warnings).toHaveLength(1);
});

test('a replica that joins another cluster by mistake warns once', () => {
  const quorum = running({ voters: 1, observers: 1 });
  const [voter, observer] = quorum.nodes as [HarnessNode, HarnessNode];
  let rejections = 0;
  voter.replica!.handle = ({ type }, reply) => {
    rejections++;
    reply({ type, error: Errors.INCONSISTENT_CLUSTER_ID, epoch: 1, leaderId: voter.id } as RaftResponse);
  };
  quorum.until(() => rejections > 5, 10_000);
  expect(observer.warnings).toEqual([expect.stringContaining('cluster.id')]);
});

describe('a request is rejected', () => {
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
    ['that requests the vote of another node', { ...vote, voterId: 2 as NodeId }, Errors.INVALID_VOTER_KEY],
    ['from a candidate that is not a voter', { ...vote, candidateId: 9 as NodeId }, Errors.INCONSISTENT_VOTER_SET],
  ];

  test('if it comes from a second node with the same node id (R1)', () => {
    const quorum = running({ voters: 3 });
    const voter = quorum.leader; // The leader of the previous epoch.
    const granted = ['one', 'another', 'one'].map((disk) => {
      let response: RaftResponse | undefined;
      voter.replica!.handle({ ...vote, candidateDirectoryId: disk as Uuid }, (reply) => {
        response = reply;
      });
      quorum.run(10);
      return response?.type === 'vote' && response.granted;
    });
    expect(granted).toEqual([true, false, true]);
  });

  test.each(table)('%s', (_, request, error) => {
    const quorum = running({ voters: 3 });
    let response: RaftResponse | undefined;
    quorum.leader.replica!.handle(request, (reply) => {
      response = reply;
    });
    expect(response).toMatchObject({ type: request.type, error, epoch: 1, leaderId: 0 });
  });
});

test('replicas count appended and fetched records, and the leader measures commit latency', () => {
  const quorum = running({ voters: 3 });
  const offset = quorum.leader.append(1)!;
  quorum.until(() => quorum.nodes.every(({ highWatermark }) => highWatermark > offset), 1_000);
  const { activity } = quorum.leader.replica!;
  expect([activity.appendedRecords, activity.fetchedRecords, activity.timedCommits]).toEqual([offset, 0, 1]);
  expect(activity.commitMs).toBeGreaterThan(0);
  const follower = quorum.nodes.find((node) => node !== quorum.leader)!.replica!.activity;
  expect([follower.appendedRecords, follower.fetchedRecords, follower.logEnd]).toEqual([0, offset + 1, offset + 1]);
});

test('a follower whose log rejects the fetched records reports that until it has appended them', () => {
  const quorum = running({ voters: 3 });
  const follower = quorum.nodes.find((node) => node !== quorum.leader)!;
  const append = vi.spyOn(follower.log, 'appendFetched').mockReturnValue('the disk is full' as never);
  const offset = quorum.leader.append(7)!;
  quorum.run(200);
  expect(follower.fetchStoppedBy).toBe('the disk is full');
  append.mockRestore();
  quorum.until(() => follower.highWatermark > offset, 2_000);
  expect(follower.fetchStoppedBy).toBeUndefined();
});

test('a follower whose log rejects the fetched records stops reporting that once a snapshot replaces them', () => {
  const quorum = running({ voters: 3 });
  const { leader } = quorum;
  const follower = quorum.nodes.find((node) => node !== leader)!;
  vi.spyOn(follower.log, 'appendFetched').mockReturnValue('the disk is full' as never);
  for (let round = 0; round < 2; round++) {
    leader.append(round);
    quorum.run(200);
    expect(follower.fetchStoppedBy).toBe('the disk is full');
  }
  leader.takeSnapshot();
  quorum.run(200);
  leader.log.deleteBefore(leader.log.endOffset);
  quorum.until(() => follower.log.endOffset === leader.log.endOffset, 2_000);
  expect(follower.fetchStoppedBy).toBeUndefined();
});
