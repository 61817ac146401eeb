import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openKafkaClient } from '../../../packages/cli/src/client/open-kafka-client.ts';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { replication } from '../../../packages/testing/src/node-configurations.ts';
import { type Authority, makeAuthority } from '../certificates.ts';
import { kafkaJars } from '../clients/java.ts';
import { mavenJars } from '../installation.ts';
import { runProgram } from '../run-program.ts';
import { until } from '../until.ts';
import { type Launch, PARTITIONS, type Settings, type System } from './system.ts';

export const kafkaVersions = ['4.4.0', '3.9.1'] as const;
export type KafkaVersion = (typeof kafkaVersions)[number];

/** The user of the SASL listeners, for PLAIN and both SCRAM mechanisms. */
export const KAFKA_USER = { username: 'mover', password: 'correct-horse-battery' } as const;

/** `SSL` requires a client certificate. Only a secured broker has the last three. */
const listenerNames = ['PLAINTEXT', 'CONTROLLER', 'SSL', 'SASL_SSL', 'SASL_PLAINTEXT'] as const;
export type KafkaListener = (typeof listenerNames)[number];

export interface KafkaOptions {
  readonly version?: KafkaVersion;
  /** Broker settings. They override the defaults of a single node. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>;
  /** Adds listeners with TLS and SASL. The plaintext listener stays, for the test's own setup. */
  readonly secured?: boolean;
  /** The broker's JVM options. The default suits short runs, and would distort a measurement. */
  readonly jvmOptions?: readonly string[];
}

const SHORT_RUN = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];
/** The heap size and JVM options of Kafka's own start script. */
const HEAP_MB = 1024;
const JVM_OPTIONS = [
  '-server',
  '-XX:+UseG1GC',
  '-XX:MaxGCPauseMillis=20',
  '-XX:InitiatingHeapOccupancyPercent=35',
  '-XX:+ExplicitGCInvokesConcurrent',
  '-Djava.awt.headless=true',
];
const START_TIMEOUT_MS = 240_000;

const TEST_SETTINGS = {
  'offsets.topic.num.partitions': 3,
  'transaction.state.log.num.partitions': 3,
  'group.initial.rebalance.delay.ms': 0,
};

/** What the nodes of one cluster share. */
interface Plan {
  readonly classPath: string;
  readonly clusterId: string;
  /** The ports of each node, in the order of `listenerNames`. A node has as many listeners as ports. */
  readonly ports: readonly (readonly number[])[];
  readonly jvmOptions: readonly string[];
  readonly env?: Launch['env'];
  readonly prefix?: Launch['prefix'];
}

const newClusterId = () => randomBytes(16).toString('base64url').replace(/^-/, 'A');

/** Installs and starts one node of the released Apache Kafka on loopback. Resolves when it accepts requests. */
export async function startKafka(options: KafkaOptions = {}): Promise<ApacheKafka> {
  return (await startKafkaNodes(1, options)).nodes[0]!;
}

/** The nodes of one cluster of Apache Kafka. Node ids start at 1. */
export interface KafkaNodes extends AsyncDisposable {
  readonly nodes: readonly ApacheKafka[];
  /** The plaintext listeners, separated by commas. */
  readonly bootstrap: string;
  /** Kills all nodes and deletes their data. */
  stop(): Promise<void>;
}

/**
 * Installs and starts a cluster for a test, and resolves when every node lists all of them. With three nodes, each
 * topic has three replicas and tolerates the loss of one. A secured cluster has one node.
 */
