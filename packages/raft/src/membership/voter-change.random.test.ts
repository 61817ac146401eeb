import { scaled, seedFailure, testSeeds } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { commitRecord, recordedQuorum } from '../testing/dynamic-quorum.ts';
import type { HarnessNode, QuorumHarness } from '../testing/quorum-harness.ts';
import type { VoterChange } from './voter-change.ts';

const seeds = testSeeds(scaled(30, 10_000));

test(`${seeds.length} random runs with voter changes violate no invariant, and each ends with identical logs`, () => {
  let changes = 0;
  for (const seed of seeds) {
    try {
      changes += run(seed);
    } catch (error) {
      throw seedFailure(seed, 'voter-change.random', error);
    }
  }
  expect(changes / seeds.length).toBeGreaterThan(5);
});

/** Mixes voter changes with crashes, pauses, partitions, snapshots, new addresses and wiped disks. */
function run(seed: number): number {
  const voters = 1 + (seed % 5);
  const quorum = recordedQuorum({ seed, voters, observers: 5 - voters, calm: false });
  const { nodes, random } = quorum;
  const pick = () => nodes[random.integer(nodes.length)]!;
  let changes = 0;
  for (let round = 0; round < 300; round++) {
    for (const node of nodes) node.seeds = nodes.map(({ address }) => address);
    // Short waits put faults between the append of a change, its fetch and its commit.
    quorum.run(random.next() * (random.oneIn(2) ? 5 : 300));
    injectFault(quorum, pick(), pick(), round);
    for (const leader of nodes.filter(({ leads }) => leads !== undefined)) {
      if (random.oneIn(2)) leader.append(round);
      if (random.oneIn(2) && leader.changeVoters(changeOf(leader, pick())) === undefined) changes++;
    }
  }
  quorum.heal();
  for (const node of nodes) {
    node.seeds = nodes.map(({ address }) => address);
    if (!node.isRunning) node.start();
  }
  quorum.run(10_000);
  quorum.until(() => nodes.every(({ log }) => log.endOffset === quorum.committedOffset), 30_000, 'equal logs');
  commitRecord(quorum, 20_000);
  expect(new Set(nodes.map(({ recordedVoters }) => recordedVoters)).size).toBe(1);
  return changes;
}

function changeOf(leader: HarnessNode, node: HarnessNode): VoterChange {
  const voter = leader.recordedVoters!.get(node.id);
  if (voter === undefined) return { type: 'add', key: node.key };
  const hasMoved = voter.directoryId === node.directoryId && voter.address !== node.address;
  return { type: hasMoved ? 'update' : 'remove', key: { id: node.id, directoryId: voter.directoryId! } };
}

function injectFault(quorum: QuorumHarness, node: HarnessNode, other: HarnessNode, round: number): void {
  const what = quorum.random.integer(24);
  if (what < 2) node.crash();
  else if (what < 10 && !node.isRunning) node.start();
  else if (what === 10) quorum.cut(node, other);
  else if (what === 11) quorum.isolate(quorum.leader ?? node);
  else if (what === 12 || what === 13) quorum.heal();
  else if (what === 14 || what === 15) node.takeSnapshot();
  else if (what === 16) node.pause(quorum.random.next() * 1_500);
  else if (what === 17 && !node.isRunning) node.address = `host-${node.id}-${round}`;
  else if (what === 18 && isDispensable(quorum, node)) node.replaceDisk();
}

/** Whether every set that may still apply keeps a majority without this node's disk. */
function isDispensable({ nodes, committedOffset }: QuorumHarness, lost: HarnessNode): boolean {
  const committed = nodes.find(({ isRunning, highWatermark }) => isRunning && highWatermark === committedOffset);
  if (committed === undefined) return false;
  const sets = [committed.log.voterHistory.at(committedOffset), ...nodes.map(({ recordedVoters }) => recordedVoters)];
  // A leader may still count the lost key as fetching, and append a set that depends on it. So may a candidate that
  // wins before the node's last fetch arrives.
  const isVoter = sets.some((set) => set?.has(lost.id, lost.directoryId));
  const mayLead = ({ leads, replica }: HarnessNode) => leads !== undefined || replica?.status().role === 'candidate';
  if (nodes.some(mayLead) && (isVoter || lost.isRunning)) return false;
  const intact = nodes.filter((node) => node !== lost);
  return sets.every(
    (set) =>
      set === undefined || intact.filter(({ id, directoryId }) => set.has(id, directoryId)).length >= set.majority,
  );
}
