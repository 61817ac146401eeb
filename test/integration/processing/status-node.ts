// A simulated node on which the tests of status reports run applications, and read their state.
import { Cluster, json, text, topic } from '@moldau/client';
import type { Ports } from '@moldau/core';
import { KafkaTransport } from '@moldau/kafka-transport';
import { type ApplicationLookup, describeApplication } from '@moldau/operations';
import { Topology, type TopologyRunOptions } from '@moldau/processing';
import { expect } from 'vitest';
import { applicationLookup } from '../../../packages/cli/src/client/application-lookup.ts';
import { MemoryStateDirectory } from '../../../packages/processing/src/state/memory-state-directory.ts';
import { CLIENT_PORT, PEER_PORT } from '../../../packages/simulator/src/cluster/node-options.ts';
import { ScriptedNodes } from '../../../packages/simulator/src/cluster/scripted-nodes.ts';

export const MINUTE = 60_000;
export const codecs = { key: text, value: json<number>() };
export const input = topic('in', codecs);
export const output = topic('out', codecs);
export const inMemory = async () => new MemoryStateDirectory();
export const SETTINGS = {
  'node.id': 1,
  'controller.quorum.voters': `1@a:${PEER_PORT}`,
  'offsets.topic.num.partitions': 1,
  'offsets.topic.replication.factor': 1,
  'transaction.state.log.num.partitions': 1,
  'transaction.state.log.replication.factor': 1,
  'transaction.state.log.min.isr': 1,
};

export function overKafka(ports: Ports): Cluster {
  const bootstrap = [`a:${CLIENT_PORT}`];
  const settings = { bootstrapServers: bootstrap, requestTimeoutMs: 30_000 };
  const transport = new KafkaTransport(ports, { settings, idleMs: MINUTE, metadataMaxAgeMs: 30_000 });
  return new Cluster({ bootstrap }, { ...ports, transport, isKafka: true });
}

export async function startNode() {
  const nodes = new ScriptedNodes();
  nodes.start('a', SETTINGS);
  await nodes.ready('a');
  const as = <Result>(work: (client: Cluster, ports: Ports) => Promise<Result>) => nodes.asClient('a', work);
  await as(({ admin }) => admin.createTopics(['in', 'out', 'letters'].map((name) => ({ name, partitions: 2 }))));
  const read = <Result>(work: (lookup: ApplicationLookup) => Promise<Result>) =>
    as((client, { clock }) =>
      work({ ...applicationLookup(client), signal: new AbortController().signal, now: () => clock.wall() }),
    );
  const describe = (name = 'app') => read((lookup) => describeApplication(lookup, name));
  /** Resolves to the first description with this state, and fails if that takes longer. */
  const reaches = async (state: string, withinMs: number) => {
    for (const until = nodes.scheduler.now + withinMs; ; await nodes.pass(5000)) {
      const described = await describe().catch(() => undefined);
      if (described?.state === state) return described;
      if (nodes.scheduler.now >= until) expect.unreachable(`it is ${described?.state}: ${described?.cause}`);
    }
  };
  const ends: string[] = [];
  const start = (machine: string, run: (client: Cluster, signal: AbortSignal, ports: Ports) => Promise<void>) => {
    const ending = new AbortController();
    nodes.startClient(machine, ['a'], (client, ports) =>
      run(client, ending.signal, ports).then(
        () => ends.push('stopped'),
        (error) => ends.push(error.message),
      ),
    );
    return ending;
  };
  const run = (machine: string, app: Topology, options: TopologyRunOptions = {}) =>
    start(machine, (client, signal) => app.run(client, { stateDir: 'state', signal, ...options }));
  const send = (...values: number[]) =>
    as((client) => client.producer().sendMany(values.map((value) => ({ topic: input, key: 'k', value }))));
  const topics = async () => (await as(({ admin }) => admin.metadata())).topics.map(({ name }) => name);
  return { nodes, as, read, describe, reaches, start, run, send, ends, topics };
}

/** It fails at a negative number. */
export function checking(): Topology {
  const app = new Topology('app', inMemory);
  const check = (value: number) => {
    if (value < 0) throw new RangeError(`secret ${value}`);
    return value;
  };
  app.stream(input).map(check).to(output);
  return app;
}

export function hanging(timeoutMs: number): Topology {
  const app = new Topology('app', inMemory);
  app
    .stream(input)
    .mapAsync(() => new Promise<number>(() => {}), { timeoutMs })
    .to(output);
  return app;
}
