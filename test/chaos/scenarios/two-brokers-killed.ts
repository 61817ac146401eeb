import type { Cluster } from '@moldau/client';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { Ledger } from '../../kit/load/ledger.ts';
import { NumberedLoad } from '../../kit/load/numbered-load.ts';
import { verify } from '../../kit/load/verify.ts';
import { compareReplicas } from '../../kit/replica-bytes.ts';
import { until } from '../../kit/until.ts';
import type { Scenario, ScenarioContext } from '../scenario.ts';

const PARTITIONS = 3;
const STEP = 5000;

/** With `min.insync.replicas=1`, the last of three brokers must keep serving and have every record. */
export const lastBrokerServes: Scenario = {
  name: 'last-broker-serves',
  async run(context) {
    const { cluster, client, ledger, load } = await loseTwo(context, 1);
    await until('the last broker acknowledges', makeProgress(load));
    await load.stop();
    if (load.producer.metrics.failed > 0) throw new Error(`records failed: ${[...load.failures.keys()]}`);
    await verify(client, ledger);
    return comeBack(cluster, client, ledger);
  },
};

/**
 * With `min.insync.replicas=2`, the last of three brokers must reject writes. They are delivered when another broker
 * returns.
 */
export const lastBrokerRejects: Scenario = {
  name: 'last-broker-refuses',
  async run(context) {
    const { cluster, client, ledger, load } = await loseTwo(context, 2);
    const withoutRetries = client.producer({ retries: 0 });
    const result = await withoutRetries.send({ topic: 'other', partition: 0, value: '' }).then(
      () => 'acknowledged',
      ({ error }) => error,
    );
    if (result !== 'NOT_ENOUGH_REPLICAS') throw new Error(`expected NOT_ENOUGH_REPLICAS, got ${result}`);
    await cluster.start(1);
    await until('the load makes progress', makeProgress(load));
    await load.stop();
    if (load.producer.metrics.failed > 0) throw new Error(`records failed: ${[...load.failures.keys()]}`);
    await verify(client, ledger);
    return comeBack(cluster, client, ledger);
  },
};

/** Kills brokers 1 and 2 in turn under load. The controllers are separate nodes, so the quorum survives. */
async function loseTwo(context: ScenarioContext, minInSync: number) {
  const options = ['--brokers', '3', '--controllers', '3', '--set', `min.insync.replicas=${minInSync}`];
  const cluster = context.cluster({ options });
  await cluster.up();
  const client = await cluster.connect();
  for (const name of ['web', 'other']) await client.admin.createTopic({ name, partitions: PARTITIONS });
  const ledger = new Ledger('web', PARTITIONS);
  const load = new NumberedLoad(client, ledger);
  for (const broker of [1, 2]) {
    await until('the load makes progress', makeProgress(load));
    await cluster.kill(broker);
    await until(`broker ${broker} is out of sync`, async () => {
      const { topics } = await client.admin.metadata();
      return topics.every(({ partitions }) => partitions.every(({ isr }) => !isr.includes(broker)));
    });
  }
  return { cluster, client, ledger, load };
}

function makeProgress(load: NumberedLoad): () => boolean {
  const goal = load.acknowledged + STEP;
  return () => load.acknowledged >= goal;
}

async function comeBack(cluster: ProcessCluster, client: Cluster, ledger: Ledger): Promise<string> {
  for (const { id, pid } of cluster.brokers) if (pid === null) await cluster.start(id);
  const bytes = await compareReplicas(cluster, client, ledger.topic);
  await verify(client, ledger);
  return `${ledger.acknowledged} records, ${bytes} bytes equal`;
}
