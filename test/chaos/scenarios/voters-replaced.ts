import assert from 'node:assert/strict';
import type { Cluster } from '@moldau/client';
import type { NodeProcess } from '../../kit/clusters/node-process.ts';
import { startReady } from '../../kit/clusters/node-process.ts';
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
    const servers = context.servers(NEW_MACHINES_FROM + FOUNDERS.length);
    const configure = (machine: number, id: number, seeds: readonly NodeProcess[]) =>
      servers.node(machine).configure({
        'node.id': id,
        'controller.quorum.bootstrap.servers': seeds.map(({ peer }) => peer).join(),
        'balancer.mode': 'off', // Without the balancer, the broker that stays down gets no replicas.
        'offsets.topic.replication.factor': 3,
      });
    const founders = FOUNDERS.map((id) => servers.node(id));
    const placed = new Map(FOUNDERS.map((id) => [id, configure(id, id, founders)]));
    const startBroker = () =>
      startReady(configure(BROKER, BROKER, [placed.get(1)!]).configure({ 'process.roles': 'broker' }));
    await startReady(...founders);
    const client = await servers.connect(founders);
    await using load = await AcceptanceLoad.start(client, context.quick ? { storedBytes: 5e6 } : {});
    await startBroker();
    await servers.kill(BROKER);

    const times: number[] = [];
    for (const id of FOUNDERS) {
      const former = await voterOf(client, id);
      await servers.node(id).wipe();
      const node = configure(NEW_MACHINES_FROM + id, id, [placed.get((id % FOUNDERS.length) + 1)!]);
      placed.set(id, node);
      const started = performance.now();
      node.launch();
      const hasNewKey = async () => {
        const voter = await voterOf(client, id);
        return voter?.address === node.peer && voter.directoryId !== former!.directoryId;
      };
      await until(`node ${id} votes under its new key`, hasNewKey, VOTES_MS);
      times.push(Math.round(performance.now() - started));
      await allInSync(client);

      const { leaderId } = await client.admin.describeQuorum();
      await placed.get(leaderId)!.end();
      await until('another voter leads', async () => (await client.admin.describeQuorum()).leaderId !== leaderId);
      await client.admin.createTopic({ name: `after-${id}`, partitions: 1, replicationFactor: 1 });
      await client.admin.deleteTopics([`after-${id}`]); // Its only replica may be on the next disk to be wiped.
      await startReady(placed.get(leaderId)!);
      await allInSync(client);
      context.log(`node ${id} voted after ${times.at(-1)} ms, and the quorum outlived node ${leaderId}`);
    }

    await startBroker();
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
