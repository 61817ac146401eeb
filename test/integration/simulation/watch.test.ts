// Tests `Broker.Watch` on complete nodes, and how the console reports a node that is paused, dead or lacks the method.
import { type Ports, uuidToBytes } from '@moldau/core';
import { type messages, methods, openStream } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { NodeWatch } from '../../../packages/console/src/glass/node-watch.ts';
import { startScenario } from './start-scenario.ts';

async function scenario() {
  const { world, scheduler, workload, history } = startScenario(
    1,
    { nodes: 4, voters: 1, separateRoles: true, settings: {} },
    (check) => {
      throw new Error(check);
    },
  );
  await scheduler.runUntil(20_000, () => history.acknowledgedCount > 20);
  let ports!: Ports;
  world.addClient().start((given) => {
    ports = given;
  });
  const pass = (ms: number) => scheduler.runUntil(scheduler.now + ms);
  await pass(1);
  return { world, workload, ports, pass, place: { topicId: workload.topic!.id, partition: 0 } };
}

function watch({ transport }: Ports, node: number, request: messages.peer.WatchRequest) {
  const received = { responses: [] as messages.peer.WatchResponse[], end: undefined as unknown };
  const stream = openStream(transport, `node-${node}:9093`, methods.Broker.Watch, 'control', {
    message: (response) => received.responses.push(response),
    closed: (end) => Object.assign(received, { end }),
  });
  stream.send(request);
  return Object.assign(received, { stream });
}

test('a node reports its replicas at the requested rate, sends only heartbeats while they are idle, and stops when canceled', async () => {
  const { world, workload, ports, pass, place } = await scenario();
  const partitions = [9, 0].map((partition) => ({ topicId: uuidToBytes(place.topicId), partition }));
  const leader = world.monitor.image.partition(place.topicId, 0)!.leader;
  const [broker, controller] = [leader, 1].map((node) => watch(ports, node, { partitions, pauseMs: 50 }));
  await pass(1000);
  expect(broker!.responses.length).toBeGreaterThan(12);
  expect(broker!.responses.length).toBeLessThanOrEqual(21);
  const [first, last] = [broker!.responses[0]!.replicas, broker!.responses.at(-1)!.replicas];
  expect(last).toMatchObject([{ place: 1, role: 'leader', epochs: [{ epoch: 0, startOffset: 0 }] }]);
  expect(last[0]!.highWatermark).toBeGreaterThan(first[0]!.highWatermark);
  expect(controller!.responses.at(-1)).toMatchObject({
    replicas: [],
    member: { role: 'leader', isVoter: true, votedFor: 1 },
  });

  workload.stop();
  await pass(2000);
  broker!.responses.length = 0;
  await pass(1000);
  expect(broker!.responses.length).toBeGreaterThanOrEqual(4);
  expect(broker!.responses.length).toBeLessThan(10);

  const { quorum } = world.members[leader - 1]!.running!.node;
  broker!.stream.cancel();
  await pass(100);
  quorum.own = () => expect.unreachable('the node still samples its state');
  await pass(1000);
});

test('a request for too many partitions is rejected', async () => {
  const { ports, pass } = await scenario();
  const received = watch(ports, 2, {
    partitions: new Array(1001).fill({ topicId: Buffer.alloc(16), partition: 0 }),
    pauseMs: 0,
  });
  await pass(500);
  expect(received).toMatchObject({
    responses: [],
    end: { kind: 'failed', message: expect.stringContaining('the limit is 1000') },
  });
});

test('the console distinguishes a paused node, a dead node and a node of an older version', async () => {
  const { world, ports, pass, place } = await scenario();
  const statesAt = (address: string) => {
    const watch = new NodeWatch(ports);
    return async (ms: number) => {
      const states = new Set<string>();
      for (let time = 0; time < ms; time += 100, await pass(100))
        states.add(watch.state({ address, partitions: [place] }));
      return [...states];
    };
  };
  const states = statesAt('node-2:9093');
  const { machine } = world.members[1]!;
  expect(await states(2000)).toEqual(['awaited', 'heard']);
  machine.pause(2000);
  expect(await states(1900)).toEqual(['heard', 'silent']);
  expect(await states(1000)).toEqual(['silent', 'heard']);
  machine.crash('process');
  expect(await states(2000)).toEqual(['heard', 'gone']);
  world.start(machine);
  expect(await states(3000)).toEqual(['gone', 'heard']);
  expect(await statesAt('node-2:9092')(1000)).toEqual(['awaited', 'older']); // the client port has no Watch method either
});
