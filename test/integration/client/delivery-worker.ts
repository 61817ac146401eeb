// A consumer in its own process. On request it kills itself at the worst moment of its first batch. Each
// record that it handles becomes a line of its output.
import { connect } from '@moldau/client';
import { workerOptions } from '../../kit/client-protocol.ts';
import { printLine } from '../../kit/programs/print-line.ts';

const [bootstrap, promise, fate] = process.argv.slice(2);
const client = await connect({ bootstrap: bootstrap!, ...workerOptions });
const consumer = client.consumer({
  group: 'readers',
  topics: ['orders'],
  from: 'beginning',
  maxPollRecords: 10,
  enableAutoCommit: promise === 'at least once, by itself',
});

const handle = (records: Iterable<{ readonly value: Buffer | null }>) => {
  for (const { value } of records) printLine(String(value));
};
const worstMoment = () => {
  if (fate === 'dies') process.kill(process.pid, 'SIGKILL');
};

for await (const records of consumer.batches()) {
  if (promise === 'at most once') {
    await consumer.commit();
    worstMoment();
    handle(records);
  } else {
    handle(records);
    worstMoment();
    if (promise === 'at least once') await consumer.commit();
  }
}
