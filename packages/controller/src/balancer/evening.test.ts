import type { NodeId } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { BalancerHarness, GB } from '../testing/balancer-harness.ts';

function grown(prepare: (harness: BalancerHarness) => void = () => {}): BalancerHarness {
  const harness = new BalancerHarness(3);
  harness.create('web', { numPartitions: 24 });
  prepare(harness);
  harness.run(1_000);
  harness.start(4);
  return harness;
}

const leaders = (harness: BalancerHarness) =>
  [...harness.running].map((id) => harness.partitions.filter(({ leader }) => leader === id).length);

describe('a new broker', () => {
  test('gets its share of replicas and leaders after 60 s, and then nothing moves (O5)', () => {
    const harness = grown();
    harness.run(58_000);
    expect(harness.started).toBe(0);
    expect(harness.status.waits).toMatchObject([{ reason: 'replica-count', cause: 'delay', partitionCount: 17 }]);
    harness.run(40_000);
    expect([harness.loads().toSorted(), harness.started, leaders(harness)]).toEqual([
      [17, 18, 18, 19],
      17,
      [6, 6, 6, 6],
    ]);
    const { endOffset } = harness.image;
    harness.run(120_000);
    expect([harness.image.endOffset, harness.status.waits]).toEqual([endOffset, []]);
  });

  test('gets no more than its share while the copies are slow and the slots are many (O5)', () => {
    const harness = grown((harness) => harness.set('balancer.moves.per.broker', 100));
    harness.catchesUp = false;
    harness.run(90_000);
    expect(harness.started).toBe(17);
  });

  test('gets a part of every topic', () => {
    const harness = grown((harness) => harness.create('logs', { numPartitions: 24 }));
    harness.run(100_000);
    const held = Map.groupBy(harness.image.partitionsOn(4 as NodeId), ({ topicId }) => topicId);
    expect([...held.values()].map(({ length }) => length >= 15)).toEqual([true, true]);
  });

  test('gets no pinned partition (O7)', () => {
    const harness = grown((harness) => harness.assign('manual', ...Array.from({ length: 12 }, () => [1, 2, 3])));
    harness.run(120_000);
    expect(harness.image.topicNamed('manual')!.partitions.map(({ partitionEpoch }) => partitionEpoch)).toEqual(
      new Array(12).fill(0),
    );
    expect([harness.loads()[3], harness.status.pinnedPartitions]).toEqual([24, 12]);
  });

  test('is not filled beyond balancer.disk.max.percent, counting the moves under way (O5)', () => {
    const harness = grown((harness) => harness.set('balancer.moves.per.broker', 100));
    harness.diskBytes.set(4, 10 * GB);
    harness.catchesUp = false;
    harness.run(90_000);
    expect(harness.loads()[3]).toBe(8);
  });

  test.each<[string, (harness: BalancerHarness) => void, string | undefined]>([
    ['in the mode heal', (harness) => harness.set('balancer.mode', 'heal'), undefined],
    ['if it is drained (O7)', (harness) => harness.setGoals(4, { drained: true }), undefined],
    ['while a broker is in maintenance', (harness) => harness.setMaintenance(1, true), 'unsettled'],
    ['while its sizes are unknown (O5)', (harness) => harness.silent.add(4), 'sizes'],
  ])('gets nothing %s', (_, prepare, cause) => {
    const harness = grown();
    prepare(harness);
    harness.run(90_000);
    expect([harness.started, harness.status.waits[0]?.cause]).toEqual([0, cause]);
  });

  test('loses its unfinished copies when the balancer is turned off', () => {
    const harness = grown();
    harness.catchesUp = false;
    harness.run(62_000);
    expect(harness.loads()).toEqual([24, 24, 24, 2]);
    harness.set('balancer.mode', 'off');
    harness.run(500);
    expect([harness.loads(), harness.moving]).toEqual([[24, 24, 24, 0], []]);
  });

  test('gives its slots to healing', () => {
    const harness = new BalancerHarness(4);
    harness.create('web', { numPartitions: 24, replicationFactor: 2 });
    harness.start(5);
    harness.catchesUp = false;
    harness.run(62_000);
    expect(harness.moving.map(({ moveReason }) => moveReason)).toEqual(['replica-count', 'replica-count']);
    harness.kill(1);
    harness.run(12_000);
    const toFive = harness.moving.filter(({ adding }) => adding.includes(5 as NodeId));
    expect(toFive.map(({ moveReason }) => moveReason)).toEqual(['lost', 'lost']);
  });
});

