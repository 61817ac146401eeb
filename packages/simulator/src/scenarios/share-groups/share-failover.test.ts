import { Ack, acquiredIn, GROUP, JOBS, OFFSETS, ShareCluster } from '@moldau/broker/testing';
import { Errors, type Offset } from '@moldau/core';
import type { ResponseOf } from '@moldau/kafka-protocol';
import { changeToRecord } from '@moldau/metadata';
import type { Acknowledgement, ShareError, ShareFetchResult, ShareSession } from '@moldau/share';
import { describe, expect, test } from 'vitest';

const { ACCEPT, RELEASE } = Ack;
const { NONE } = Errors;

function cutFromCoordinator(cluster: ShareCluster, leader = 1): void {
  cluster.world.cut(cluster.broker(leader).node, cluster.broker(cluster.leaderOf(OFFSETS)).node);
}

describe('a leader that has not served the group yet', () => {
  test('waits for the group configs that its metadata lacks, instead of skipping records by the defaults', () => {
    const cluster = new ShareCluster({ 'share.auto.offset.reset': 'latest' });
    cluster.produce(3);
    cluster.broker(1).metadataLags = true;
    cluster.configure({ 'share.auto.offset.reset': 'earliest' });
    const a = cluster.consumer('a');
    expect(a.fetch({ maxWaitMs: 10_000 })).toEqual([]);
    cluster.broker(1).loadMetadata();
    expect(a.fetch()).toEqual(['0-2#1']);
  });

  test('waits for a controller if it knows no configs of the group, and reports that', () => {
    const cluster = new ShareCluster();
    cluster.configure({ 'share.auto.offset.reset': null });
    cluster.produce(3);
    cluster.broker(1).metadataLags = true;
    cluster.hasController = false;
    cluster.configure({ 'share.auto.offset.reset': 'earliest' });
    const a = cluster.consumer('a');
    expect(a.fetch({ maxWaitMs: 20_000 })).toEqual([]);
    expect(cluster.broker(1).stoppedParts.list()).toMatchObject([{ part: 'share group' }]);
    cluster.hasController = true;
    cluster.broker(1).loadMetadata();
    expect(a.fetch({ maxWaitMs: 5000 })).toEqual(['0-2#1']);
    expect(cluster.broker(1).stoppedParts.list()).toEqual([]);
  });

  test('serves it by its known configs although no controller responds', () => {
    const cluster = new ShareCluster();
    cluster.produce(3);
    cluster.hasController = false;
    expect(cluster.consumer('a').fetch({ maxWaitMs: 10_000 })).toEqual(['0-2#1']);
  });
});

