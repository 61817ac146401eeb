import { Errors, NO_LEADER, type NodeId, uuidToBytes } from '@moldau/core';
import { cordonReason, LOG_DIRS_VERSION, ResourceType, supportedFeatures } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { BalancerHarness } from '../testing/balancer-harness.ts';
import type { Start } from '../testing/controller-harness.ts';

class DirectoryHarness extends BalancerHarness {
  /** Starts the brokers, and creates the topic `web` with these replica lists. */
  static with(brokers: number, ...replicas: number[][]): DirectoryHarness {
    const harness = new DirectoryHarness(brokers, { 'min.insync.replicas': 2 });
    harness.assign('web', ...replicas);
    return harness;
  }

  override start(id: number, start: Start = {}): void {
    super.start(id, { features: supportedFeatures(this.configuration), logDirs: ['/a', '/b'], ...start });
  }

  named(...partitions: number[]) {
    return [{ topicId: uuidToBytes(this.partition().topicId), partitions }];
  }

  fail(id: number, ...partitions: number[]): void {
    this.heartbeat(id, { offline: this.named(...partitions) });
  }
}

test('the registration raises the feature, because the broker places its replicas as soon as it is registered', () => {
  const harness = new DirectoryHarness(0);
  harness.start(1, { logDirs: [] });
  expect(harness.image.features.has(LOG_DIRS_VERSION)).toBe(false);
  harness.start(2);
  expect(harness.image.features.get(LOG_DIRS_VERSION)).toBe(1);
});

test('a broker with several directories raises the feature later, once no node is older', () => {
  const harness = new DirectoryHarness(0);
  const features = supportedFeatures(harness.configuration).filter(({ name }) => name !== LOG_DIRS_VERSION);
  harness.start(3, { features, logDirs: [] });
  harness.start(1);
  expect(harness.heartbeat(1, { wantLogDirs: true }).logDirsWait).toContain('an earlier version on node 3');
  harness.kill(3);
  harness.start(3, { logDirs: [] });
  harness.run(1000);
  expect(harness.image.features.has(LOG_DIRS_VERSION)).toBe(false);
  harness.heartbeat(1, { wantLogDirs: true });
  expect(harness.image.features.get(LOG_DIRS_VERSION)).toBe(1);
});

test('an offline replica leaves the ISR and cannot return to it, and no other partition changes (O11)', () => {
  const harness = DirectoryHarness.with(3, [1, 2, 3], [1, 2, 3]);
  const other = harness.partition('web', 1);
  harness.fail(1, 0);
  expect(harness.partition()).toMatchObject({ leader: 2, isr: [2, 3], offline: [1] });
  expect(harness.partition('web', 1)).toBe(other);
  expect(harness.propose([1, 2, 3]).error).toBe(Errors.INELIGIBLE_REPLICA);
});

test('the only replica waits for its disk, through restarts without it (O12)', () => {
  const harness = DirectoryHarness.with(3, [1]);
  harness.set('unclean.leader.election.enable', 'true');
  harness.fail(1, 0);
  harness.run(30_000);
  harness.kill(1);
  harness.start(1, { offline: [0] });
  harness.run(30_000);
  expect(harness.partition()).toMatchObject({ leader: NO_LEADER, elr: [1], inDoubt: [1], offline: [1] });
  harness.kill(1);
  harness.start(1);
  expect(harness.partition()).toMatchObject({ leader: 1, offline: [], leaderRecoveryState: 'recovered' });
});

test('only the leaderships of a stalled directory move (O14)', () => {
  const harness = DirectoryHarness.with(3, [1, 2, 3], [1, 2, 3]);
  harness.heartbeat(1, { wantRelieved: true, stalled: harness.named(1) });
  expect(harness.partitions.map(({ leader }) => leader)).toEqual([1, 2]);
});

test('cordoned.log.dirs cordons the broker only if it names all directories, and rejects an unknown one', () => {
  const harness = DirectoryHarness.with(1, [1]);
  const cordon = (value: string) => {
    const configs = [{ name: 'cordoned.log.dirs', configOperation: 0, value }];
    const resources = [{ resourceType: ResourceType.BROKER, resourceName: '1', configs }];
    const { errorMessage } = harness.call('incrementalAlterConfigs', { resources, validateOnly: false }).responses[0]!;
    return errorMessage ?? cordonReason(harness.image, 1 as NodeId) !== undefined;
  };
  expect(['/a', '/a/, /b', '*', '/c'].map(cordon)).toEqual([
    false,
    true,
    true,
    'cordoned.log.dirs names /c, but the log directories are /a, /b',
  ]);
});

describe('the balancer', () => {
  test('releases an offline replica after balancer.node.lost.ms, with a new leader epoch', () => {
    const harness = DirectoryHarness.with(3, [1, 2, 3]);
    harness.fail(3, 0);
    const { leaderEpoch } = harness.partition();
    harness.run(8000);
    expect(harness.status.waits).toMatchObject([{ reason: 'offline', cause: 'absent', brokers: [3] }]);
    harness.run(8000);
    expect(harness.partition()).toMatchObject({ offline: [], isr: [1, 2, 3], leaderEpoch: leaderEpoch + 1 });
  });

  test('does not release a member of the ELR, but replaces it on another broker (O12)', () => {
    const harness = DirectoryHarness.with(2, [1, 2]);
    harness.fail(2, 0);
    harness.run(30_000);
    expect(harness.partition()).toMatchObject({ isr: [1], elr: [2], offline: [2] });
    harness.start(3);
    harness.run(20_000);
    expect(harness.partition()).toMatchObject({ replicas: [1, 3], isr: [1, 3], offline: [] });
  });

  test('does not give up a partition for the loss of one broker while an offline replica may have its records', () => {
    const harness = DirectoryHarness.with(4, [1, 2, 3]);
    harness.catchesUp = false;
    harness.kill(3);
    harness.kill(2);
    harness.fail(1, 0);
    harness.start(3);
    harness.acceptLoss(2);
    harness.run(30_000, () => harness.reportLogEnd(3, 0, 0));
    expect(harness.partition()).toMatchObject({ leader: NO_LEADER, elr: [1, 2] });
  });
});
