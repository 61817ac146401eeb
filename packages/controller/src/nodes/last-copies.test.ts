import { Errors, NO_LEADER } from '@moldau/core';
import { expect, test } from 'vitest';
import { BalancerHarness } from '../testing/balancer-harness.ts';

function run(harness: BalancerHarness, ms = 5_000): void {
  harness.run(ms, () => {
    for (const id of harness.running) harness.reportLogEnd(id, -1, 0);
  });
}

function preview(harness: BalancerHarness, ...nodeIds: number[]): string[][] {
  const { nodes } = harness.operate('DecommissionNodes', { nodeIds, validateOnly: true, acceptDataLoss: true });
  return nodes.map(({ lastCopies }) => lastCopies);
}

const uncleanElections = ({ reports }: BalancerHarness) =>
  reports.filter(({ isUnclean }) => isUnclean).map(({ fields }) => fields.topic);

/** Broker 3 has stopped, and broker 2 has lost its disk afterward. The ELR is empty. */
function onlyCopyOutsideElr(): BalancerHarness {
  const harness = new BalancerHarness(4);
  harness.assign('web', [2, 3]);
  harness.kill(3);
  harness.kill(2);
  harness.start(2, { after: 'new-disk' });
  run(harness);
  expect(harness.partition()).toMatchObject({ leader: NO_LEADER, elr: [] });
  return harness;
}

/** Broker 3 is down and in the ELR. Broker 2 runs, but has crashed before. */
function besideReplicaInDoubt(): BalancerHarness {
  const harness = new BalancerHarness(4, { 'min.insync.replicas': 2 });
  harness.assign('web', [2, 3]);
  harness.kill(3);
  harness.kill(2);
  harness.start(2);
  run(harness);
  expect(harness.partition()).toMatchObject({ leader: NO_LEADER, inDoubt: [2] });
  return harness;
}

test.each([onlyCopyOutsideElr, besideReplicaInDoubt])('the preview names what is given up: %o (O2)', (prepare) => {
  const harness = prepare();
  expect(preview(harness, 3)).toEqual([['web-0']]);
  expect(harness.operate('DecommissionNodes', { nodeIds: [3] }).message).toMatch(/web-0.*--accept-data-loss/);
  const { nodes } = harness.operate('DecommissionNodes', { nodeIds: [3], acceptDataLossOf: [3] });
  run(harness);
  expect([nodes[0]!.lastCopies, uncleanElections(harness)]).toEqual([['web-0'], ['web']]);
  expect(harness.node(3)?.state).toBe('decommissioned');
});

test('the preview names a partition for the second node whose consent it needs', () => {
  const harness = new BalancerHarness(4);
  harness.assign('web', [2, 3]);
  harness.kill(3);
  harness.kill(2);
  run(harness);
  harness.operate('DecommissionNodes', { nodeIds: [2], acceptDataLossOf: [2] });
  run(harness);
  expect([uncleanElections(harness), preview(harness, 3)]).toEqual([[], [['web-0']]]);
});

test('the consent does not cover a partition that loses its leader later, also after a failover (O2)', () => {
  const harness = new BalancerHarness(4);
  harness.assign('web', [2, 3]);
  harness.catchesUp = false;
  harness.kill(3);
  run(harness);
  const accept = () => harness.operate('DecommissionNodes', { nodeIds: [3], acceptDataLossOf: [3] }).nodes[0]!;
  expect(accept().lastCopies).toEqual([]);
  harness.kill(2);
  harness.start(2, { after: 'new-disk' });
  harness.failOver();
  run(harness);
  expect(uncleanElections(harness)).toEqual([]);
  expect(harness.node(3)?.decommission).toMatchObject({
    isBlocked: true,
    waitsFor: expect.stringMatching(/web-0.*--accept-data-loss/),
  });
  expect(accept().lastCopies).toEqual(['web-0']);
  harness.failOver();
  run(harness);
  expect(uncleanElections(harness)).toEqual(['web']);
});

test('a request is rejected if it would give up a partition that its preview did not show', () => {
  const harness = onlyCopyOutsideElr();
  const accept = (...partitions: string[]) =>
    harness.operate('DecommissionNodes', { nodeIds: [3], acceptDataLossOf: [3], shown: { partitions } });
  expect(accept('logs-0')).toMatchObject({ error: Errors.POLICY_VIOLATION, message: expect.stringMatching(/web-0/) });
  expect([...harness.image.nodeGoals.keys()]).not.toContain(3);
  expect(accept('logs-0', 'web-0').error).toBe(Errors.NONE);
});

test('two dead nodes that are decommissioned one after the other give up the partition that they share', () => {
  const harness = new BalancerHarness(4, { 'min.insync.replicas': 1 });
  harness.assign('web', [2, 3]);
  harness.kill(2);
  harness.kill(3);
  run(harness);
  for (const id of [2, 3]) {
    expect(preview(harness, id)).toEqual([id === 2 ? [] : ['web-0']]);
    harness.operate('DecommissionNodes', { nodeIds: [id], acceptDataLossOf: [id] });
    run(harness);
  }
  expect([2, 3].map((id) => harness.node(id)?.state)).toEqual(['decommissioned', 'decommissioned']);
});
