// Stores its offset together with its results, in a file with one line for each record of the only partition.
import { appendFileSync, readFileSync } from 'node:fs';
import { connect } from '@moldau/client';
import { workerOptions } from '../../kit/client-protocol.ts';

const [bootstrap, results, fate] = process.argv.slice(2) as [string, string, string];
const client = await connect({ bootstrap, ...workerOptions });
const consumer = client.consumer({
  group: 'readers',
  topics: ['orders'],
  maxPollRecords: 10,
  onAssigned: ([orders]) => consumer.seek(orders!, { offset: readFileSync(results, 'utf8').split('\n').length - 1 }),
});
for await (const records of consumer.batches()) {
  appendFileSync(results, records.map(({ value }) => `${value}\n`).join(''));
  if (fate === 'dies') process.kill(process.pid, 'SIGKILL');
  console.log('stored');
}
