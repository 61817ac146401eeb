import type { Cluster } from '@moldau/client';
import { compareReplicas } from '../../kit/replica-bytes.ts';
import { until } from '../../kit/until.ts';
import { Ledger } from '../kit/ledger.ts';
import { NumberedLoad } from '../kit/numbered-load.ts';
import type { RealCluster } from '../kit/real-cluster.ts';
import { verify } from '../kit/verify.ts';
import type { Scenario, Stage } from '../scenario.ts';

const PARTITIONS = 3;
const STEP = 5000;

/** Where one replica is enough, the last broker of three goes on alone and has everything. */
export const lastBrokerServes: Scenario = {
  name: 'last-broker-serves',
  async run(stage) {
    const { cluster, client, ledger, load } = await loseTwo(stage, 1);
    await until('the last broker acknowledges', makeProgress(load));
    await load.stop();
    if (load.producer.metrics.failed > 0) throw new Error(`records failed: ${[...load.failures.keys()]}`);
    await verify(client, ledger);
    return comeBack(cluster, client, ledger);
  },
};

/** Where two must have a record, the last broker of three refuses, and what it refused is delivered when others return. */
export const lastBrokerRefuses: Scenario = {
  name: 'last-broker-refuses',
  async run(stage) {
    const { cluster, client, ledger, load } = await loseTwo(stage, 2);
    const impatient = client.producer({ retries: 0 });
    const refusal = await impatient.send({ topic: 'other', partition: 0, value: '' }).then(
      () => 'acknowledged',
      ({ error }) => error,
    );
    if (refusal !== 'NOT_ENOUGH_REPLICAS') throw new Error(`a record for one replica of two: ${refusal}`);
    await cluster.start(1);
    await until('the load goes on', makeProgress(load));
    await load.stop();
    if (load.producer.metrics.failed > 0) throw new Error(`records failed: ${[...load.failures.keys()]}`);
    await verify(client, ledger);
    return comeBack(cluster, client, ledger);
  },
};

/** Controllers and brokers are apart, so that the quorum lives on. Brokers 1 and 2 die one after the other, under load. */
async function loseTwo(stage: Stage, minInSync: number) {
  const options = ['--brokers', '3', '--controllers', '3', '--set', `min.insync.replicas=${minInSync}`];
  const cluster = stage.cluster({ options });
  await cluster.up();
  const client = await cluster.client();
  for (const name of ['web', 'other']) await client.admin.createTopic({ name, partitions: PARTITIONS });
  const ledger = new Ledger('web', PARTITIONS);
  const load = new NumberedLoad(client, ledger);
  for (const broker of [1, 2]) {
    await until('the load goes on', makeProgress(load));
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

async function comeBack(cluster: RealCluster, client: Cluster, ledger: Ledger): Promise<string> {
  for (const { id, pid } of cluster.brokers) if (pid === null) await cluster.start(id);
  const bytes = await compareReplicas(cluster, client, ledger.topic);
  await verify(client, ledger);
  return `${ledger.acknowledged} records, ${bytes} bytes equal`;
}
