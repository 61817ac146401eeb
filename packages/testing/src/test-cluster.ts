import { rm } from 'node:fs/promises';
import {
  type AnyConsumerRecord,
  type Cluster,
  type ConnectOptions,
  type ConsumerRecord,
  connect,
  type RecordOf,
  type Topic,
} from '@moldau/client';
import { environmentProtocol } from './environment-protocol.ts';
import { readTopic } from './read-topic.ts';

/** The methods of `TestNode`. Importing that class would pull the server's types into the published declarations. */
interface ClusterNode {
  readonly schemaRegistryUrl?: string | undefined;
  start(): Promise<void>;
  abortStart(reason: unknown): void;
  ready(): Promise<void>;
  end(how: 'stop' | 'kill'): Promise<void>;
}

interface AddedNode extends ClusterNode {
  readonly client: string;
  readonly http: string;
}

/** A running cluster in this process. Stop it at the end of the test, or declare it with `await using`. */
export class TestCluster implements AsyncDisposable {
  /** The `host:port` of every broker, separated by commas. The SDK and Kafka clients use the same addresses. */
  readonly bootstrap: string;
  /** The `host:port` of each node's HTTP listener, which serves the console, the HTTP API and the metrics. */
  readonly http: readonly string[];
  readonly #nodes: ClusterNode[];
  readonly #directory: string;
  readonly #clients: Cluster[] = [];
  readonly #join: ((stopped: AbortSignal) => Promise<AddedNode>) | undefined;
  /** Nodes are added one after another, so that each takes the next id. */
  #adding: Promise<unknown> = Promise.resolve();
  readonly #stopped = new AbortController();

  /** @internal Applications call {@link startCluster} instead. */
  constructor(
    bootstrap: string,
    nodes: readonly ClusterNode[],
    directory: string,
    http: readonly string[] = [],
    join?: (stopped: AbortSignal) => Promise<AddedNode>,
  ) {
    this.bootstrap = bootstrap;
    this.http = http;
    this.#nodes = [...nodes];
    this.#directory = directory;
    this.#join = join;
  }

  /** The URL of the schema registry on each node, in the order of their ids. It is empty without the option `schemaRegistry`. */
  get schemaRegistryUrls(): readonly string[] {
    return this.#nodes.flatMap(({ schemaRegistryUrl }) => schemaRegistryUrl ?? []);
  }

  /**
   * The URL of the schema registry on node 1.
   * @throws An error if the cluster was started without the option `schemaRegistry`.
   */
  get schemaRegistryUrl(): string {
    const [url] = this.schemaRegistryUrls;
    if (url === undefined)
      throw new Error('this cluster has no schema registry; start it with startCluster({ schemaRegistry: true })');
    return url;
  }

  /** Connects a new SDK client, which {@link TestCluster.stop} closes. Its `protocol` defaults to `MOLDAU_PROTOCOL`. */
  async client(options: Omit<ConnectOptions, 'bootstrap'> = {}): Promise<Cluster> {
    const client = await this.#connect(options);
    this.#clients.push(client);
    return client;
  }

  /**
   * Returns the current records of a topic, sorted by partition and offset. Each partition ends at its first open transaction.
   * @param topic The topic to read. The records of a typed topic are decoded.
   * @param options Client options, such as the credentials for a secured cluster.
   * @throws `UNKNOWN_TOPIC_OR_PARTITION` if the topic does not exist.
   */
  records<From extends Topic>(topic: From, options?: Omit<ConnectOptions, 'bootstrap'>): Promise<RecordOf<From>[]>;
  records(topic: string, options?: Omit<ConnectOptions, 'bootstrap'>): Promise<ConsumerRecord[]>;
  async records(topic: string | Topic, options: Omit<ConnectOptions, 'bootstrap'> = {}): Promise<AnyConsumerRecord[]> {
    await using client = await this.#connect(options);
    return await readTopic(client, topic, options.isolationLevel !== 'read_uncommitted');
  }

  /**
   * Adds a node with the broker and controller roles, and extends the lists of addresses. Resolves to the node's id when
   * it is ready for requests. The cluster then makes it a voter if it needs one, and moves replicas to it.
   * @throws An error if the cluster has the setting `'operations.version.enable': false`, or is stopped meanwhile.
   */
  async addNode(): Promise<number> {
    this.#checkRunning();
    const added = this.#adding.then(async () => {
      const node = await this.#join!(this.#stopped.signal);
      Object.assign(this, { bootstrap: `${this.bootstrap},${node.client}`, http: [...this.http, node.http] });
      return this.#nodes.push(node);
    });
    this.#adding = added.catch(() => {});
    return await added;
  }

  /** Stops a node as if it had crashed: its connections break, and it transfers no leadership. Node ids start at 1. */
  async kill(id: number): Promise<void> {
    await this.#node(id).end('kill');
  }

  /**
   * Restarts a node with its data, after a graceful shutdown if it is running. Resolves when it is ready for requests,
   * or when the cluster is stopped meanwhile.
   */
  async restart(id: number): Promise<void> {
    this.#checkRunning();
    const node = this.#node(id);
    await node.end('stop');
    if (this.#isStopped) return;
    await node.start().catch((error) => {
      if (!this.#isStopped) throw error;
    });
    await node.ready();
  }

  /** Closes the clients, stops all nodes and deletes their data. No node can be restarted or added afterward. */
  async stop(): Promise<void> {
    this.#stopped.abort(new Error('the test cluster has been stopped'));
    for (const node of this.#nodes) node.abortStart(this.#stopped.signal.reason);
    await this.#adding;
    await Promise.all(this.#clients.splice(0).map((client) => client.close({ timeoutMs: 0 })));
    await Promise.all(this.#nodes.map((node) => node.end('kill'))); // The data is deleted anyway.
    await rm(this.#directory, { recursive: true, force: true });
  }

  /** Calls {@link TestCluster.stop} at the end of an `await using` scope. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  #connect(options: ConnectOptions): Promise<Cluster> {
    return connect({ ...options, protocol: options.protocol ?? environmentProtocol(), bootstrap: this.bootstrap });
  }

  get #isStopped(): boolean {
    return this.#stopped.signal.aborted;
  }

  #checkRunning(): void {
    if (this.#isStopped) throw new Error('the test cluster has been stopped; start a new one with startCluster()');
  }

  #node(id: number): ClusterNode {
    const node = this.#nodes[id - 1];
    if (node === undefined) throw new RangeError(`there is no node ${id}; the node ids are 1 to ${this.#nodes.length}`);
    return node;
  }
}
