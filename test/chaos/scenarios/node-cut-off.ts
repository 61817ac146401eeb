import { compareReplicas } from '../../kit/replica-bytes.ts';
import { until } from '../../kit/until.ts';
import { CutNode } from '../kit/cut-node.ts';
import { Ledger } from '../kit/ledger.ts';
import { NumberedLoad } from '../kit/numbered-load.ts';
import type { RealNode } from '../kit/real-cluster.ts';
import { verify } from '../kit/verify.ts';
import type { Scenario } from '../scenario.ts';

const PARTITIONS = 6;
const STEP = 5000;
const VICTIM = 2;
const WITNESS = 1;

/** Where the metadata ends that a node knows. */
async function metadataOf({ http }: RealNode): Promise<number> {
  const metrics = await (await fetch(`http://${http}/metrics`)).text();
  return Number(/^moldau_metadata_applied_offset (\d+)/m.exec(metrics)![1]);
}

/** A node that leads some partitions is lost to the others: they go on without it, and take it back later. */
const cutOff = (name: string, prepare: typeof CutNode.fromAll): Scenario => ({
  name,
  async run(stage) {
    const cluster = stage.cluster();
    await cluster.up();
    const victim = await prepare(cluster, VICTIM);
    const client = await cluster.client();
    await client.admin.createTopic({ name: 'web', partitions: PARTITIONS });
    const ledger = new Ledger('web', PARTITIONS);
    const load = new NumberedLoad(client, ledger);
    await until('the load goes on', () => load.acknowledged >= STEP);
    victim.cut();
    let missed = 0;
    try {
      await until('its replicas are out of sync', async () => {
        const { topics } = await client.admin.metadata({ topics: ['web'] });
        return topics[0]!.partitions.every(({ isr }) => !isr.includes(VICTIM));
      });
      const goal = load.acknowledged + STEP;
      await until('the load goes on', () => load.acknowledged >= goal);
      missed = await metadataOf(cluster.node(WITNESS));
    } finally {
      victim.heal();
    }
    // Before, it tells clients who was in sync when it was cut off.
    await until('it has heard what it missed', async () => (await metadataOf(cluster.node(VICTIM))) >= missed);
    await load.stop();
    const { failed, longestGapMs } = load.producer.metrics;
    if (failed > 0) throw new Error(`${failed} records failed: ${[...load.failures.keys()]}`);
    const bytes = await compareReplicas(cluster, client, 'web');
    await verify(client, ledger);
    return `${ledger.acknowledged} records, longest gap ${Math.round(longestGapMs)} ms, ${bytes} bytes equal`;
  },
});

export const nodeCutOff = cutOff('node-cut-off', CutNode.fromAll);
export const peerPortBlocked = cutOff('peer-port-blocked', CutNode.atItsPort);
