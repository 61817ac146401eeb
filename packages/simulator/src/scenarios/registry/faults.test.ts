import { Consumer } from '@moldau/client';
import { expect, test, vi } from 'vitest';
import { avro, ScriptedRegistry } from '../../testing/scripted-registry.ts';

const IDS = [1, 2, 3];

function isolate({ nodes }: ScriptedRegistry, id: number): void {
  for (const other of IDS.filter((each) => each !== id)) {
    nodes.network.cut(`n${id}`, `n${other}`);
    nodes.network.cut(`n${other}`, `n${id}`);
  }
}

test('a node that was cut off before the first write does not respond "not found" (SR4)', async () => {
  const registry = await ScriptedRegistry.start(3);
  const { leader } = registry.nodes.node('n1')!.quorum.status();
  const [isolated, other] = [registry.client(leader), registry.client((leader % 3) + 1)];
  expect(await isolated('GET /schemas/ids/1')).toBe(40403);
  isolate(registry, leader);
  expect(await isolated('GET /subjects')).toBe(50001);
  expect(await other('POST /subjects/a/versions', avro('R'))).toMatchObject({ id: 1 });
  expect(await isolated('GET /schemas/ids/1')).toBe(50001);
  registry.nodes.network.heal();
  expect(await isolated('GET /schemas/ids/1')).toEqual(avro('R'));
});

test('without a quorum, a node serves the ids and versions that it knows, and nothing else (SR5)', async () => {
  const registry = await ScriptedRegistry.start(3);
  const call = registry.client();
  await call('POST /subjects/a/versions', avro('R'));
  isolate(registry, 1);
  await registry.nodes.pass(30_000);
  expect(await call('GET /schemas/ids/1')).toEqual(avro('R'));
  expect(await call('GET /subjects/a/versions/1')).toMatchObject({ id: 1 });
  for (const line of ['GET /schemas/ids/2', 'GET /subjects/a/versions/latest', 'DELETE /subjects/a'])
    expect(await call(line), line).toBe(50001);
});

test('a change is made once, whenever its node is cut off', async () => {
  const registry = await ScriptedRegistry.start(3, { 'broker.session.timeout.ms': 60_000 });
  const { nodes } = registry;
  const skip = ['POST /moldau/next-id', { skip: 1 }] as const;
  let { nextId } = await registry.client()(...skip);
  const { leader } = nodes.node('n1')!.loader.image.topicNamed('__transaction_state')!.partitions[0]!;
  const writer = (leader % 3) + 1;
  // Each round cuts the node off one step later, until the change is complete before that.
  for (let [afterMs, wasCut] = [0, true]; wasCut; afterMs += 4) {
    let isDone = false;
    wasCut = false;
    nodes.scheduler.after(afterMs, nodes.scheduler.world, 'cut', () => {
      wasCut = !isDone;
      if (wasCut) isolate(registry, writer);
    });
    nodes.scheduler.after(afterMs + 6000, nodes.scheduler.world, 'heal', () => nodes.network.heal());
    expect(await registry.client(writer)(...skip), `after ${afterMs} ms`).toEqual({ nextId: ++nextId });
    isDone = true;
    await nodes.pass(6000);
  }
});

test('writers on all nodes take turns, even if a transaction is slow', async () => {
  const registry = await ScriptedRegistry.start(3);
  const skip = ['POST /moldau/next-id', { skip: 1 }] as const;
  await registry.client()(...skip);
  registry.nodes.network.intercept(() => 40);
  const statuses = await registry.onEach(IDS, async (call) => {
    const own: number[] = [];
    while (own.length < 8) own.push((await call(...skip)).status);
    return own;
  });
  expect(statuses.flat()).toEqual(Array(24).fill(200));
});

test('a store that fails to read its topic is named until it has loaded it again', async () => {
  const registry = await ScriptedRegistry.start();
  const [call, node] = [registry.client(), registry.nodes.node('n1')!];
  await call('POST /subjects/a/versions', avro('R'));
  const poll = vi.spyOn(Consumer.prototype, 'poll').mockRejectedValue(new Error('injected'));
  await registry.nodes.pass(3000);
  expect(node.stoppedParts).toMatchObject([
    { part: 'schema registry', reason: 'it cannot load _moldau-schemas: injected' },
  ]);
  poll.mockRestore();
  expect(await call('POST /subjects/b/versions', avro('S'))).toMatchObject({ id: 2 });
  expect(node.stoppedParts).toEqual([]);
});