describe('a full disk', () => {
  function withDisk(bytes: number): BalancerHarness {
    const harness = new BalancerHarness(3);
    harness.create('web', { numPartitions: 30, replicationFactor: 2 });
    harness.diskBytes.set(1, bytes);
    return harness;
  }

  test('loses replicas until it is at most 5 points above the limit, and does not get them back', () => {
    const harness = withDisk(20 * GB);
    harness.run(200_000);
    expect(harness.loads()[0]).toBe(17);
    expect(harness.reports.filter(({ fields }) => fields.reason === 'disk')).toHaveLength(3);
    expect(harness.status).toMatchObject({ moves: [], waits: [] });
  });

  test('keeps its replicas within those 5 points', () => {
    const harness = withDisk(24 * GB);
    harness.run(100_000);
    expect(harness.started).toBe(0);
  });

  test('is what a decommission must not cause', () => {
    const harness = withDisk(30 * GB);
    const shortage = (bytes: number) => {
      harness.diskBytes.set(2, bytes);
      harness.run(30_000);
      return harness.controller.balancer.diskShortage(new Set([3 as NodeId]), harness.now)?.message;
    };
    expect(shortage(30 * GB)).toContain('need 20000 MB, but the other brokers have 8000 MB');
    expect(shortage(45 * GB)).toContain('need 10000 MB, but the brokers that can take them have 4000 MB');
    harness.diskBytes.set(1, 45 * GB);
    expect(shortage(45 * GB)).toBeUndefined();
  });

  test('is reported if no other disk has space', () => {
    const harness = withDisk(20 * GB);
    for (const id of [2, 3]) harness.diskBytes.set(id, 25 * GB);
    harness.run(20_000);
    expect(harness.status.waits).toMatchObject([{ reason: 'disk', brokers: [1], cause: 'no-space' }]);
  });
});

describe('leadership', () => {
  function returnsAfterMs(harness: BalancerHarness): number {
    harness.kill(1);
    harness.start(1);
    const start = harness.now;
    while (harness.partition().leader !== 1 && harness.now - start < 100_000) harness.run(500);
    return Math.floor((harness.now - start) / 2_000) * 2_000;
  }

  test('returns after 10 s, and twice as late each time that the broker fails again within 10 minutes', () => {
    const harness = new BalancerHarness(3);
    harness.assign('web', [1, 2, 3]);
    expect([returnsAfterMs(harness), returnsAfterMs(harness), returnsAfterMs(harness)]).toEqual([
      10_000, 20_000, 40_000,
    ]);
    harness.run(600_000);
    expect(returnsAfterMs(harness)).toBe(10_000);
  });

  test('does not return to a broker whose disk is stalled (L3)', () => {
    const harness = new BalancerHarness(3);
    harness.assign('web', [1, 2, 3]);
    harness.run(30_000, () => harness.heartbeat(1, { wantRelieved: true }));
    expect(harness.partition()).toMatchObject({ leader: 2, leaderEpoch: 1 });
  });

  test('leaves a broker in maintenance, except where no other can lead, and returns afterwards', () => {
    const harness = new BalancerHarness(3);
    harness.assign('web', [1, 2, 3]);
    harness.assign('single', [1]);
    harness.setMaintenance(1, true);
    harness.run(400_000);
    expect([harness.partition(), harness.partition('single')]).toMatchObject([
      { leader: 2, leaderEpoch: 1, isr: [1, 2, 3] },
      { leader: 1 },
    ]);
    harness.setMaintenance(1, false);
    harness.run(12_000);
    expect(harness.partition().leader).toBe(1);
  });
});

describe('a round that takes many slices (O9)', () => {
  /** Runs one round, and calls `interrupt` after its last slice of planning. */
  function interrupted(interrupt: (harness: BalancerHarness) => void): BalancerHarness {
    const harness = new BalancerHarness(4);
    harness.assign('web', [2, 1]);
    harness.create('other', { numPartitions: 2_000, replicationFactor: 1 });
    harness.run(500);
    harness.setGoals(1, { decommissioning: true });
    harness.now = Math.max(harness.now, harness.controller.balancer.due()!) as never;
    let slices = 0;
    for (; harness.status.changes === 0; slices++) harness.call('tick', undefined);
    expect(slices).toBeGreaterThan(10);
    interrupt(harness);
    while (harness.controller.nextDeadline()! <= harness.now) harness.call('tick', undefined);
    return harness;
  }

  test('survives that a broker is unregistered between two slices', () => {
    const harness = new BalancerHarness(4);
    harness.create('web', { numPartitions: 2_000 });
    harness.run(500);
    harness.kill(4);
    harness.controller.balancer.run(harness.now);
    harness.call('unregisterBroker', { brokerId: 4 });
    harness.advance(100);
    expect(harness.started).toBeGreaterThan(0);
  });

  test('starts its moves if nothing has changed', () => {
    expect(interrupted(() => {}).started).toBeGreaterThan(0);
  });

  test('skips the partitions that have changed meanwhile', () => {
    const harness = interrupted((harness) => {
      for (const { topic, partition } of harness.status.moves) harness.reassign([2], topic, partition);
    });
    expect(harness.started).toBe(0);
  });

  test('is discarded if the brokers have changed meanwhile (O1)', () => {
    const harness = interrupted((harness) => harness.setGoals(3, { decommissioning: true }));
    expect(harness.started).toBe(0);
  });
});
