import { Errors, instantAfter, type NodeId } from '@moldau/core';
import { supportedFeatures } from '@moldau/metadata';
import { expect, test } from 'vitest';
import type { HandOverEffect } from '../decision.ts';
import { ControllerHarness, ids } from '../testing/controller-harness.ts';

/** Broker 1 leads every partition of `web`, on brokers 1, 2 and 3. */
function started(partitions = 1): ControllerHarness {
  const harness = new ControllerHarness({ 'operations.version.enable': false, 'broker.session.timeout.ms': 60_000 });
  for (const id of [1, 2, 3]) harness.start(id, { features: supportedFeatures(harness.configuration) });
  const assignments = Array.from({ length: partitions }, (_, partitionIndex) => ({
    partitionIndex,
    brokerIds: [1, 2, 3],
  }));
  harness.create('web', { numPartitions: -1, replicationFactor: -1, assignments });
  return harness;
}

/** The requests to leaders that are due now, by decision. */
function requests({ controller, now }: ControllerHarness): HandOverEffect[] {
  const effects: HandOverEffect[] = [];
  while (controller.nextDeadline()! <= now) {
    const { whenCommitted } = controller.decide({ type: 'tick', request: undefined }, now);
    for (const effect of whenCommitted) if (effect.type === 'hand-over') effects.push(effect);
  }
  return effects;
}

function propose(harness: ControllerHarness, id: number): number {
  const successor = { brokerId: id, brokerEpoch: harness.image.brokers.get(id as NodeId)!.epoch };
  return harness.propose([...harness.partition().isr], { successor }).error;
}

test('a new controller continues a reassignment that waits for its leader, and completes it in one change', () => {
  const harness = started();
  harness.reassign([3, 2]);
  harness.failOver();
  expect(requests(harness)).toMatchObject([{ leader: 1, request: { partitions: [{ successors: [3, 2] }] } }]);
  expect(propose(harness, 2)).toBe(Errors.NONE);
  expect(harness.partition()).toMatchObject({ leader: 2, leaderEpoch: 1, replicas: [3, 2], removing: [] });
});

test('a controller rejects a successor that it did not request', () => {
  const harness = started();
  harness.reassign([2, 1, 3]);
  harness.call('electLeaders', { electionType: 0, topicPartitions: null, timeoutMs: 1_000 });
  expect(propose(harness, 3)).toBe(Errors.INELIGIBLE_REPLICA);
  harness.failOver();
  expect([propose(harness, 2), harness.partition().leader]).toEqual([Errors.INELIGIBLE_REPLICA, 1]);
});

test('a broker that shuts down leads until it has handed over, and may stop only then', () => {
  const harness = started();
  const mayStop = () => {
    for (const id of [2, 3]) harness.heartbeat(id);
    return harness.heartbeat(1, { wantShutDown: true }).shouldShutDown;
  };
  expect([mayStop(), mayStop()]).toEqual([false, false]);
  expect(harness.propose([1, 2]).error).toBe(Errors.NONE);
  expect(harness.partition()).toMatchObject({ leader: 1, isr: [1, 2] });
  expect(propose(harness, 2)).toBe(Errors.NONE);
  expect(harness.partition()).toMatchObject({ leader: 2, isr: [2] });
  expect(mayStop()).toBe(true);
});

test('a broker that fails during its shutdown is replaced at once', () => {
  const harness = started();
  harness.heartbeat(1, { wantShutDown: true });
  harness.kill(1);
  expect(harness.partition()).toMatchObject({ leader: 2, isr: ids(2, 3) });
});

test('a shutdown requests the handover of many partitions in parts, and moves the rest at its deadline', () => {
  const harness = started(2500);
  harness.heartbeat(1, { wantShutDown: true });
  expect(requests(harness).map(({ request }) => request.partitions.length)).toEqual([1000, 1000, 500]);
  for (let second = 0; second < 3; second++) {
    harness.advance(1000);
    harness.heartbeat(1, { wantShutDown: true });
  }
  harness.advance(999);
  expect(harness.partition().leader).toBe(1);
  harness.advance(1);
  expect(new Set(harness.image.topicNamed('web')!.partitions.map(({ leader }) => leader))).toEqual(new Set([2]));
});

test('a leader that must go gets longer holds after repeated failures', () => {
  const harness = started();
  harness.reassign([3, 2]);
  const timeouts: number[] = [];
  for (let left = 400; left > 0; left--) {
    for (const { request } of requests(harness)) timeouts.push(request.timeoutMs);
    harness.now = instantAfter(harness.now, 100);
  }
  expect(timeouts).toEqual([500, 500, 1000, 2000, 4000, 4000]);
});

test('a shutdown keeps its leaderships while it reports progress, and for four seconds more', () => {
  const harness = started();
  for (let second = 0; second < 8; second++) {
    harness.heartbeat(1, { wantShutDown: true, handoversProgress: true });
    harness.advance(1000);
  }
  for (const ms of [1000, 1000, 999]) {
    harness.heartbeat(1, { wantShutDown: true });
    harness.advance(ms);
  }
  expect(harness.partition().leader).toBe(1);
  harness.advance(1);
  expect(harness.partition().leader).toBe(2);
});
