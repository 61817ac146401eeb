import type { NodeId, Uuid } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { RolloutReadiness } from './rollout-readiness.ts';

const key = { nodeId: 3 as NodeId, directoryId: 'new' as Uuid };
const voter = (id: number, directoryId = 'old') => ({ id, directoryId });
const leaderless = { leader: -1, isr: [], elr: [], lastKnownElr: [], adding: [], offline: [] };

/** The parts of an image that the probe reads. */
function imageWith(partitions: object[], voters?: object[]) {
  const image = { voters, controllers: new Map([[3, { autoJoin: true }]]), partitionsOn: () => partitions.values() };
  return { image, rollout: new RolloutReadiness(image as unknown as ClusterImage, key) };
}

test('a node is ready once it is in its ISRs, and stays ready', () => {
  const web = { leader: 1, isr: [1, 2], adding: [], offline: [] };
  const exempt = [{ ...leaderless, elr: [1] }, { adding: [3] }].map((part) => ({ ...web, ...part }));
  const { rollout } = imageWith([web, ...exempt]);
  expect([rollout.obstacle(false), rollout.obstacle(true)]).toEqual([
    'the node is starting',
    'the node is not yet in the ISR of 1 of its partitions',
  ]);
  web.isr = [1, 2, 3];
  expect(rollout.obstacle(true)).toBeUndefined();
  web.isr = [1];
  expect(rollout.obstacle(false)).toBeUndefined();
});

test('a wiped voter is not ready before its new key votes', () => {
  const { image, rollout } = imageWith([], [voter(1), voter(2), voter(3)]);
  const isReady = [image.voters, [voter(1), voter(2)], [voter(1), voter(2), voter(3, 'new')]].map((voters) => {
    image.voters = voters;
    rollout.observe();
    return rollout.obstacle(true) === undefined;
  });
  expect(isReady).toEqual([false, false, true]);
});

test('a node that starts with an offline replica is not ready before it has copied that again', () => {
  const web = { leader: 1, isr: [1, 2], adding: [], offline: [3] };
  const { rollout } = imageWith([web]);
  expect(rollout.obstacle(true)).toContain("1 of the node's partitions are in an offline log directory");
  web.offline = [];
  expect(rollout.obstacle(true)).toContain('not yet in the ISR');
  web.isr = [1, 2, 3];
  expect(rollout.obstacle(true)).toBeUndefined();
});

test('a node is not ready while it has the only copy of a partition offline', () => {
  const { rollout } = imageWith([{ ...leaderless, elr: [3], offline: [3] }]);
  expect(rollout.obstacle(true)).toContain('offline log directory');
});

test.each([{ lastKnownElr: [3] }, { elr: [1, 3] }])('a node is not ready before %j has a leader again', (state) => {
  const web = { ...leaderless, ...state };
  const { rollout } = imageWith([web]);
  expect(rollout.obstacle(true)).toContain("1 of the node's partitions have no leader");
  Object.assign(web, { leader: 3, isr: [3] });
  expect(rollout.obstacle(true)).toBeUndefined();
});
