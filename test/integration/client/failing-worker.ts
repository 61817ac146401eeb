// Handles many keys concurrently, and fails for every hundredth record until that is redriven. Each handled record
// becomes a line: partition, offset, value.
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@moldau/client';
import { workerOptions } from '../../kit/client-protocol.ts';
import { printLine } from '../../kit/programs/print-line.ts';

const client = await connect({ bootstrap: process.argv[2]!, ...workerOptions });
const consumer = client.consumer({
  group: 'billing',
  topics: ['orders'],
  from: 'beginning',
  autoCommitIntervalMs: 20,
});
process.once('SIGTERM', () => client.close());

await consumer.run({
  concurrency: 16,
  by: 'key',
  retries: 1,
  deadLetterTopic: 'failed-orders',
  handle: async ({ partition, offset, value, headers }) => {
    await sleep(Math.random() * 4);
    const isRedriven = headers.some(([name]) => name === 'moldau.redriven');
    if (Number(value) % 100 === 0 && !isRedriven) throw new Error(`no ${value}`);
    printLine(`${partition} ${offset} ${value}`);
  },
});
