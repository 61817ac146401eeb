import { Ledger } from '../../kit/load/ledger.ts';
import { NumberedLoad } from '../../kit/load/numbered-load.ts';
import { verify } from '../../kit/load/verify.ts';
import { compareReplicas } from '../../kit/replica-bytes.ts';
import { until } from '../../kit/until.ts';
import type { Scenario } from '../scenario.ts';

const PARTITIONS = 6;
const BEFORE = 10_000;

/** All nodes are killed under load and restarted. The surviving producer must deliver every record. */
export const allKilled: Scenario = {
  name: 'all-killed',
  quick: true,
  async run(context) {
    const cluster = context.cluster();
    await cluster.up();
    const client = await cluster.connect();
    await client.admin.createTopic({ name: 'web', partitions: PARTITIONS });
    const ledger = new Ledger('web', PARTITIONS);
    const load = new NumberedLoad(client, ledger);
    await until(`${BEFORE} records are acknowledged`, () => load.acknowledged >= BEFORE);
    const { inFlight } = load;
    await cluster.killAll();
    const { acknowledged } = load;
    await cluster.up();
    await until('the producer resumes', () => load.acknowledged > acknowledged + BEFORE);
    await load.stop();
    const { failed } = load.producer.metrics;
    if (failed > 0) throw new Error(`${failed} records failed: ${[...load.failures.keys()]}`);
    const bytes = await compareReplicas(cluster, client, 'web');
    await verify(client, ledger);
    return `${ledger.acknowledged} records, ${inFlight} in flight at the kill, ${bytes} bytes equal`;
  },
};
