import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { BackgroundProgram } from '../background-program.ts';

const moldau = join(import.meta.dirname, '../../../node_modules/.bin/moldau');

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

interface ProxiedNode {
  readonly id: number;
  readonly client: string;
  /** The advertised address, which Toxiproxy forwards to `client`. */
  readonly proxy: string;
  readonly peer: string;
  readonly http: string;
  program?: BackgroundProgram | undefined;
}

/**
 * Three nodes, each in its own rack and behind a Toxiproxy proxy. They run as `moldau server`, because `moldau up` gives all nodes
 * the same rack and advertises their own ports. A test controls a node with `POST /ID/start`, `/ID/stop` and `/ID/log`.
 */
export class ProxiedCluster implements AsyncDisposable {
  readonly #directory: string;
  readonly #nodes: ProxiedNode[] = [];
  readonly #control = createServer((request, response) => {
    this.#handle(request.url!).then(
      (body) => response.end(body),
      (error: Error) => response.writeHead(500).end(error.message),
    );
  });
  #toxiproxy: BackgroundProgram | undefined;

  /** `directory` is created for the files and logs. */
  constructor(directory: string) {
    this.#directory = directory;
    mkdirSync(directory);
  }

  /** Resolves to the environment variables by which the tests find the cluster. */
  async start(toxiproxy: string): Promise<NodeJS.ProcessEnv> {
    const [apiPort, ...ports] = await freePorts(1 + 3 * 4);
    const address = () => `127.0.0.1:${ports.pop()}`;
    for (const id of [1, 2, 3])
      this.#nodes.push({ id, client: address(), proxy: address(), peer: address(), http: address() });
    const proxies = this.#nodes.map(({ id, proxy, client }) => ({
      name: `kafka${id}`,
      listen: proxy,
      upstream: client,
    }));
    const file = join(this.#directory, 'toxiproxy.json');
    writeFileSync(file, JSON.stringify(proxies));
    const words = ['-host', '127.0.0.1', '-port', String(apiPort), '-config', file];
    this.#toxiproxy = new BackgroundProgram(toxiproxy, words, join(this.#directory, 'toxiproxy.log'));
    const api = `http://127.0.0.1:${apiPort}`;
    await this.#toxiproxy.waitUntilReady(() => expectOk(`${api}/proxies/kafka3`));
    await Promise.all(this.#nodes.map((node) => this.#startNode(node)));
    await once(this.#control.listen(0, '127.0.0.1'), 'listening');
    const { port } = this.#control.address() as AddressInfo;
    return { TOXIPROXY_ADDR: api, NODE_CONTROL_ADDR: `http://127.0.0.1:${port}` };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#control.close();
    await Promise.all([this.#toxiproxy?.stop(), ...this.#nodes.map(({ program }) => program?.stop())]);
  }

  async #handle(path: string): Promise<string> {
    const [, id, action] = path.split('/');
    const node = this.#nodes.find((each) => each.id === Number(id));
    if (node === undefined) throw new Error(`there is no node ${id}`);
    if (action === 'log') return readFileSync(this.#log(node), 'utf8');
    if (action === 'start') await this.#startNode(node);
    else if (action === 'stop') {
      await node.program?.stop('SIGTERM');
      node.program = undefined;
    } else throw new Error(`there is no action ${action}`);
    return '';
  }

  /** A node that already runs is left alone. */
  async #startNode(node: ProxiedNode): Promise<void> {
    const settings = {
      ...SETTINGS,
      'node.id': node.id,
      'broker.rack': node.id,
      'controller.quorum.voters': this.#nodes.map(({ id, peer }) => `${id}@${peer}`).join(),
      listeners: `PLAINTEXT://${node.client}`,
      'advertised.listeners': `PLAINTEXT://${node.proxy}`,
      'peer.listener': node.peer,
      'http.listener': node.http,
      'log.dirs': join(this.#directory, `node-${node.id}`),
    };
    const sets = Object.entries(settings).flatMap(([name, value]) => ['--set', `${name}=${value}`]);
    // As under `moldau up`, each node has its own session, so Linux does not make it share its CPU time with the tests.
    node.program ??= new BackgroundProgram(moldau, ['server', ...sets], this.#log(node), { detached: true });
    await node.program.waitUntilReady(() => expectOk(`http://${node.http}/readyz`));
  }

  #log({ id }: ProxiedNode): string {
    return join(this.#directory, `node-${id}.log`);
  }
}

async function expectOk(url: string): Promise<void> {
  const response = await fetch(url, { signal: AbortSignal.timeout(10_000) });
  const body = await response.text();
  if (!response.ok) throw new Error(`${url}: ${response.status} ${body}`);
}
