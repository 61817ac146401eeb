import type { MessageStream, Services, StreamHandler } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { Scheduler } from '../kernel/scheduler.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { ORDINARY_NETWORK, SimulatedNetwork } from './simulated-network.ts';

/** Logs every callback. */
function recorder(log: string[]): StreamHandler {
  return {
    message: (bytes) => void log.push(bytes.toString()),
    ended: () => void log.push('ended'),
    drained: () => void log.push('drained'),
    closed: (end) => void log.push(`closed ${end.kind}`),
  };
}

function twoMachines(seed: number, accept: (stream: MessageStream) => void) {
  const scheduler = new Scheduler();
  const network = new SimulatedNetwork(scheduler, new SeededRandom(seed), { ...ORDINARY_NETWORK, creditBytes: 10 });
  const [a, b] = [scheduler.begin('a'), scheduler.begin('b')];
  const services: Services = new Map([['/Test/Talk', accept]]);
  network.listen(b, 1, services);
  const open = (log: string[], method = '/Test/Talk', address = 'b:1') => {
    const stream = network.transport(a).open(address, method, 'data');
    stream.receive(recorder(log));
    return stream;
  };
  return { scheduler, network, a, b, open };
}

describe('a simulated stream', () => {
  test('keeps its order when an interceptor delays a message', async () => {
    const client: string[] = [];
    const { scheduler, network, open } = twoMachines(1, (stream) => {
      for (const text of ['late', 'next']) stream.send(Buffer.from(text));
    });
    network.intercept((_, bytes) => (bytes.toString() === 'late' ? 1000 : 0));
    open(client);
    await scheduler.runUntil(999);
    expect(client).toEqual([]);
    await scheduler.runUntil(2000);
    expect(client).toEqual(['late', 'next']);
  });

  test('carries messages in order both ways and ends for both when the server ends it', async () => {
    const [client, server]: [string[], string[]] = [[], []];
    const { scheduler, open } = twoMachines(1, (stream) => {
      stream.receive({
        ...recorder(server),
        ended() {
          server.push('ended');
          for (const response of ['x', 'y']) stream.send(Buffer.from(response));
          stream.end();
        },
      });
    });
    const stream = open(client);
    for (const text of ['1', '2', '3']) stream.send(Buffer.from(text));
    stream.end();
    await scheduler.runUntil(1000);
    expect(server).toEqual(['1', '2', '3', 'ended', 'closed ok']);
    expect(client).toEqual(['x', 'y', 'closed ok']);
  });

  test('reports when its credit is exhausted and when it is available again', async () => {
    const [client, server]: [string[], string[]] = [[], []];
    let accepted: MessageStream | undefined;
    const { scheduler, open } = twoMachines(1, (stream) => {
      accepted = stream;
      stream.receive(recorder(server));
      stream.pause();
    });
    const stream = open(client);
    expect(stream.send(Buffer.from('small'))).toBe(true);
    expect(stream.send(Buffer.from('too much'))).toBe(false);
    await scheduler.runUntil(100);
    expect([client, server]).toEqual([[], []]);
    accepted?.resume();
    await scheduler.runUntil(200);
    expect([client, server]).toEqual([['drained'], ['small', 'too much']]);
  });

  test('a break lets a prefix through, maybe late, and both sides are notified once', async () => {
    const outcomes = new Set<number>();
    for (let seed = 0; seed < 50; seed++) {
      const [client, server]: [string[], string[]] = [[], []];
      const { scheduler, network, open } = twoMachines(seed, (stream) => stream.receive(recorder(server)));
      const stream = open(client);
      await scheduler.runUntil(10);
      for (const text of ['1', '2', '3']) stream.send(Buffer.from(text));
      expect(network.breakConnections('a', 'b')).toBe(1);
      stream.send(Buffer.from('into the void'));
      await scheduler.runUntil(20_000);
      expect(client).toEqual(['closed unavailable']);
      expect(server.pop()).toBe('closed unavailable');
      expect(server).toEqual(['1', '2', '3'].slice(0, server.length));
      outcomes.add(server.length);
    }
    expect([...outcomes].sort()).toEqual([0, 1, 2, 3]);
  });

  test('a short one-way cut only delays; a long one breaks the connection', async () => {
    const [client, server]: [string[], string[]] = [[], []];
    const { scheduler, network, open } = twoMachines(3, (stream) => stream.receive(recorder(server)));
    const stream = open(client);
    await scheduler.runUntil(10);
    network.cut('a', 'b');
    for (const text of ['1', '2']) stream.send(Buffer.from(text));
    await scheduler.runUntil(1000);
    expect(server).toEqual([]);
    network.heal();
    await scheduler.runUntil(2000);
    expect(server).toEqual(['1', '2']);
    network.cut('a', 'b');
    await scheduler.runUntil(20_000);
    expect([client, server]).toEqual([['closed unavailable'], ['1', '2', 'closed unavailable']]);
  });

  test('an unknown method, a closed port and a dead process each show as the end of the stream', async () => {
    const { scheduler, network, b, open } = twoMachines(1, (stream) => stream.receive(recorder([])));
    const [unknown, closedPort, crashed]: [string[], string[], string[]] = [[], [], []];
    open(unknown, '/Test/Nothing');
    open(closedPort, '/Test/Talk', 'b:2');
    open(crashed);
    await scheduler.runUntil(50);
    b.alive = false;
    network.ended(b, 'process');
    await scheduler.runUntil(20_000);
    expect([unknown, closedPort, crashed]).toEqual([
      ['closed unimplemented'],
      ['closed unreachable'],
      ['closed unavailable'],
    ]);
  });

  test.each(['process', 'power', 'reset', 'cancel'] as const)(
    'a server that accepts it after it has broken (%s) reads its messages and is then notified',
    async (how) => {
      const server: string[] = [];
      const { scheduler, network, a, b, open } = twoMachines(1, (stream) => stream.receive(recorder(server)));
      scheduler.hold(b, 1000);
      const stream = open([]);
      stream.send(Buffer.from('1'));
      await scheduler.runUntil(900);
      // A paused or dead client does not close its own side before the server resumes.
      scheduler.hold(a, 1000);
      if (how === 'cancel') stream.cancel();
      else if (how === 'reset') network.breakConnections('a', 'b');
      else {
        a.alive = false;
        network.ended(a, how);
      }
      await scheduler.runUntil(2000);
      expect(server.includes('closed unavailable')).toBe(how !== 'power');
      await scheduler.runUntil(20_000);
      expect(server).toEqual(['1', 'closed unavailable']);
    },
  );

  test('cancel ends it for both', async () => {
    const [client, server]: [string[], string[]] = [[], []];
    const { scheduler, open } = twoMachines(1, (stream) => stream.receive(recorder(server)));
    const stream = open(client);
    await scheduler.runUntil(10);
    stream.cancel();
    await scheduler.runUntil(20);
    expect([client, server]).toEqual([['closed cancelled'], ['closed cancelled']]);
  });
});
