import assert from 'node:assert/strict';
import type { Cluster } from '@moldau/client';
import { AcceptanceLoad } from '../../kit/load/acceptance-load.ts';
import { until } from '../../kit/until.ts';
import { allInSync } from '../kit/all-in-sync.ts';
import type { Scenario } from '../scenario.ts';

/** Three times the target for two idle cores. */
const VOTES_MS = 3 * 15_000;
const FOUNDERS = [1, 2, 3];
const BROKER = 4;
/** Node 1 returns on machine 5, and so on. */
const NEW_MACHINES_FROM = 4;

/**
 * Each founder in turn loses its disk and returns at a new address, and no other node is edited. After each one, the
 * quorum loses its leader. A broker that was down throughout then rejoins through one seed.
 */
export const votersReplaced: Scenario = {
  name: 'voters-replaced',
  async run(context) {
    const servers = context.servers();
    const seeds = (...machines: number[]) =>
      `controller.quorum.bootstrap.servers=${machines.map((one) => servers.peer(one))}`;
    const placed = new Map(FOUNDERS.map((id) => [id, { machine: id, seeds: seeds(...FOUNDERS) }]));
    // Without the balancer, the broker that stays down gets no replicas.
    const common = ['balancer.mode=off', 'offsets.topic.replication.factor=3'];
    const start = (id: number) =>
      void servers.start(placed.get(id)!.machine, [...common, `node.id=${id}`, placed.get(id)!.seeds]);
    const startBroker = (seed: number) =>
      void servers.start(BROKER, [...common, `node.id=${BROKER}`, 'process.roles=broker', seeds(seed)]);
    FOUNDERS.forEach(start);
    await servers.ready(...FOUNDERS);
    const client = await servers.client(...FOUNDERS);
    await using load = await AcceptanceLoad.start(client, context.quick ? { storedBytes: 5e6 } : {});
    startBroker(1);
    await servers.ready(BROKER);
    await servers.kill(BROKER);

    const times: number[] = [];
    for (const id of FOUNDERS) {
      const former = await voterOf(client, id);
      const machine = NEW_MACHINES_FROM + id;
      await servers.wipe(id);
      placed.set(id, { machine, seeds: seeds(placed.get((id % FOUNDERS.length) + 1)!.machine) });
      const started = performance.now();
      start(id);
      const hasNewKey = async () => {
        const voter = await voterOf(client, id);
        return voter?.address === servers.peer(machine) && voter.directoryId !== former!.directoryId;
      };
      await until(`node ${id} votes under its new key`, hasNewKey, VOTES_MS);
      times.push(Math.round(performance.now() - started));
      await allInSync(client);

      const { leaderId } = await client.admin.describeQuorum();
      await servers.kill(placed.get(leaderId)!.machine);
      await until('another voter leads', async () => (await client.admin.describeQuorum()).leaderId !== leaderId);
      await client.admin.createTopic({ name: `after-${id}`, partitions: 1, replicationFactor: 1 });
      await client.admin.deleteTopics([`after-${id}`]); // Its only replica may be on the next disk to be wiped.
      start(leaderId);
      await servers.ready(placed.get(leaderId)!.machine);
      await allInSync(client);
      context.log(`node ${id} voted after ${times.at(-1)} ms, and the quorum outlived node ${leaderId}`);
    }

    startBroker(placed.get(1)!.machine);
    await servers.ready(BROKER);
    const { voters, observers } = await client.admin.describeQuorum();
    assert.deepEqual(
      voters.map(({ id }) => id),
      FOUNDERS,
    );
    assert(observers.some(({ id }) => id === BROKER));
    await load.finish();
    return `${load.ledger.acknowledged} records; the new keys voted after ${times.join(', ')} ms`;
  },
};

async function voterOf({ admin }: Cluster, id: number) {
  return (await admin.describeQuorum()).voters.find((voter) => voter.id === id);
}
