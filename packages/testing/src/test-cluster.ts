import { rm } from 'node:fs/promises';
import { type Cluster, type ConnectOptions, type ConsumerRecord, connect } from '@moldau/client';
import { readTopic } from './read-topic.ts';

/** Of a TestNode. Named apart, or the types that users get would have those of the whole server in them. */
interface ClusterNode {
  start(): Promise<void>;
  ready(): Promise<void>;
  end(how: 'stop' | 'kill'): Promise<void>;
}

/** A running cluster in this process. Stop it at the end of the test, or declare it with `await using`. */
export class TestCluster implements AsyncDisposable {
  /** `host:port` of every broker, for any client: gRPC and the Kafka protocol share the ports. */
  readonly bootstrap: string;
  /** `host:port` of the console, the API and the metrics of each node. */
  readonly http: readonly string[];
  readonly #nodes: readonly ClusterNode[];
  readonly #directory: string;
  readonly #clients: Cluster[] = [];

  /** People call `startCluster`. */
  constructor(bootstrap: string, nodes: readonly ClusterNode[], directory: string, http: readonly string[] = []) {
    this.bootstrap = bootstrap;
    this.http = http;
    this.#nodes = nodes;
    this.#directory = directory;
  }

  /** A new client of this cluster, closed with it. */
  async client(options: Omit<ConnectOptions, 'bootstrap'> = {}): Promise<Cluster> {
    const client = await connect({ ...options, bootstrap: this.bootstrap });
    this.#clients.push(client);
    return client;
  }

  /** Everything in a topic at the moment, partition after partition, for a test to look at. */
  async records(topic: string, login: Omit<ConnectOptions, 'bootstrap'> = {}): Promise<ConsumerRecord[]> {
    await using client = await connect({ ...login, bootstrap: this.bootstrap });
    return await readTopic(client, topic);
  }

  /** Ends a node as a crash would: connections break, leaderships are not handed over. Nodes count from 1. */
  async kill(id: number): Promise<void> {
    await this.#node(id).end('kill');
  }

  /** Starts a node again with the data it had, stopping it in order if it runs. Resolves when it takes part. */
  async restart(id: number): Promise<void> {
    const node = this.#node(id);
    await node.end('stop');
    await node.start();
    await node.ready();
  }

  /** Ends all nodes and clients and removes their data. */
  async stop(): Promise<void> {
    await Promise.all(this.#clients.splice(0).map((client) => client.close({ timeoutMs: 0 })));
    await Promise.all(this.#nodes.map((node) => node.end('kill'))); // nobody needs what an orderly end would save
    await rm(this.#directory, { recursive: true, force: true });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  #node(id: number): ClusterNode {
    const node = this.#nodes[id - 1];
    if (node === undefined) throw new RangeError(`there is no node ${id}; there are 1 to ${this.#nodes.length}`);
    return node;
  }
}
