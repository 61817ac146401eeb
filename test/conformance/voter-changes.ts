import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { NodeId } from '@moldau/core';
import { java, javaOptions } from '../kit/clients/java.ts';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { votersAre } from '../kit/clusters/voter-changes.ts';
import { runProgram } from '../kit/run-program.ts';
import { until } from '../kit/until.ts';
import type { ConformanceTest } from './conformance-test.ts';

/** Kafka's Admin client and tools change the voters. The test has its own cluster, because it changes the quorum. */
export const voterChanges: ConformanceTest = {
  name: 'voter-changes',
  install: () => java.install(),
  async begin() {
    const cluster = await NodeCluster.create({ 'controller.quorum.auto.join.enable': false });
    await cluster.start(1);
    await Promise.all([cluster.start(2, cluster.seeds(1)), cluster.start(3, cluster.seeds(1))]);
    await cluster.ready(1, 2, 3);
    const run = async (...words: string[]) =>
      String(await runProgram('java', [...(await javaOptions()), ...words], { timeoutMs: 120_000 })).trim();
    const admin = async (...commands: string[]) =>
      (await run(join(import.meta.dirname, 'VoterChanges.java'), cluster.address(2), ...commands)).split('\n');
    const tool = (main: string, ...words: string[]) =>
      run(`org.apache.kafka.tools.${main}`, '--bootstrap-server', cluster.address(2), ...words);
    const voters = (...ids: number[]) => ids.map((id) => `${id}@${cluster.peerAddress(id)}`).join();
    const step = (scenario: string, work: () => Promise<void>) => ({
      scenario,
      apis: [],
      run: () => work().then(() => undefined),
    });
    const steps = [
      step('addRaftVoter promotes two standbys, and rejects a voter', async () => {
        const duplicate = 'DuplicateVoterException: node 3 is already a voter';
        assert.deepEqual(await admin('add 2', 'add 3', 'add 3'), [voters(1, 2), voters(1, 2, 3), duplicate]);
      }),
      step('removeRaftVoter removes the quorum leader, and rejects an unknown node', async () => {
        const [removed, unknown] = await admin('remove 1', 'remove 9');
        assert.equal(removed, voters(2, 3));
        assert.match(unknown!, /^VoterNotFoundException: node 9 /);
      }),
      step('unregisterController forgets a standby that has stopped', async () => {
        await cluster.stop(1);
        await until('node 1 is unregistered', async () => (await admin('unregister 1'))[0] === voters(2, 3));
        assert(!cluster.node(2).loader.image.controllers.has(1 as NodeId));
      }),
      step('kafka-features describe', async () => {
        assert.match(await tool('FeatureCommand', 'describe'), /Feature: kraft.version.*FinalizedVersionLevel: 1/);
      }),
      step('kafka-metadata-quorum remove-controller', async () => {
        const key = ['--controller-id', '3', `--controller-directory-id=${cluster.node(3).identity.directoryId}`];
        assert.match(await tool('MetadataQuorumCommand', 'remove-controller', ...key), /Removed +KRaft controller 3/);
        await votersAre(cluster, 2);
      }),
    ];
    return { steps, end: () => cluster[Symbol.asyncDispose]() };
  },
};
