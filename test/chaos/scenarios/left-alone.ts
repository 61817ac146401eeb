import { setTimeout as sleep } from 'node:timers/promises';
import { describeEpochs } from '../kit/describe-epochs.ts';
import type { Scenario } from '../scenario.ts';

const PARTITIONS = 6;
const ROUND_MS = 30_000;
const AT_ONCE = 100;
const VALUE = '.'.repeat(100);

/** Full load without faults, for 30 s per round. There must be no election, and no broker may be fenced. */
export const leftAlone: Scenario = {
  name: 'left-alone',
  async run(context) {
    const cluster = context.cluster();
    await cluster.up();
    const client = await cluster.connect();
    await client.admin.createTopic({ name: 'web', partitions: PARTITIONS });
    const before = await describeEpochs(client, 'web');
    const producer = client.producer();
    producer.on('error', () => {}); // counted below
    const end = performance.now() + context.rounds * ROUND_MS;
    for (let sent = 0; performance.now() < end; sent++) {
      if (!producer.enqueue({ topic: 'web', partition: sent % PARTITIONS, value: VALUE })) await producer.room();
      else if (sent % AT_ONCE === 0) await sleep(0);
    }
    await producer.flush();
    const { acknowledged, failed, longestGapMs } = producer.metrics;
    if (failed > 0) throw new Error(`${failed} records failed`);
    const after = await describeEpochs(client, 'web');
    if (after !== before) throw new Error(`elections or fencings: ${before} became ${after}`);
    return `${acknowledged} records in ${(context.rounds * ROUND_MS) / 60_000} min, longest gap ${Math.round(longestGapMs)} ms`;
  },
};