describe('a new leader', () => {
  test('keeps acknowledgements, delivery counts and delays, but no locks', () => {
    const cluster = new ShareCluster({ 'share.retry.backoff.ms': '10000' });
    cluster.produce(4);
    const a = cluster.consumer('a');
    a.fetch({ maxRecords: 3 });
    a.acknowledge([0, 1, ACCEPT, RELEASE]);
    cluster.elect(JOBS, 0, 2);
    expect(a.acknowledge([2, 2, ACCEPT])).toBe(Errors.NOT_LEADER_OR_FOLLOWER);
    const b = cluster.consumer('b');
    expect([b.fetch(), b.fetch({ maxWaitMs: 9000 }), b.fetch({ maxWaitMs: 2000 })]).toEqual([
      ['2-2#2', '3-3#1'],
      [],
      ['1-1#2'],
    ]);
  });

  test('begins where `latest` was at the first fetch, although nothing was acknowledged', () => {
    const cluster = new ShareCluster({ 'share.auto.offset.reset': 'latest' });
    cluster.produce(2);
    expect(cluster.consumer('a').fetch()).toEqual([]);
    cluster.elect(JOBS, 0, 2);
    cluster.produce(3);
    expect(cluster.consumer('b').fetch()).toEqual(['2-4#1']);
  });

  test('waits until its high watermark has caught up, instead of taking that for a truncation', () => {
    const cluster = new ShareCluster();
    cluster.produce(3);
    const a = cluster.consumer('a');
    a.fetch();
    a.acknowledge([0, 2, ACCEPT]);
    cluster.world.cut(cluster.broker(1).node, cluster.broker(2).node);
    cluster.broker(2).log(JOBS).highWatermark = 0 as Offset;
    cluster.elect(JOBS, 0, 2);
    const b = cluster.consumer('b');
    expect(b.fetch()).toEqual([]);
    cluster.world.heal();
    cluster.run(3000);
    cluster.produce(1);
    expect(b.fetch()).toEqual(['3-3#1']);
  });

  test('after an unclean election delivers the records that now have finished offsets', () => {
    const cluster = new ShareCluster();
    cluster.produce(2);
    cluster.produce(3);
    const a = cluster.consumer('a');
    a.fetch();
    a.acknowledge([0, 4, ACCEPT]);
    cluster.world.kill(cluster.broker(1).node);
    cluster
      .broker(2)
      .log(JOBS)
      .truncateTo(2 as Offset);
    const registration = cluster.controller.image.partition(JOBS, 0)!;
    cluster.controller.publish(changeToRecord(registration, { leader: 2 as never, isr: [2 as never] }));
    cluster.run(50);
    cluster.produce(6);
    expect(cluster.consumer('b').fetch()).toEqual(['2-7#1']);
  });

  test('fences its predecessor, which stops delivering and confirms nothing', () => {
    const cluster = new ShareCluster();
    cluster.produce(3);
    const a = cluster.consumer('a');
    a.fetch({ maxRecords: 1 });
    cluster.run(200);
    cluster.broker(1).metadataLags = true;
    cluster.world.cut(cluster.broker(1).node, cluster.broker(2).node);
    cluster.controller.publish(
      changeToRecord(cluster.controller.image.partition(JOBS, 0)!, { leader: 2 as never, isr: [2 as never] }),
    );
    cluster.run(50);
    expect(cluster.consumer('b').fetch({ maxRecords: 2 })).toEqual(['0-0#2', '1-1#1']);
    expect(a.acknowledge([0, 0, ACCEPT])).toBe(Errors.NOT_LEADER_OR_FOLLOWER);
    expect(a.fetch()).toEqual(['partition error 6']);
    expect(cluster.progress()).toEqual([0, 3]);
  });
});

describe('while the coordinator is away', () => {
  test('a leader delivers for two seconds at most, and then waits without an error', () => {
    const cluster = new ShareCluster();
    cluster.produce(3);
    const a = cluster.consumer('a');
    a.fetch({ maxRecords: 1 });
    cutFromCoordinator(cluster);
    cluster.run(2000);
    expect(a.fetch({ maxWaitMs: 10_000 })).toEqual([]);
    cluster.elect(OFFSETS, 0, 4);
    expect(a.fetch({ maxWaitMs: 1000 })).toEqual(['1-2#1']);
  });

  test('an acknowledgement is not confirmed, not even when it is repeated, and takes effect later', () => {
    const cluster = new ShareCluster();
    cluster.produce(1);
    const a = cluster.consumer('a');
    a.fetch();
    cutFromCoordinator(cluster);
    expect([a.acknowledge([0, 0, ACCEPT]), a.acknowledge([0, 0, ACCEPT])]).toEqual([15, 15]);
    expect(cluster.progress()[0]).toBe(0);
    cluster.world.heal();
    expect([a.acknowledge([0, 0, ACCEPT]), cluster.progress()]).toEqual([NONE, [1, 0]]);
  });

  test('a fetch acquires nothing before its acknowledgements are committed', () => {
    const cluster = new ShareCluster();
    cluster.produce(2);
    const a = cluster.consumer('a');
    a.fetch({ maxRecords: 1 });
    cluster.broker(4).log(OFFSETS).held = true;
    a.client.send('shareFetch', a.fetchRequest({}, [[0, 0, ACCEPT]]));
    cluster.run(500);
    expect([...cluster.broker(1).broker.shares.statuses()]).toMatchObject([{ endOffset: 1 }]);
  });
});

