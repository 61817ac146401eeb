import { connect } from '@moldau/client';
import { percentile } from './statistics.ts';
import { startMoldau } from './systems/start-moldau.ts';

const TOPIC = 'orders';
const UNCOUNTED = 200;
const COUNTED = 500;

/** How long the smallest transactions of the SDK take on three nodes that flush, one after the other. */
export async function timeTransactions(): Promise<string> {
  const system = await startMoldau(3, 'fsync');
  try {
    await using client = await connect({ bootstrap: system.bootstrap });
    await client.admin.createTopic({ name: TOPIC, partitions: 1 });
    const producer = client.producer({ transactionalId: 'timed', lingerMs: 0 });
    const lines: string[] = [];
    for (const values of [['tea'], []]) {
      const delays: number[] = [];
      for (let i = -UNCOUNTED; i < COUNTED; i++) {
        const start = performance.now();
        await producer.transaction((tx) => {
          for (const value of values) tx.send({ topic: TOPIC, value });
        });
        if (i >= 0) delays.push(performance.now() - start);
      }
      const [p50, p99] = [0.5, 0.99].map((part) => percentile(delays, part).toFixed(1));
      lines.push(`the SDK, fsync, ${values.length} records each time: p50 ${p50} ms, p99 ${p99} ms`);
    }
    return lines.join('\n');
  } finally {
    await system.stop();
  }
}
