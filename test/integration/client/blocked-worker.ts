// A consumer whose handler blocks the event loop for longer than the broker's keepalive timeout.
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@moldau/client';
import { workerOptions } from '../../kit/client-protocol.ts';

const client = await connect({ bootstrap: process.argv[2]!, ...workerOptions });
const consumer = client.consumer({
  group: 'slow',
  topics: ['orders'],
  from: 'beginning',
  onLost: () => console.log('lost'),
});
for await (const { value } of consumer) {
  if (String(value) === '0') Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 25_000);
  console.log(String(value));
  await sleep(500); // Lets the consumer process what has happened meanwhile.
}