describe('a reset', () => {
  test('reaches a leader that has the previous state in memory', () => {
    const cluster = new ShareCluster();
    cluster.produce(6);
    cluster.consumer('a').fetch({ maxRecords: 2 });
    cluster.run(200);
    expect(cluster.reset(4).errorCode).toBe(Errors.NON_EMPTY_GROUP);
    cluster.heartbeatOf('first', -1);
    expect(cluster.reset(4).errorCode).toBe(NONE);
    expect(cluster.consumer('b').fetch()).toEqual(['4-5#1']);
  });

  test('beyond the log continues at its end', () => {
    const cluster = new ShareCluster();
    cluster.produce(5);
    cluster.heartbeatOf('first', -1);
    cluster.reset(1000);
    const a = cluster.consumer('a');
    expect([cluster.progress(), a.fetch()]).toEqual([[1000, 0], []]);
    cluster.produce(1);
    expect(a.fetch()).toEqual(['5-5#1']);
  });

  test('is not undone by a write from before the group was deleted', () => {
    const cluster = new ShareCluster();
    cluster.produce(2);
    const a = cluster.consumer('a');
    a.fetch();
    cutFromCoordinator(cluster);
    a.client.send('shareAcknowledge', a.acknowledgeRequest([[0, 1, ACCEPT]]));
    cluster.heartbeatOf('first', -1);
    expect(cluster.coordinator().call('deleteGroups', { groupsNames: [GROUP] }).results[0]!.errorCode).toBe(NONE);
    cluster.heartbeatOf('first', 0);
    cluster.world.heal();
    cluster.run(1000);
    const { responses } = a.client.responses()[1]!.response as ResponseOf<'shareAcknowledge'>;
    expect(responses[0]!.partitions[0]!.errorCode).toBe(Errors.NOT_LEADER_OR_FOLLOWER);
    expect(a.fetch()).toEqual(['0-1#1']);
  });
});

