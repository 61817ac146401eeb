import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import type { NodeProcess } from '../../kit/clusters/node-process.ts';
import { moldau } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { BackgroundProgram } from '../../kit/programs/background-program.ts';

/** The broker settings that Sarama's tests expect. */
const SETTINGS = {
  'process.roles': 'broker,controller',
  'cluster.id': 'AAAAAAAAAAAAAAAAAAAAQQ',
  'auto.create.topics.enable': false,
  'group.initial.rebalance.delay.ms': 0,
  'replica.selector.class': 'org.apache.kafka.common.replica.RackAwareReplicaSelector',
  'default.replication.factor': 2,
  'offsets.topic.replication.factor': 2,
  'transaction.state.log.replication.factor': 2,
  'transaction.state.log.min.isr': 1,
};

/**
 * Three nodes, each in its own rack and behind a Toxiproxy proxy. They run as `moldau server`, because `moldau up` gives all nodes
 * the same rack and advertises their own ports. A test controls a node with `POST /ID/start`, `/ID/stop` and `/ID/log`.
 */
export class ProxiedCluster implements AsyncDisposable {
  readonly #cluster: ProcessCluster;
  readonly #control = createServer((request, response) => {
    this.#handle(request.url!).then(
      (body) => response.end(body),
      (error: Error) => response.writeHead(500).end(error.message),
    );
  });
  #toxiproxy: BackgroundProgram | undefined;

  /** `directory` is created for the files and logs. */
  constructor(directory: string) {
    mkdirSync(directory);
    this.#cluster = new ProcessCluster({ directory });
  }

  /** Resolves to the environment variables by which the tests find the cluster. */
  async start(toxiproxy: string): Promise<NodeJS.ProcessEnv> {
    const nodes = await this.#cluster.voters(SETTINGS);
    const [apiPort, ...ports] = await freePorts(1 + nodes.length);
    const proxies = nodes.map((node) => {
      const listen = `127.0.0.1:${ports.pop()}`;
      node.configure({ 'broker.rack': node.id, 'advertised.listeners': `PLAINTEXT://${listen}` });
      return { name: `kafka${node.id}`, listen, upstream: node.client };
    });
    const file = this.#cluster.file('toxiproxy.json', JSON.stringify(proxies));
    const words = ['-host', '127.0.0.1', '-port', String(apiPort), '-config', file];
    this.#toxiproxy = new BackgroundProgram(toxiproxy, words, join(this.#cluster.directory, 'toxiproxy.log'));
    const api = `http://127.0.0.1:${apiPort}`;
    await this.#toxiproxy.waitUntilReady(() => expectOk(`${api}/proxies/kafka3`));
    await Promise.all(nodes.map(startNode));
    await once(this.#control.listen(0, '127.0.0.1'), 'listening');
    const { port } = this.#control.address() as AddressInfo;
    return { TOXIPROXY_ADDR: api, NODE_CONTROL_ADDR: `http://127.0.0.1:${port}` };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#control.close();
    await Promise.all([this.#toxiproxy?.stop(), this.#cluster.close({ keep: true })]);
  }

  async #handle(path: string): Promise<string> {
    const [, id, action] = path.split('/');
    const node = this.#cluster.nodes.find((each) => each.id === Number(id));
    if (node === undefined) throw new Error(`there is no node ${id}`);
    if (action === 'log') return node.log;
    if (action === 'start') await startNode(node);
    else if (action === 'stop') await node.end('SIGTERM');
    else throw new Error(`there is no action ${action}`);
    return '';
  }
}

/** A node that already runs is left alone. */
async function startNode(node: NodeProcess): Promise<void> {
  // As under `moldau up`, each node has its own session, so Linux does not make it share its CPU time with the tests.
  if (!node.isRunning) node.launch({ program: moldau, detached: true });
  await node.ready();
}

async function expectOk(url: string): Promise<void> {
  const response = await fetch(url, { signal: AbortSignal.timeout(10_000) });
  const body = await response.text();
  if (!response.ok) throw new Error(`${url}: ${response.status} ${body}`);
}
