import type { SeededRandom } from '@moldau/simulator';
import type { NodeProcess } from '../../kit/clusters/node-process.ts';
import { Ledger } from '../../kit/load/ledger.ts';
import { NumberedLoad } from '../../kit/load/numbered-load.ts';
import { verify } from '../../kit/load/verify.ts';
import { allInSync } from '../kit/all-in-sync.ts';
import { deleteAll } from './churn.ts';
import { PARTITIONS } from './oracles.ts';
import type { Soak } from './workload.ts';

const MB = 1e6;
const TOPIC = 'burst';
const BURST_BYTES = 150 * MB;
const VALUE_BYTES = 20_000;
const DISK_BYTES_PER_SECOND = 15 * MB;
const FLUSH_MS = [0, 50] as const;

/**
 * A producer writes two bursts faster than the slowed disks accept them. `lagging` misses the first, and copies it
 * during the second. A consumer then reads the whole backlog. No record may fail.
 */
export async function overload({ nodes, monitor }: Soak, lagging: NodeProcess, random: SeededRandom): Promise<void> {
  await using owner = new AsyncDisposableStack();
  const client = await nodes.connect(owner, 'burst');
  await client.admin.createTopic({ name: TOPIC, partitions: PARTITIONS.length });
  const ledger = new Ledger(TOPIC, PARTITIONS.length, VALUE_BYTES);
  const burst = async () => {
    const load = new NumberedLoad(client, ledger, { count: BURST_BYTES / VALUE_BYTES, bufferMemory: 32 * MB });
    await load.done();
    for (const [error, count] of load.failures) monitor.fail('a burst', `${count} records failed with ${error}`);
  };
  {
    using _slow = nodes.slowDown({
      bytesPerSecond: DISK_BYTES_PER_SECOND,
      paidBy: random.pick(['writes', 'flushes'] as const),
      flushMs: random.between(...FLUSH_MS),
    });
    await nodes.stop(lagging, 'SIGKILL');
    await burst();
    await Promise.all([nodes.start(lagging), burst()]);
    await allInSync(nodes.operator);
  }
  await verify(client, ledger).catch((error) => monitor.fail('the backlog', error));
  await monitor.retry(`${TOPIC} is deleted`, () => deleteAll(client, TOPIC));
}
