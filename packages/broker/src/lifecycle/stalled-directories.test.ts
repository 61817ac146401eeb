import { defaultConfiguration, type Instant } from '@moldau/core';
import { ClusterImage } from '@moldau/metadata';
import type { DirectorySet } from '@moldau/storage';
import { VirtualTime } from '@moldau/test-kit';
import { expect, test, vi } from 'vitest';
import { StalledDirectories, type StalledDirectoriesHost } from './stalled-directories.ts';

const TIMEOUT_MS = 300_000;

/** Broker 1, whose directory `/b` hangs and has a replica of `web-0`. */
function stalledBroker() {
  const directoryAt = (path: string, since?: number) => ({
    path,
    stall: { since: since as Instant | undefined, outlook: '' },
    fail: vi.fn(),
  });
  const [home, hung] = [directoryAt('/home'), directoryAt('/b', 0)];
  const state = { replicas: [1, 2, 3], adding: [], removing: [], isr: [1, 2, 3] };
  const image = Object.assign(new ClusterImage(), { partition: () => state });
  const replicas = { partitions: () => [{ log: { directory: hung }, topicName: 'web', partition: 0 }] };
  const clock = new VirtualTime();
  const host = { nodeId: 1, configuration: defaultConfiguration(), image, replicas, clock };
  const set = { home, others: [hung], all: [home, hung], isEnabled: true };
  const stalls = new StalledDirectories(host as unknown as StalledDirectoriesHost, set as unknown as DirectorySet);
  const pass = (ms: number, isOnlyStalledBroker = true) => {
    for (let left = ms; left > 0; left -= 500) {
      clock.advance(500);
      stalls.review(isOnlyStalledBroker);
    }
    return hung.fail.mock.calls.length > 0;
  };
  return { home, hung, state, clock, pass };
}

test('a directory that alone hangs goes offline after the timeout (O15)', () => {
  const { pass } = stalledBroker();
  expect([pass(TIMEOUT_MS - 1000), pass(2000)]).toEqual([false, true]);
});

test('the time of a shared stall does not count, so the last disk to return is spared', () => {
  const { pass } = stalledBroker();
  expect([pass(TIMEOUT_MS - 1000), pass(2 * TIMEOUT_MS, false), pass(TIMEOUT_MS - 1000)]).toEqual([
    false,
    false,
    false,
  ]);
});

test('neither directory fails while the home directory hangs too, and the home directory never does', () => {
  const { home, hung, pass } = stalledBroker();
  home.stall.since = 0 as Instant;
  expect([pass(2 * TIMEOUT_MS), hung.stall.outlook]).toEqual([false, expect.stringContaining('/home hangs too')]);
  hung.stall.since = undefined;
  pass(2 * TIMEOUT_MS);
  expect(home.fail).not.toHaveBeenCalled();
});

test('the directory of the last in-sync replica is spared', () => {
  const { hung, state, pass } = stalledBroker();
  state.isr = [1];
  expect([pass(2 * TIMEOUT_MS), hung.stall.outlook]).toEqual([false, expect.stringContaining('web-0 has too few')]);
});

test('a pause of the process does not count, and neither does a slow disk that completes its calls', () => {
  const { hung, clock, pass } = stalledBroker();
  pass(1000);
  clock.advance(2 * TIMEOUT_MS);
  expect(pass(TIMEOUT_MS / 2)).toBe(false);
  hung.stall.since = clock.now();
  expect(pass(TIMEOUT_MS - 1000)).toBe(false);
});
