// The node runs in simulated time, so that idle hours cost little.
import type { Ports, Timer } from '@moldau/core';
import { expect, test } from 'vitest';
import { MoldauNode } from '../../packages/server/src/index.ts';
import { runScenario, TOPIC } from '../../packages/simulator/src/testing/tiered-scenario.ts';
import { intercept } from './inside/intercept.ts';
import { watchTimers } from './inside/watch-timers.ts';

const IDLE_MS = 35_000;

/** The timers that the code of tiered storage has set, and those that are pending. */
const timers = { ever: 0, pending: new Set<Timer>() };

intercept(MoldauNode, 'start', (call, args) => {
  const ports: Ports = args[1];
  args[1] = { ...ports, timers: watchTimers(ports.timers, /\/packages\/tiering\/src\//, timers) };
  return call();
});

test('a cluster has no timer for tiered storage and sends no request before its first tiered topic, and after its last', () =>
  runScenario({}, async (s) => {
    await s.admin.createTopic({ name: 'local' });
    await s.sleep(IDLE_MS);
    expect([timers.ever, s.store.requests.length]).toEqual([0, 0]);

    await s.create();
    await s.writeAndOffload(1);
    expect(timers.pending.size).toBeGreaterThan(0);

    await s.admin.deleteTopics([TOPIC]);
    await s.until('the deletion has ended', () => !s.world.image.remote.isUsed);
    await s.sleep(1000);
    const before = [timers.ever, s.store.requests.length];
    await s.sleep(IDLE_MS);
    expect([timers.pending.size, timers.ever, s.store.requests.length]).toEqual([0, ...before]);
  }));

test('a segment costs one request for each part and five more, and an idle partition none', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(1);
    await s.sleep(IDLE_MS);
    const [requests, parts] = [s.store.requests.length, s.keys('.log').length];
    await s.writeAndOffload(1);
    await s.sleep(IDLE_MS);
    const operations = s.store.requests.slice(requests).map(({ operation }) => operation);
    // A part, the index, the state and the manifest; the marker; the previous manifest.
    expect([s.keys('.log').length - parts, ...operations]).toEqual([1, 'put', 'put', 'put', 'put', 'get', 'delete']);
  }));
