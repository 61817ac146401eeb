import { Ledger } from '../../kit/load/ledger.ts';
import { NumberedLoad } from '../../kit/load/numbered-load.ts';
import { verify } from '../../kit/load/verify.ts';
import { compareReplicas } from '../../kit/replica-bytes.ts';
import { until } from '../../kit/until.ts';
import type { Scenario } from '../scenario.ts';

const PARTITIONS = 6;
const IN_FLIGHT = 1000;

/** The leader of partition 0 is killed under load. Another broker must take over, and the old leader must catch up. */
export const leaderKilled: Scenario = {
  name: 'leader-killed',
  quick: true,
  async run({ cluster: make, quick }) {
    const count = quick ? 50_000 : 200_000;
    const cluster = make();
    await cluster.up();
    const client = await cluster.connect();
    await client.admin.createTopic({ name: 'web', partitions: PARTITIONS });
    const ledger = new Ledger('web', PARTITIONS);
    const load = new NumberedLoad(client, ledger, { count });
    const before = await leaderOfFirst();
    await until('a third is acknowledged and enough records are in flight', () => {
      if (load.acknowledged > count * 0.7) throw new Error(`only ${load.inFlight} records were in flight`);
      return load.acknowledged > count * 0.3 && load.inFlight >= IN_FLIGHT;
    });
    const { inFlight } = load;
    await cluster.kill(before.leader);
    await load.done();
    const { longestGapMs, retries, failed } = load.producer.metrics;
    if (failed > 0) throw new Error(`${failed} records failed: ${[...load.failures.keys()]}`);
    const after = await leaderOfFirst();
    if (after.leaderEpoch <= before.leaderEpoch || after.leader === before.leader || after.isr.length !== 2)
      throw new Error(`no new leader: ${JSON.stringify(after)}`);
    await verify(client, ledger);

    await cluster.start(before.leader);
    const bytes = await compareReplicas(cluster, client, 'web');
    await verify(client, ledger);
    return `${count} records, ${inFlight} in flight at the kill, longest gap ${Math.round(longestGapMs)} ms, ${retries} retries, ${bytes} bytes equal`;

    async function leaderOfFirst() {
      const { topics } = await client.admin.metadata({ topics: ['web'] });
      return topics[0]!.partitions[0]!;
    }
  },
};
