import { createReadStream, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Cluster, type ConnectOptions, connect } from '@moldau/client';
import { makeAuthority } from '../../kit/certificates.ts';
import { moldau, type NodeProcess, type NodeSettings } from '../../kit/clusters/node-process.ts';
import { type ProcessCluster, votersSetting } from '../../kit/clusters/process-cluster.ts';
import { HttpClient } from '../../kit/http-client.ts';
import { PASSWORD } from '../../kit/plain-users.ts';
import { allInSync } from '../kit/all-in-sync.ts';
import { type DiskSpeed, SlowDisks } from '../kit/slow-disk.ts';
import type { Monitor } from './monitor.ts';
import { REPLICATED, SEGMENT_MS, STEADY_STATE } from './settings.ts';
import { createUsers, MECHANISM, type User } from './users.ts';

const PORTS_PER_NODE = 4;
const MEASURED_ID = 1;
const COLLECTOR = import.meta.resolve('./collect-on-request.ts');
const INFO_OR_WARNING = /^\{"level":[34]0,/;

/** The secured cluster of the soak, and what its operator does. Each new node has a new id and new ports. */
export class Nodes {
  readonly cluster: ProcessCluster;
  operator!: Cluster;
  /** The registries of the three nodes that stay. The array changes when a node is replaced. */
  readonly registries: HttpClient[] = [];
  readonly #monitor: Monitor;
  readonly #port: number;
  readonly #authority: string;
  readonly #settings: NodeSettings;
  readonly #disks: SlowDisks;
  /** The nodes that must be running. */
  readonly #expected = new Set<NodeProcess>();
  readonly #scannedBytes = new Map<NodeProcess, number>();
  #program = moldau;
  #isUpgraded = false;
  #lastId = 0;

  constructor(cluster: ProcessCluster, monitor: Monitor, port: number, store: NodeSettings) {
    const authority = makeAuthority(join(cluster.directory, 'certificates'));
    [this.cluster, this.#monitor, this.#port, this.#authority] = [cluster, monitor, port, authority.file];
    this.#disks = new SlowDisks(cluster.directory);
    this.#settings = {
      ...REPLICATED,
      ...STEADY_STATE,
      ...store,
      'listener.security.protocol.map': 'CLIENTS:SASL_SSL,PEER:SSL,HTTP:SSL',
      'ssl.keystore.location': authority.issue({ name: 'node' }).keystore,
      'ssl.truststore.location': authority.file,
      'sasl.enabled.mechanisms': MECHANISM,
      'authorizer.class.name': 'moldau',
      'super.users': 'User:admin',
    };
  }

  /** The node whose growth is measured. Only the upgrade restarts it. */
  get measured(): NodeProcess {
    return this.cluster.node(MEASURED_ID);
  }

  get isUpgraded(): boolean {
    return this.#isUpgraded;
  }

  credentials(username: User): ConnectOptions {
    const tls = { securityProtocol: 'SASL_SSL', sslTruststoreLocation: this.#authority } as const;
    return { ...tls, saslMechanism: MECHANISM, username, password: PASSWORD };
  }

  javaSettings(user: User): string[] {
    return [
      'security.protocol=SASL_SSL',
      'ssl.truststore.type=PEM',
      `ssl.truststore.location=${this.#authority}`,
      `sasl.mechanism=${MECHANISM}`,
      `sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="${user}" password="${PASSWORD}";`,
    ];
  }

  /** Connects a client that is closed with `owner`, and that writes its warnings to `soak.log`. */
  async connect(owner: AsyncDisposableStack, user: User): Promise<Cluster> {
    const warn = ({ err }: { err?: Error }, message: string) => this.#monitor.note(`${user}: ${message} ${err ?? ''}`);
    const logger = { debug() {}, info() {}, warn, error: warn };
    const bootstrap = this.cluster.bootstrap.split(',');
    const client = await connect({ ...this.credentials(user), bootstrap, clientId: user, logger });
    return owner.adopt(client, () => client.close({ timeoutMs: 0 }));
  }

  http(address: string, user: User = 'admin'): HttpClient {
    return new HttpClient(
      address,
      { authorization: `Basic ${btoa(`${user}:${PASSWORD}`)}` },
      readFileSync(this.#authority),
    );
  }

  async found(owner: AsyncDisposableStack, program: string): Promise<void> {
    this.#program = program;
    const founders = [this.#place(), this.#place(), this.#place()];
    const args = ['--add-scram', `${MECHANISM}=[name=admin,password=${PASSWORD}]`];
    await Promise.all(founders.map((node) => this.start(node.configure(votersSetting(founders)), args)));
    this.operator = await this.connect(owner, 'admin');
    await createUsers(this.operator);
    this.#listRegistries();
  }

  /** Resolves when the node has caught up. */
  async start(node: NodeProcess, args: readonly string[] = []): Promise<void> {
    if (this.#monitor.isOver) throw new Error('the soak has ended');
    const env = {
      ...this.#disks.environment,
      ...(node.id === MEASURED_ID && { NODE_OPTIONS: `--import=${COLLECTOR}` }),
    };
    this.#expected.add(node.launch({ program: this.#program, args, env }));
    node.child!.once('exit', (code, signal) => {
      if (this.#expected.has(node)) this.#monitor.fail(`node ${node.id}`, `it exited by itself with ${signal ?? code}`);
    });
    await this.#untilReady(node, 'rollout');
  }

  async stop(node: NodeProcess, signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
    this.#expected.delete(node);
    const exit = await node.end(signal);
    if (signal === 'SIGTERM' && exit?.[0] !== 0)
      this.#monitor.fail(`node ${node.id}`, `its shutdown ended with ${exit}`);
  }

  /** Slows every node's disk until the result is disposed. */
  slowDown(speed: DiskSpeed): Disposable {
    const set = (to?: DiskSpeed) => {
      for (const { dir } of this.cluster.nodes) this.#disks.set(dir, to);
    };
    set(speed);
    return { [Symbol.dispose]: () => set() };
  }

  async upgrade(): Promise<void> {
    const before = await this.#version();
    this.#program = moldau;
    await this.#roll();
    const after = await this.#version();
    if (after === before) throw new Error(`the nodes still have version ${before}`);
    this.#isUpgraded = true;
    this.#monitor.report(`upgraded from ${before} to ${after}`);
  }

  /** Waits for topics that a topology or a source creates with segments of an hour, and shortens those. */
  async shortenSegments(...topics: readonly string[]): Promise<void> {
    const set = { 'segment.ms': String(SEGMENT_MS) };
    for (const name of topics)
      await this.#monitor.retry(`${name} is configured`, () =>
        this.operator.admin.alterConfigs({ type: 'topic', name }, { set }),
      );
  }

  async add(): Promise<NodeProcess> {
    const seeds = this.cluster.nodes.map(({ peer }) => peer).join();
    const node = this.#place().configure({ 'controller.quorum.bootstrap.servers': seeds });
    await this.start(node);
    return node;
  }

  async decommission(node: NodeProcess, meanwhile: () => Promise<void>): Promise<void> {
    const { admin } = this.operator;
    await this.#monitor.retry(`the decommission of node ${node.id} begins`, () => admin.decommissionNodes([node.id]));
    await meanwhile();
    await this.#monitor.until(`node ${node.id} is decommissioned`, async () => {
      const described = (await admin.describeNodes()).nodes.find(({ id }) => id === node.id);
      if (described?.state !== 'decommissioned') throw new Error(JSON.stringify(described));
      return true;
    });
    await this.stop(node, 'SIGTERM');
    await this.#scanLog(node);
    await this.cluster.remove(node);
    this.#listRegistries();
  }

  /** Fails the soak for each new line that is an error, or that the node's logger has not written. */
  async scanLogs(): Promise<void> {
    for (const node of this.cluster.nodes) await this.#scanLog(node);
  }

  async #scanLog(node: NodeProcess): Promise<void> {
    const start = this.#scannedBytes.get(node) ?? 0;
    const bytes = Buffer.concat(await createReadStream(`${node.dir}.log`, { start }).toArray());
    this.#scannedBytes.set(node, start + bytes.lastIndexOf('\n') + 1);
    for (const line of String(bytes).split('\n').slice(0, -1))
      if (!INFO_OR_WARNING.test(line))
        this.#monitor.fail(
          `a node logged ${/"msg":(".*?")/.exec(line)?.[1] ?? 'plain text'}`,
          `node ${node.id}: ${line}`,
        );
  }

  /** The runbook's rolling restart by hand, with the active controller last. */
  async #roll(): Promise<void> {
    const { leaderId } = await this.#monitor.until('the quorum responds', () => this.operator.admin.describeQuorum());
    for (const node of this.cluster.nodes.toSorted((a, b) => Number(a.id === leaderId) - Number(b.id === leaderId))) {
      await this.#untilReady(node, 'restart');
      this.#monitor.note(`the roll restarts node ${node.id}`);
      await this.stop(node, 'SIGTERM');
      await this.start(node);
      await allInSync(this.operator);
    }
  }

  #version(): Promise<string> {
    return this.#monitor.until('all nodes report the same version', async () => {
      const { nodes } = await this.operator.admin.describeNodes({ details: true });
      const versions = nodes.flatMap(({ state, version }) => (state === 'decommissioned' ? [] : version));
      return new Set(versions).size === 1 && versions[0];
    });
  }

  async #untilReady(node: NodeProcess, purpose: 'rollout' | 'restart'): Promise<void> {
    const probe = () =>
      this.http(node.http)
        .json(`GET /readyz?for=${purpose}`)
        .then(() => true);
    await this.#monitor.until(`node ${node.id} is ready for a ${purpose}`, () => !node.isRunning || probe());
    if (!node.isRunning) throw new Error(`node ${node.id} has exited: ${node.output.slice(-1000)}`);
  }

  #listRegistries(): void {
    for (const [index, node] of this.cluster.nodes.entries())
      this.registries[index] = this.http(node.schemaRegistry!, 'schemas');
  }

  #place(): NodeProcess {
    const first = this.#port + PORTS_PER_NODE * this.#lastId++;
    const node = this.cluster.place(this.#lastId, { ports: [first, first + 1, first + 2, first + 3] });
    return node.configure({
      'node.id': node.id,
      listeners: `CLIENTS://${node.client}`,
      'peer.listener': node.peer,
      'http.listener': node.http,
      'schema.registry.listener': node.schemaRegistry!,
      ...this.#settings,
    });
  }
}
