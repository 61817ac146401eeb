import type { Timers } from '@moldau/core';
import { methods, serveUnary } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { Cluster } from './cluster.ts';
import { startGroup } from './testing/group-harness.ts';
import type { Codec } from './topic/codec.ts';
import { topic } from './topic/topic.ts';

const GROUP = { group: 'billing', topics: ['web'], from: 'beginning' } as const;
const never = () => new Promise<never>(() => {});

/** Starts a client whose pending timers are known. Each of them would keep a real process alive. */
async function start() {
  const { world, brokers } = await startGroup(1, 3);
  const pending = new Set<object>();
  const timers: Timers = {
    at(deadline, callback) {
      const timer = world.ports.timers.at(deadline, () => {
        pending.delete(timer);
        callback();
      });
      pending.add(timer);
      return {
        cancel() {
          pending.delete(timer);
          timer.cancel();
        },
      };
    },
  };
  return { world, brokers, pending, client: new Cluster({ bootstrap: brokers.bootstrap }, { ...world.ports, timers }) };
}

test.each([
  [undefined, 30_000],
  [2000, 2000],
])(
  'with timeoutMs=%s, the consumers and producers of a client share %i ms in an outage',
  async (timeoutMs, totalMs) => {
    const { world, brokers, client } = await start();
    const producer = client.producer();
    await world.settle(producer.send({ topic: 'web', value: 'tea' }));
    let isHandling = false;
    const handle = () => {
      isHandling = true;
      return never();
    };
    void client.consumer({ topics: ['web'], from: 'beginning' }).run({ handle });
    await world.until(() => isHandling);
    for (const broker of brokers.live) brokers.frozen.add(broker);
    const sent = producer.send({ topic: 'web', value: 'cake' }).catch((error) => error);
    const began = world.now;
    await world.settle(client.close({ timeoutMs }));
    expect(world.now - began).toBeCloseTo(totalMs, -1);
    expect(await sent).toMatchObject({ error: 'REQUEST_TIMED_OUT' });
  },
);

test('a handler that never returns leaves the producers time to send their records', async () => {
  const { world, client } = await start();
  const producer = client.producer({ lingerMs: 60_000 });
  let sent: Promise<unknown> | undefined;
  const handle = () => {
    sent = producer.send({ topic: 'web', value: 'tea' });
    return never();
  };
  void client.consumer({ topics: ['web'], from: 'beginning' }).run({ handle });
  await world.until(() => sent !== undefined);
  await world.settle(client.close({ timeoutMs: 1000 }));
  expect(await sent).toMatchObject({ offset: 3 });
});

test.each<[string, (client: Cluster, hang: () => Promise<never>) => Promise<unknown>]>([
  ['the function of a transaction', (client, hang) => client.producer({ transactionalId: 'shop' }).transaction(hang)],
  ['a handler with a timeout', (client, handle) => client.consumer(GROUP).run({ handle, timeoutMs: 100_000 })],
  ['onAssigned', (client, onAssigned) => client.consumer({ ...GROUP, onAssigned }).poll()],
  [
    "a producer's codec",
    (client, encode) =>
      client
        .producer()
        .send(
          { topic: topic('web', { value: { encode, decode: String } as Codec<string> }), value: 'tea' },
          { timeoutMs: 100_000 },
        ),
  ],
  [
    "a consumer's codec",
    (client, decode) =>
      client.consumer({ ...GROUP, topics: [topic('web', { value: { encode: String, decode } })] }).poll(),
  ],
])('no timer outlives close while %s still waits', async (_, begin) => {
  const { world, client, pending } = await start();
  let isWaiting = false;
  begin(client, () => {
    isWaiting = true;
    return never();
  }).catch(() => {});
  await world.until(() => isWaiting);
  await world.settle(client.close({ timeoutMs: 1000 }));
  expect(pending.size).toBe(0);
});

test('a transaction whose producer is initialized at the end of close does not begin', async () => {
  const { world, brokers, client, pending } = await start();
  const { InitProducerId } = methods.Data;
  const late = serveUnary(InitProducerId, (_request, _peer, reply) => {
    world.after(950, () => reply(InitProducerId.response.create({ producerId: 1 })));
  });
  for (const [index, address] of brokers.bootstrap.entries())
    world.listen(address, new Map([...brokers.services(index + 1), [InitProducerId.path, late]]));
  const producer = client.producer({ transactionalId: 'shop' });
  const ended = producer.transaction(never).catch((error) => error);
  await world.settle(producer.close({ timeoutMs: 1000 }));
  await world.settle(client.close());
  expect(pending.size).toBe(0);
  expect(await ended).toMatchObject({ error: 'TRANSACTION_ABORTABLE' });
});

test('a revocation whose callback hangs leaves no timer after close', async () => {
  const { world, brokers, pending, client } = await start();
  brokers.create('wide', 2);
  let isRevoking = false;
  const onRevoked = () => {
    isRevoking = true;
    return never();
  };
  const subscription = { group: 'billing', topics: ['wide'] };
  const first = client.consumer({ ...subscription, onRevoked });
  void first.run({ handle() {} });
  await world.until(() => first.assignment.length === 2);
  void new Cluster({ bootstrap: brokers.bootstrap }, world.ports).consumer(subscription).run({ handle() {} });
  await world.until(() => isRevoking);
  await world.settle(client.close({ timeoutMs: 2000 }));
  await world.sleep(100);
  expect(pending.size).toBe(0);
});
