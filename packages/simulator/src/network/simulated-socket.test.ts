import type { ByteReceiver, MessageStream } from '@moldau/core';
import { expect, test } from 'vitest';
import { Scheduler } from '../kernel/scheduler.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { SimulatedNetwork } from './simulated-network.ts';
import { KAFKA_METHOD, SimulatedSocket } from './simulated-socket.ts';

test('bytes fill the receive buffer, responses arrive in order, and end closes both sides', async () => {
  const scheduler = new Scheduler();
  const network = new SimulatedNetwork(scheduler, new SeededRandom(1));
  const [client, server] = [scheduler.begin('client'), scheduler.begin('server')];
  const room = Buffer.alloc(3);
  const pieces: string[] = [];
  const ends: string[] = [];
  const accept = (stream: MessageStream) => {
    const socket = new SimulatedSocket(stream, { localAddress: 'server:1', remoteAddress: 'client:0' });
    const receiver: ByteReceiver = {
      room,
      arrived(bytes) {
        pieces.push(room.toString('latin1', 0, bytes));
        if (pieces.join('') !== 'a request') return;
        socket.write([Buffer.from('a '), Buffer.from('response')]);
        socket.end();
      },
      drained() {},
      closed: () => void ends.push('server'),
    };
    socket.receive(receiver);
  };
  network.listen(server, 1, new Map([[KAFKA_METHOD, accept]]));
  const stream = network.transport(client).open('server:1', KAFKA_METHOD, 'data');
  let response = '';
  stream.receive({
    message(bytes) {
      response += bytes;
    },
    closed: ({ kind }) => void ends.push(`client ${kind}`),
  });
  for (const part of ['a req', 'uest']) stream.send(Buffer.from(part));
  await scheduler.runUntil(1000);
  expect(pieces).toEqual(['a r', 'eq', 'ues', 't']);
  expect(response).toBe('a response');
  expect(ends.sort()).toEqual(['client ok', 'server']);
});