export async function startKafkaNodes(count: number, options: KafkaOptions = {}): Promise<KafkaNodes> {
  const { version = '4.4.0', secured = false, jvmOptions = SHORT_RUN } = options;
  const jars = await (version === '4.4.0'
    ? kafkaJars()
    : mavenJars('kafka-3.9.1', join(import.meta.dirname, 'pom.xml')));
  const names = listenerNames.slice(0, secured ? undefined : 2);
  const all = await freePorts(count * names.length);
  const plan: Plan = {
    classPath: join(jars, '*'),
    clusterId: newClusterId(),
    ports: Array.from({ length: count }, () => all.splice(0, names.length)),
    jvmOptions: [...jvmOptions, '-Xmx768M'],
  };
  const nodes = plan.ports.map((_, index) => new ApacheKafka(index + 1, plan));
  const protocols = names.map((name) => `${name}:${name.replace('CONTROLLER', 'PLAINTEXT')}`).join();
  const settings = {
    'listener.security.protocol.map': protocols,
    ...TEST_SETTINGS,
    ...replication(count),
    ...(secured && securitySettings(nodes[0]!.authority)),
    ...options.settings,
  };
  const credential = `[name=${KAFKA_USER.username},password=${KAFKA_USER.password}]`;
  const users = secured ? ['256', '512'].flatMap((bits) => ['--add-scram', `SCRAM-SHA-${bits}=${credential}`]) : [];
  const stop = async () => void (await Promise.all(nodes.map((node) => node.stop())));
  try {
    await Promise.all(nodes.map((node) => node.format(settings, users)));
    await Promise.all(nodes.map((node) => node.start(count)));
    return { nodes, bootstrap: nodes.map(({ bootstrap }) => bootstrap).join(), stop, [Symbol.asyncDispose]: stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

/**
 * Starts a cluster for a measurement or a comparison, with Kafka's defaults except for `settings`. Resolves before its
 * nodes serve.
 */
export async function startKafkaCluster(
  count: number,
  settings: Settings = {},
  { port = 0, env, prefix, heapMB = HEAP_MB }: Launch & { readonly heapMB?: number } = {},
): Promise<System> {
  const classPath = join(await kafkaJars(), '*');
  const all = port === 0 ? await freePorts(2 * count) : Array.from({ length: 2 * count }, (_, index) => port + index);
  const ports = Array.from({ length: count }, (_, index) => all.slice(2 * index, 2 * index + 2));
  const jvmOptions = [`-Xmx${heapMB}M`, `-Xms${heapMB}M`, ...JVM_OPTIONS];
  const plan: Plan = { classPath, clusterId: newClusterId(), ports, jvmOptions, env, prefix };
  const nodes = ports.map((_, index) => new ApacheKafka(index + 1, plan));
  const defaults = {
    'num.partitions': PARTITIONS,
    'default.replication.factor': count,
    'min.insync.replicas': Math.max(1, count - 1),
    'offsets.topic.replication.factor': count,
  };
  await Promise.all(nodes.map((node) => node.format({ ...defaults, ...settings })));
  const launchedAt = performance.now();
  for (const node of nodes) node.launch();
  return {
    name: 'kafka',
    bootstrap: nodes.map(({ bootstrap }) => bootstrap).join(),
    get pids() {
      return nodes.map(({ pid }) => pid!);
    },
    directories: nodes.map(({ logDirectory }) => logDirectory),
    launchedAt,
    kill: (id) => nodes[id - 1]!.kill(),
    start: async (id) => void nodes[id - 1]!.launch(),
    async restart() {
      await Promise.all(nodes.map((node) => node.kill('SIGTERM')));
      for (const node of nodes) node.launch();
    },
    stop: async () => void (await Promise.all(nodes.map((node) => node.stop()))),
  };
}

/** One node of Apache Kafka in KRaft mode. It is broker and controller. */
export class ApacheKafka implements AsyncDisposable {
  readonly directory = mkdtempSync(join(tmpdir(), 'apache-kafka-'));
  /** The broker's `log.dirs`. */
  readonly logDirectory = join(this.directory, 'data');
  /** Signs the broker's certificate, and issues the client certificates that it trusts. */
  readonly authority: Authority = makeAuthority(join(this.directory, 'certificates'));
  /** The Java class path of this version, with its clients and tools. */
  readonly classPath: string;
  readonly #id: number;
  readonly #plan: Plan;
  readonly #output = join(this.directory, 'output');
  readonly #file = join(this.directory, 'server.properties');
  readonly #killAtExit = () => void this.#process?.kill('SIGKILL');
  #process: ChildProcess | undefined;

  constructor(id: number, plan: Plan) {
    this.classPath = plan.classPath;
    this.#id = id;
    this.#plan = plan;
    process.once('exit', this.#killAtExit);
  }

  /** The address of the plaintext listener. */
  get bootstrap(): string {
    return this.addressOf('PLAINTEXT');
  }

  get pid(): number | undefined {
    return this.#process?.pid;
  }

  get isRunning(): boolean {
    return this.#process?.exitCode === null && this.#process.signalCode === null;
  }

  addressOf(listener: KafkaListener): string {
    return `127.0.0.1:${this.#plan.ports[this.#id - 1]![listenerNames.indexOf(listener)]}`;
  }

  /** Runs a main class or a `.java` file with this version's jars, and returns its standard output. */
  async java(args: readonly string[], timeoutMs = START_TIMEOUT_MS): Promise<string> {
    return String(await runProgram('java', [...SHORT_RUN, '-cp', this.classPath, ...args], { timeoutMs }));
  }

  /** Writes the settings, and formats the log directory with these additional arguments. */
  async format(settings: KafkaOptions['settings'], args: readonly string[] = []): Promise<void> {
    const { ports } = this.#plan;
    const names = listenerNames.slice(0, ports[0]!.length);
    const all = {
      'node.id': this.#id,
      'process.roles': 'broker,controller',
      'controller.quorum.voters': ports.map(([, controller], index) => `${index + 1}@127.0.0.1:${controller}`).join(),
      'controller.listener.names': 'CONTROLLER',
      listeners: names.map((name) => `${name}://${this.addressOf(name)}`).join(),
      'log.dirs': this.logDirectory,
      ...settings,
    };
    const lines = Object.entries(all).map(([name, value]) => `${name}=${value}\n`);
    writeFileSync(this.#file, lines.join(''));
    const tool = ['kafka.tools.StorageTool', 'format'];
    await this.java([...tool, '--cluster-id', this.#plan.clusterId, '--config', this.#file, ...args]);
  }

  /** Starts the process without waiting for the broker. */
  launch(): ChildProcess {
    const output = openSync(this.#output, 'a');
    const { prefix = [], jvmOptions } = this.#plan;
    const [command, ...args] = [...prefix, 'java', ...jvmOptions, '-cp', this.classPath, 'kafka.Kafka', this.#file];
    const env = { ...process.env, ...this.#plan.env };
    this.#process = spawn(command!, args, { stdio: ['ignore', output, output], env });
    closeSync(output);
    return this.#process;
  }

  /** Starts the broker, also after `kill`, and waits until it responds and lists at least this many brokers. */
  async start(brokers = 1): Promise<void> {
    const child = this.launch();
    const client = openKafkaClient({ bootstrapServers: [this.bootstrap] });
    const isUp = async () => child.exitCode !== null || (await client.metadata([])).brokers.size >= brokers;
    await until('Apache Kafka has started', isUp, START_TIMEOUT_MS).finally(() => client.close());
    if (child.exitCode !== null)
      throw new Error(`Apache Kafka exited: ${readFileSync(this.#output, 'utf8').slice(-2000)}`);
  }

  /** Ends the broker and keeps its data. SIGTERM is a controlled shutdown. */
  async kill(signal: 'SIGKILL' | 'SIGTERM' = 'SIGKILL'): Promise<void> {
    if (!this.isRunning) return;
    this.#process!.kill(signal);
    await once(this.#process!, 'exit');
  }

  /** Kills the broker and deletes its data. */
  async stop(): Promise<void> {
    await this.kill();
    process.off('exit', this.#killAtExit);
    rmSync(this.directory, { recursive: true, force: true });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }
}

function securitySettings(authority: Authority) {
  const scram = 'org.apache.kafka.common.security.scram.ScramLoginModule required;';
  const plain = `org.apache.kafka.common.security.plain.PlainLoginModule required user_${KAFKA_USER.username}="${KAFKA_USER.password}";`;
  const modules = ['sasl_ssl', 'sasl_plaintext'].flatMap((listener) => [
    [`listener.name.${listener}.plain.sasl.jaas.config`, plain],
    [`listener.name.${listener}.scram-sha-256.sasl.jaas.config`, scram],
    [`listener.name.${listener}.scram-sha-512.sasl.jaas.config`, scram],
  ]);
  return {
    'ssl.keystore.type': 'PEM',
    'ssl.keystore.location': authority.issue({ name: 'kafka' }).keystore,
    'ssl.truststore.type': 'PEM',
    'ssl.truststore.location': authority.file,
    'listener.name.ssl.ssl.client.auth': 'required',
    'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512',
    ...Object.fromEntries(modules),
  };
}
