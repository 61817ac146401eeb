// Outages and name clashes of topologies, schedulers and redrives, on the simulator's clock.

import { bytes, topic } from '@moldau/client';
import { runSource } from '@moldau/connectors';
import { sleep } from '@moldau/core';
import { Scheduler, Topology } from '@moldau/processing';
import { expect, test, vi } from 'vitest';
import { ProgressStore } from '../../../packages/client/src/redrive/progress-store.ts';
import { MemoryStateDirectory } from '../../../packages/processing/src/state/memory-state-directory.ts';
import { PEER_PORT } from '../../../packages/simulator/src/cluster/node-options.ts';
import { ScriptedNodes } from '../../../packages/simulator/src/cluster/scripted-nodes.ts';
import { NumberSource, start } from '../../kit/connectors/runners.ts';

const SETTINGS = {
  'node.id': 1,
  'controller.quorum.voters': `1@a:${PEER_PORT}`,
  'default.replication.factor': 2,
  'offsets.topic.num.partitions': 1,
  'offsets.topic.replication.factor': 1,
  'transaction.state.log.num.partitions': 1,
  'transaction.state.log.replication.factor': 1,
  'transaction.state.log.min.isr': 1,
};
const SECOND_BROKER = { type: 'broker', name: '2' } as const;
const inMemory = async () => new MemoryStateDirectory();

/** Node `a` has the coordinators and `input` with one record. Node `b` has only `output`. */
async function startNodes(): Promise<ScriptedNodes> {
  const nodes = new ScriptedNodes();
  nodes.start('a', SETTINGS);
  await nodes.ready('a');
  await nodes.asClient('a', async (client) => {
    await client.admin.createTopic({ name: 'input', assignment: [[1]] });
    await client.producer({ transactionalId: 'first' }).transaction((tx) => tx.send({ topic: 'input', value: '0' }));
    await client.admin.alterGroupOffsets('first', [{ topic: 'input', partition: 0, offset: 0 }]);
  });
  nodes.start('b', { ...SETTINGS, 'node.id': 2, 'process.roles': 'broker' });
  await nodes.ready('b');
  await nodes.asClient('a', ({ admin }) => admin.createTopic({ name: 'output', assignment: [[2]] }));
  return nodes;
}

async function cordonSecondBroker(nodes: ScriptedNodes): Promise<void> {
  await nodes.asClient('a', ({ admin }) => admin.alterConfigs(SECOND_BROKER, { set: { 'cordoned.log.dirs': '*' } }));
}

function copying(name: string): Topology {
  const app = new Topology(name, inMemory);
  app.stream(topic('input', { value: bytes })).to(topic('output', { value: bytes }));
  return app;
}

function outageEvents(app: Topology): string[] {
  const events: string[] = [];
  app.on('stalled', ({ error }) => events.push(error.message)).on('recovered', () => events.push('recovered'));
  return events;
}

test('a topology reports an unavailable output partition, and its return', async () => {
  const [nodes, app] = [await startNodes(), copying('copy')];
  const events = outageEvents(app);
  await cordonSecondBroker(nodes);
  nodes.machine('b').pause(20_000);
  await nodes.pass(12_000);
  nodes.startClient('application', ['a'], (client) => app.run(client));
  await nodes.until('the topology has recovered', () => events.includes('recovered'));
  expect(events).toEqual([expect.stringContaining('output-0'), 'recovered']);
});

test('a scheduler waits while too few brokers can take its topics, unless the user chose the count', async () => {
  const nodes = await startNodes();
  await cordonSecondBroker(nodes);
  const chosen = new Scheduler('chosen', { replicationFactor: 2 }, inMemory, () => 0);
  await expect(nodes.asClient('a', (client) => chosen.run(client, { stateDir: 'state' }))).rejects.toThrow(
    'INVALID_REPLICATION_FACTOR',
  );

  const jobs = new Scheduler('jobs', {}, inMemory, () => 0);
  const events = outageEvents(jobs);
  nodes.startClient('application', ['a'], (client) => jobs.run(client, { stateDir: 'state' }));
  await nodes.until('the scheduler has stalled', () => events.length > 0);
  await nodes.asClient('a', ({ admin }) => admin.alterConfigs(SECOND_BROKER, { remove: ['cordoned.log.dirs'] }));
  await nodes.until('the scheduler runs', () => jobs.status().tasks[0]?.phase === 'running');
  expect(events).toEqual([expect.stringMatching(/cannot create jobs.requests.*cordoned/), 'recovered']);
});

test('a topology neither takes over nor resets the tasks topic of a source with its name', async () => {
  const [nodes, app] = [await startNodes(), copying('shop')];
  const countTo = (count: number) =>
    nodes.asClient('a', async (client, ports) => {
      const source = new NumberSource('input', count);
      await using _ = start((options) => runSource(client, 'shop', source, options));
      while (source.confirmed < count) await sleep(ports, 100);
    });
  await countTo(3);
  await expect(nodes.asClient('a', (client) => app.run(client))).rejects.toThrow('shop.tasks belongs to a source');
  await expect(nodes.asClient('a', (client) => app.reset(client))).rejects.toThrow('shop.tasks belongs to a source');
  await countTo(4);
});

test('an aborted redrive ends during an outage, and leaves its unsent letters to the next one', async () => {
  const [nodes, stop] = [await startNodes(), new AbortController()];
  const errors: string[] = [];
  nodes.startClient('application', ['a'], async (client) => {
    const plan = await client.planRedrive('input', { to: 'output' });
    // The outage begins when the redrive has read the letter, and has not sent it yet.
    const refresh = vi.spyOn(ProgressStore.prototype, 'refresh').mockImplementation(function (this: ProgressStore) {
      refresh.mockRestore();
      nodes.machine('a').pause(35_000);
      stop.abort();
      return this.refresh();
    });
    await plan.execute({ signal: stop.signal }).catch((error) => errors.push(error.message));
  });
  await nodes.until('the redrive has ended', () => errors.length > 0);
  expect(errors).toEqual([expect.stringContaining('aborted while the brokers did not respond')]);
  await nodes.pass(20_000);
  const next = nodes.asClient('a', async (client) => (await client.planRedrive('input', { to: 'output' })).execute());
  expect(await next).toEqual({ sent: 1, rejected: 0 });
});
