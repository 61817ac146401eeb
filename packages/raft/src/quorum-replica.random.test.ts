import { scaled, seedFailure, testSeeds } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { ABSENCE_MS, QuorumHarness } from './testing/quorum-harness.ts';

const seeds = testSeeds(scaled(50, 10_000));

test(`${seeds.length} random runs violate no invariant, and each ends with a leader and identical logs`, () => {
  let events = 0;
  for (const seed of seeds) {
    try {
      events += live(seed);
    } catch (error) {
      throw seedFailure(seed, 'quorum-replica.random', error);
    }
  }
  expect(events / seeds.length).toBeGreaterThan(1_000);
});

/**
 * Injects random crashes, restarts, pauses, wiped disks, network partitions and snapshots. The faults then stop, and
 * the quorum must converge.
 */
function live(seed: number): number {
  const quorum = new QuorumHarness({ seed, voters: seed % 2 === 0 ? 3 : 5, observers: seed % 3 });
  const { nodes, random } = quorum;
  let value = 0;
  quorum.start();
  for (let round = 0; round < 150; round++) {
    quorum.run(random.next() * 150);
    const node = nodes[random.integer(nodes.length)]!;
    const other = nodes[random.integer(nodes.length)]!;
    const what = random.integer(14);
    if (what < 2) node.crash();
    else if (what < 5 && node.replica === undefined) node.start();
    else if (what === 5) quorum.cut(node, other);
    else if (what === 6) quorum.isolate(quorum.leader ?? node);
    else if (what === 7) quorum.heal();
    else if (what === 8) node.takeSnapshot();
    else if (what === 9) node.pause(random.next() * 1_500);
    else if (what === 10 && quorum.canLoseDisk(node)) node.loseDisk();
    for (const leader of nodes) for (let n = random.integer(5); n > 0; n--) leader.append(value++);
  }

  quorum.run(ABSENCE_MS);
  quorum.heal();
  for (const node of nodes) if (node.replica === undefined) node.start();
  quorum.until(() => quorum.leader !== undefined && quorum.leader.append(value) !== undefined, 5_000, 'a leader');
  quorum.until(() => nodes.every(({ log }) => log.endOffset === quorum.committedOffset), 15_000, 'equal logs');
  return quorum.events;
}
