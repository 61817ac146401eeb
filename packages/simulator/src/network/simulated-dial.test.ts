import type { MessageStream } from '@moldau/core';
import { expect, test } from 'vitest';
import { Scheduler } from '../kernel/scheduler.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { simulatedDial } from './simulated-dial.ts';
import { SimulatedNetwork } from './simulated-network.ts';
import { KAFKA_METHOD } from './simulated-socket.ts';

test.each([
  ['server:1', 'a request', undefined],
  ['server:2', '', { kind: 'unreachable', message: 'server:2: connection refused' }],
])('a connection to %s carries its bytes, or names why it failed', async (address, echoed, failure) => {
  const scheduler = new Scheduler();
  const network = new SimulatedNetwork(scheduler, new SeededRandom(1));
  const echo = (peer: MessageStream) =>
    peer.receive({
      message(bytes) {
        peer.send(Buffer.from(bytes));
        peer.end();
      },
      closed() {},
    });
  network.listen(scheduler.begin('server'), 1, new Map([[KAFKA_METHOD, echo]]));
  const stream = simulatedDial(network.transport(scheduler.begin('client')))(address, undefined);
  const room = Buffer.alloc(4);
  let received = '';
  const ends: unknown[] = [];
  stream.receive({
    room,
    arrived(bytes) {
      received += room.toString('latin1', 0, bytes);
    },
    drained() {},
    closed: () => void ends.push(stream.failure),
  });
  stream.write([Buffer.from('a req'), Buffer.from('uest')]);
  await scheduler.runUntil(1000);
  expect([received, ends]).toEqual([echoed, [failure]]);
});
