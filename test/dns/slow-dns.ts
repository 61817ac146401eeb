// Three nodes that reach each other by host name, and a name server that responds after 5 s. main.ts sets up the namespaces.
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, connect } from '@moldau/client';
import { NameServer } from './name-server.ts';

const DELAY_MS = 5000;
const WAIT_MS = 90_000;
/** Three nodes, this process and one command. Each may have one lookup of a name in progress. */
const PROCESSES = 5;
const IDS = [1, 2, 3];

const launcher = join(import.meta.dirname, '../../packages/cli/bin/moldau');
const directory = process.argv[2]!;
const clientAddress = (id: number) => `node-${id}.test:${9090 + id}`;
const peerAddress = (id: number) => `node-${id}.test:${9190 + id}`;

interface Process {
  readonly child: ChildProcess;
  readonly output: () => string;
}

function run(args: readonly string[]): Process {
  const child = spawn(launcher, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk) => {
      output += chunk;
    });
  return { child, output: () => output };
}

function startNode(id: number): Process {
  const settings = {
    'node.id': id,
    'cluster.id': 'MkU3OEVBNTcwNTJENDM2Qg',
    'controller.quorum.voters': IDS.map((voter) => `${voter}@${peerAddress(voter)}`).join(),
    listeners: `PLAINTEXT://127.0.0.1:${9090 + id}`,
    'advertised.listeners': `PLAINTEXT://${clientAddress(id)}`,
    'peer.listener': `127.0.0.1:${9190 + id}`,
    'advertised.peer.listener': peerAddress(id),
    'http.listener': `127.0.0.1:${9290 + id}`,
    'log.dirs': join(directory, String(id)),
  };
  return run(['server', ...Object.entries(settings).flatMap((pair) => ['--set', pair.join('=')])]);
}

async function step<Result>(name: string, work: () => Promise<Result>): Promise<Result> {
  const startedAt = performance.now();
  const result = await work();
  console.log(`${name}: ${((performance.now() - startedAt) / 1000).toFixed(1)} s`);
  return result;
}

async function until(condition: () => Promise<boolean>): Promise<void> {
  for (const end = performance.now() + WAIT_MS; !(await condition().catch(() => false)); await sleep(200))
    assert(performance.now() < end, `timed out; the nodes logged:\n${nodes.map(({ output }) => output()).join('\n')}`);
}

const page = (id: number, path: string) => fetch(`http://127.0.0.1:${9290 + id}/${path}`);

async function isInSync({ admin }: Cluster, replicas: number): Promise<boolean> {
  const { topics } = await admin.metadata({ topics: ['orders'] });
  return topics[0]!.partitions.every(({ isr }) => isr.length === replicas);
}

using nameServer = await NameServer.start();
const nodes = IDS.map(startNode);
try {
  await step('the nodes start with fast DNS', async () => {
    for (const id of IDS) await until(async () => (await page(id, 'readyz')).ok);
  });
  nameServer.delayMs = DELAY_MS;

  await using client = await step('the SDK connects', () => connect({ bootstrap: clientAddress(1) }));
  await step('a request to a broker whose name is new succeeds', () =>
    client.admin.describeConfigs([{ type: 'broker', name: '2' }]),
  );
  await client.admin.createTopic({ name: 'orders', partitions: 3, replicationFactor: 3 });
  const producer = client.producer();
  const send = () => Promise.all(IDS.map((id) => producer.send({ topic: 'orders', partition: id - 1, value: 'tea' })));
  await step('the SDK produces to each broker', send);
  for (const id of IDS) {
    const metrics = await (await page(id, 'metrics')).text();
    assert.doesNotMatch(metrics, /^moldau_record_streams\w*\{.*way="grpc".*\} [1-9]/m, 'a lane fell back to gRPC');
  }

  nodes[2]!.child.kill('SIGKILL');
  await step('a killed node leaves the ISR', () => until(() => isInSync(client, 2)));
  await send();
  nodes[2] = startNode(3);
  await step('the restarted node rejoins the ISR', () => until(() => isInSync(client, 3)));
  assert.match(nodes[2].output(), /the DNS lookup for node-\d\.test:\d+ did not finish within 2000 ms/);

  await step('the command line consumes', async () => {
    const args = ['consume', 'orders', '--from-beginning', '--max-messages', '6', '--bootstrap', clientAddress(3)];
    const { child, output } = run(args);
    assert.deepEqual([(await once(child, 'close'))[0], output()], [0, 'tea\n'.repeat(6)]);
  });
  assert(nameServer.maxConcurrent <= PROCESSES, `${nameServer.maxConcurrent} lookups of one name ran at once`);
} finally {
  for (const { child } of nodes) child.kill('SIGKILL');
}
