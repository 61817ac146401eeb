import { Errors, type NodeId } from '@moldau/core';
import { hasOperations, OPERATIONS_VERSION, supportedFeatures } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { ControllerHarness } from '../testing/controller-harness.ts';

const unstable = { 'unstable.feature.versions.enable': true } as const;
const stable = { 'unstable.feature.versions.enable': false } as const;

function raise(cluster: ControllerHarness): string | null | undefined {
  const update = { feature: OPERATIONS_VERSION, maxVersionLevel: 1, allowDowngrade: false, upgradeType: 1 };
  const response = cluster.call('updateFeatures', { timeoutMs: 1_000, validateOnly: false, featureUpdates: [update] });
  expect(response.errorCode).toBe(response.errorMessage ? Errors.INVALID_UPDATE_VERSION : Errors.NONE);
  return response.errorMessage;
}

test('only a new cluster with unstable features starts with operations.version', () => {
  expect(hasOperations(new ControllerHarness(stable).image)).toBe(false);
  expect(hasOperations(new ControllerHarness(unstable).image)).toBe(true);
});

test('a controller without unstable features names the setting', () => {
  expect(raise(new ControllerHarness(stable))).toContain('set unstable.feature.versions.enable=true on every node');
});

test('an upgraded cluster raises the level only when all brokers and voters have announced it', () => {
  const cluster = new ControllerHarness(stable);
  cluster.startAll(1, 2);
  cluster.upgrade(unstable);
  expect(hasOperations(cluster.image)).toBe(false);
  cluster.start(1);
  expect(raise(cluster)).toContain('an earlier version on node 2 cannot read voter changes');
  cluster.start(2);
  cluster.voters.set(2 as NodeId, undefined).set(3 as NodeId, supportedFeatures(stable));
  expect(raise(cluster)).toContain('an earlier version on node 3 cannot');
  cluster.voters.set(3 as NodeId, supportedFeatures(unstable));
  expect(raise(cluster)).toContain('the controller has not heard from node 2');
  cluster.voters.set(2 as NodeId, supportedFeatures(unstable));
  expect(raise(cluster)).toBeNull();
  expect(hasOperations(cluster.image)).toBe(true);
});

test('a broker that cannot read the level does not register', () => {
  const cluster = new ControllerHarness(unstable);
  expect(cluster.register(1, { features: supportedFeatures(stable) })).toBe(-1);
  expect(cluster.register(1)).toBeGreaterThan(0);
});