describe('a member that reclaims its locks', () => {
  function open(cluster: ShareCluster, memberId: string, connection = 1): ShareSession {
    const { shares } = cluster.broker(cluster.leaderOf(JOBS)).broker;
    const session = shares.openSession({ groupId: GROUP, memberId, connection, reclaimsLocks: true }) as ShareSession;
    session.add({ topicId: JOBS, partition: 0 });
    return session;
  }

  /** Acquires one record, and returns an acknowledgement for it without its type. */
  function acquire(cluster: ShareCluster, session: ShareSession): Omit<Acknowledgement, 'type'> {
    let results: readonly ShareFetchResult[] = [];
    const limits = { maxWaitMs: 150, minBytes: 1, maxBytes: 1000, maxRecords: 1 };
    session.fetch({ ...limits, isRecordLimit: true, takesIsolated: true }, (fetched) => (results = fetched));
    cluster.run(200);
    const { stateId, ranges } = (results[0] as Extract<ShareFetchResult, { acquired: object }>).acquired;
    const { firstOffset, lastOffset, ...delivery } = ranges[0]!;
    return { firstOffset, lastOffset, delivery: { ...delivery, stateId } };
  }

  function acknowledge(cluster: ShareCluster, session: ShareSession, acknowledgement: Acknowledgement): number {
    let result: ShareError | undefined | null = null;
    session.acknowledge({ topicId: JOBS, partition: 0 }, [acknowledgement], (error) => (result = error));
    while (result === null) cluster.run(5);
    return (result as ShareError | undefined)?.errorCode ?? NONE;
  }

  test('keeps them across a change of leader, if it comes within the grace period', () => {
    const cluster = new ShareCluster();
    cluster.produce(3);
    const before = open(cluster, 'a');
    const [renewed, accepted] = [1, 2, 3].map(() => acquire(cluster, before));
    cluster.elect(JOBS, 0, 2);
    const other = cluster.consumer('b');
    expect(other.fetch({ maxWaitMs: 3000 })).toEqual([]);
    const after = open(cluster, 'a');
    expect(acknowledge(cluster, after, { ...renewed!, type: 'renew' })).toBe(NONE);
    expect(acknowledge(cluster, after, { ...accepted!, type: 'accept' })).toBe(NONE);
    expect([other.fetch({ maxWaitMs: 3000 }), other.fetch({ maxWaitMs: 20_000 })]).toEqual([['2-2#2'], []]);
  });

  test.each([
    [2, [20, 20, 8, 1]],
    [5, [20, 20, 20, 8, 1]],
  ])(
    'tries suspects in ever smaller sets, and only one that fails alone reaches the limit of %i',
    (limit, expected) => {
      const cluster = new ShareCluster({ 'share.delivery.count.limit': String(limit) });
      const POISON = 3;
      cluster.produce(20);
      const crashes: number[] = [];
      const accepted: number[] = [];
      for (let round = 1; round < 40 && cluster.progress()[1] !== 0; round++) {
        const session = open(cluster, 'a', round);
        const limits = { maxWaitMs: 150, minBytes: 1, maxBytes: 10_000, maxRecords: 100, isRecordLimit: true };
        const offsets: number[] = [];
        session.fetch({ ...limits, takesIsolated: true, takesSuspectSets: true }, ([result]) => {
          for (const { firstOffset, lastOffset } of result && 'acquired' in result ? result.acquired.ranges : [])
            for (let offset = firstOffset; offset <= lastOffset; offset++) offsets.push(offset);
        });
        cluster.run(200);
        if (offsets.includes(POISON)) crashes.push(offsets.length);
        for (const offset of offsets.includes(POISON) ? [] : offsets) {
          acknowledge(cluster, session, { firstOffset: offset, lastOffset: offset, type: 'accept' });
          accepted.push(offset);
        }
        session.close('disconnected');
        cluster.run(200);
      }
      expect([crashes, accepted.length, cluster.progress()]).toEqual([expected, 19, [20, 0]]);
    },
  );

  test('keeps those that it renews after a broken stream', () => {
    const cluster = new ShareCluster();
    cluster.produce(2);
    const before = open(cluster, 'a');
    const [renewed] = [1, 2].map(() => acquire(cluster, before));
    before.close('disconnected', 5000);
    const other = cluster.consumer('b');
    expect(other.fetch({ maxWaitMs: 4000 })).toEqual([]);
    acknowledge(cluster, open(cluster, 'a', 2), { ...renewed!, type: 'renew' });
    expect(other.fetch({ maxWaitMs: 2000 })).toEqual(['1-1#2']);
  });

  test('cannot release a later delivery, or acknowledge across a reset or another record', () => {
    const cluster = new ShareCluster();
    cluster.produce(1);
    const session = open(cluster, 'a');
    const first = acquire(cluster, session);
    cluster.run(31_000);
    const second = acquire(cluster, session);
    expect(acknowledge(cluster, session, { ...first, type: 'release' })).toBe(Errors.INVALID_RECORD_STATE);
    const replaced = { ...second, delivery: { ...second.delivery!, recordEpoch: 77 as never } };
    expect(acknowledge(cluster, session, { ...replaced, type: 'accept' })).toBe(Errors.INVALID_RECORD_STATE);
    cluster.heartbeatOf('first', -1);
    cluster.reset(0);
    const next = open(cluster, 'a', 2);
    acquire(cluster, next);
    expect(acknowledge(cluster, next, { ...first, type: 'accept' })).toBe(Errors.INVALID_RECORD_STATE);
  });

  test('returns a record uncounted, and releases one with a delay of its own', () => {
    const cluster = new ShareCluster();
    cluster.produce(1);
    const session = open(cluster, 'a');
    acknowledge(cluster, session, { ...acquire(cluster, session), type: 'return' });
    acknowledge(cluster, session, { ...acquire(cluster, session), type: 'release', delayMs: 40_000 });
    const b = cluster.consumer('b');
    b.client.send('shareFetch', b.fetchRequest({ maxWaitMs: 100_000 }));
    cluster.run(39_900);
    expect(b.client.responses()).toEqual([]);
    cluster.run(200);
    expect(acquiredIn(b.client.responses()[0]!.response)).toEqual(['0-0#2']);
  });
});

test('a broker unloads a group that is no longer used, and loads it again', () => {
  const cluster = new ShareCluster();
  const { shares } = cluster.broker(1).broker;
  cluster.produce(2);
  const a = cluster.consumer('a');
  a.fetch();
  a.fetch({ shareSessionEpoch: -1 }, [[0, 0, ACCEPT]]);
  cluster.run(125_000);
  expect([...shares.statuses()]).toEqual([]);
  expect(cluster.consumer('b').fetch()).toEqual(['1-1#2']);
});
