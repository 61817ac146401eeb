import { connect } from '@moldau/client';
import { percentile } from './statistics.ts';
import { startMoldau } from './systems/start-moldau.ts';

const TOPIC = 'orders';
const UNCOUNTED = 200;
const COUNTED = 500;

/** How long transactions of one record take on three nodes that flush, one after the other. Empty ones ask no broker. */
export async function timeTransactions(): Promise<string> {
  const system = await startMoldau(3, 'fsync');
  try {
    await using client = await connect({ bootstrap: system.bootstrap });
    await client.admin.createTopic({ name: TOPIC, partitions: 1 });
    const producer = client.producer({ transactionalId: 'timed', lingerMs: 0 });
    const delays: number[] = [];
    for (let i = -UNCOUNTED; i < COUNTED; i++) {
      const start = performance.now();
      await producer.transaction((tx) => void tx.send({ topic: TOPIC, value: 'tea' }));
      if (i >= 0) delays.push(performance.now() - start);
    }
    const [p50, p99] = [0.5, 0.99].map((part) => percentile(delays, part).toFixed(1));
    return `the SDK, fsync, 1 record each time: p50 ${p50} ms, p99 ${p99} ms`;
  } finally {
    await system.stop();
  }
}
