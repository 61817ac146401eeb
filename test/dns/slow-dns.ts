// Three nodes that reach each other by host name, and a name server that responds after 5 s. main.ts sets up the namespaces.

import assert from 'node:assert/strict';
import { type Cluster, connect } from '@moldau/client';
import type { NodeProcess } from '../kit/clusters/node-process.ts';
import { moldau, startReady } from '../kit/clusters/node-process.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { runAsProcess } from '../kit/programs/moldau.ts';
import { until } from '../kit/until.ts';
import { NameServer } from './name-server.ts';

const DELAY_MS = 5000;
/** Three nodes, this process and one command. Each may have one lookup of a name in progress. */
const PROCESSES = 5;
const IDS = [1, 2, 3];

const clientAddress = (id: number) => `node-${id}.test:${9090 + id}`;
const peerAddress = (id: number) => `node-${id}.test:${9190 + id}`;

function addNode(id: number): Promise<NodeProcess> {
  const settings = {
    'cluster.id': 'MkU3OEVBNTcwNTJENDM2Qg',
    'controller.quorum.voters': IDS.map((voter) => `${voter}@${peerAddress(voter)}`).join(),
    'advertised.listeners': `PLAINTEXT://${clientAddress(id)}`,
    'advertised.peer.listener': peerAddress(id),
  };
  return cluster.add(id, settings, { ports: [9090 + id, 9190 + id, 9290 + id], program: moldau });
}

async function step<Result>(name: string, work: () => Promise<Result>): Promise<Result> {
  const startedAt = performance.now();
  const result = await work();
  console.log(`${name}: ${((performance.now() - startedAt) / 1000).toFixed(1)} s`);
  return result;
}

async function isInSync({ admin }: Cluster, replicas: number): Promise<boolean> {
  const { topics } = await admin.metadata({ topics: ['orders'] });
  return topics[0]!.partitions.every(({ isr }) => isr.length === replicas);
}

using nameServer = await NameServer.start();
await using cluster = new ProcessCluster({ directory: process.argv[2]! });
const nodes = await Promise.all(IDS.map(addNode));
const third = cluster.node(3);
try {
  await step('the nodes start with fast DNS', () => startReady(...nodes));
  nameServer.delayMs = DELAY_MS;

  await using client = await step('the SDK connects', () => connect({ bootstrap: clientAddress(1) }));
  await step('a request to a broker whose name is new succeeds', () =>
    client.admin.describeConfigs([{ type: 'broker', name: '2' }]),
  );
  await client.admin.createTopic({ name: 'orders', partitions: 3, replicationFactor: 3 });
  const producer = client.producer();
  const send = () => Promise.all(IDS.map((id) => producer.send({ topic: 'orders', partition: id - 1, value: 'tea' })));
  await step('the SDK produces to each broker', send);
  for (const { http } of nodes) {
    const metrics = await (await fetch(`http://${http}/metrics`)).text();
    assert.doesNotMatch(metrics, /^moldau_record_streams\w*\{.*way="grpc".*\} [1-9]/m, 'a lane fell back to gRPC');
  }

  await third.end();
  await step('a killed node leaves the ISR', () => until('two replicas are in sync', () => isInSync(client, 2)));
  await send();
  third.launch();
  await step('the restarted node rejoins the ISR', () =>
    until('three replicas are in sync', () => isInSync(client, 3)),
  );
  assert.match(third.output, /the DNS lookup for node-\d\.test:\d+ did not finish within 2000 ms/);

  await step('the command line consumes', async () => {
    const args = ['consume', 'orders', '--from-beginning', '--max-messages', '6', '--bootstrap', clientAddress(3)];
    assert.deepEqual(await runAsProcess(args), { code: 0, stdout: 'tea\n'.repeat(6), stderr: '' });
  });
  assert(nameServer.maxConcurrent <= PROCESSES, `${nameServer.maxConcurrent} lookups of one name ran at once`);
} catch (error) {
  console.error(`the nodes logged:\n${nodes.map(({ log }) => log).join('\n')}`);
  throw error;
}
