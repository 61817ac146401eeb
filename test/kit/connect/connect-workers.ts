import { mkdirSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import type { ProcessCluster } from '../clusters/process-cluster.ts';
import type { Settings } from '../clusters/system.ts';
import { mavenJars } from '../installation.ts';
import { BackgroundProgram } from '../programs/background-program.ts';

export const CONNECT_VERSION = '4.4.0';

const QUICK_START = ['-Xmx384m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];
const REQUEST_TIMEOUT_MS = 100_000;

const SETTINGS = {
  'key.converter': 'org.apache.kafka.connect.json.JsonConverter',
  'key.converter.schemas.enable': false,
  'value.converter': 'org.apache.kafka.connect.json.JsonConverter',
  'value.converter.schemas.enable': false,
  'plugin.discovery': 'service_load',
  'offset.flush.interval.ms': 2_000,
  'scheduled.rebalance.max.delay.ms': 5_000,
  'exactly.once.source.support': 'enabled',
};

export interface WorkerOptions {
  /** The id of the workers' group, and the prefix of their topics and files. */
  readonly name?: string;
  readonly count?: number;
  readonly jvmOptions?: readonly string[];
}

export interface TaskStatus {
  readonly state: string;
  /** The address of the worker's REST API. */
  readonly worker_id: string;
  /** The stack trace of a failed task. */
  readonly trace?: string;
}

export function connectJars(): Promise<string> {
  return mavenJars(`kafka-connect-${CONNECT_VERSION}`, join(import.meta.dirname, 'pom.xml'));
}

/** A distributed Kafka Connect cluster with exactly-once source connectors. Its logs are in the directory of the Moldau cluster. */
export class ConnectWorkers implements AsyncDisposable {
  /** By the address of the REST API. */
  readonly #workers = new Map<string, BackgroundProgram>();

  get pids(): number[] {
    return [...this.#workers.values()].flatMap(({ pid }) => pid ?? []);
  }

  /** `plugin` is a folder with the jars of one connector. */
  async start(cluster: ProcessCluster, plugin: string, options: WorkerOptions = {}): Promise<void> {
    const { name = 'connect', count = 2, jvmOptions = QUICK_START } = options;
    const plugins = join(cluster.directory, `${name}-plugins`);
    mkdirSync(plugins);
    symlinkSync(plugin, join(plugins, basename(plugin)));
    const java = [...jvmOptions, '-cp', join(await connectJars(), '*')];
    const logging = ['showDateTime=true', 'dateTimeFormat=HH:mm:ss.SSS'].map(
      (set) => `-Dorg.slf4j.simpleLogger.${set}`,
    );
    for (const port of await freePorts(count)) {
      const address = `127.0.0.1:${port}`;
      const own = { 'bootstrap.servers': cluster.bootstrap, 'plugin.path': plugins, listeners: `http://${address}` };
      const settings = { ...SETTINGS, ...groupSettings(name, Math.min(3, cluster.nodes.length)), ...own };
      const lines = Object.entries(settings).map((setting) => `${setting.join('=')}\n`);
      const file = cluster.file(`${name}-${port}.properties`, lines.join(''));
      const words = [...java, ...logging, 'org.apache.kafka.connect.cli.ConnectDistributed', file];
      this.#workers.set(address, new BackgroundProgram('java', words, join(cluster.directory, `${name}-${port}.log`)));
    }
    for (const [address, worker] of this.#workers) await worker.waitUntilReady(() => request(address, 'health'));
  }

  /** Repeats the request while the workers reject it because they rebalance. */
  async createConnector(name: string, config: Settings): Promise<void> {
    const [address, worker] = [...this.#workers][0]!;
    const put = { method: 'PUT', headers: { 'content-type': 'application/json' }, body: JSON.stringify(config) };
    await worker.waitUntilReady(() => request(address, `connectors/${name}/config`, put));
  }

  async deleteConnector(name: string): Promise<void> {
    const [address, worker] = [...this.#workers][0]!;
    await worker.waitUntilReady(() => request(address, `connectors/${name}`, { method: 'DELETE' }));
  }

  async throwIfFailed(connector: string): Promise<void> {
    const task = await this.task(connector);
    if (task?.state === 'FAILED')
      throw new Error(`the task of ${connector} has failed: ${task.trace?.slice(0, 1_000)}`);
  }

  /** The status of the connector's first task, or undefined before the task has started. */
  async task(connector: string): Promise<TaskStatus | undefined> {
    const [address] = this.#workers.keys();
    const connectors = await request(address!, 'connectors?expand=status');
    return (connectors as Record<string, { status?: { tasks: TaskStatus[] } }>)[connector]?.status?.tasks[0];
  }

  /** Sends SIGKILL to the worker with this `worker_id`. */
  async kill(address: string): Promise<void> {
    const worker = this.#workers.get(address);
    if (worker === undefined) throw new Error(`no worker runs at ${address}`);
    this.#workers.delete(address);
    await worker.stop();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#workers.keys()].map((address) => this.kill(address)));
  }
}

function groupSettings(name: string, replicationFactor: number): Settings {
  return {
    'group.id': name,
    'config.storage.topic': `${name}-configs`,
    'offset.storage.topic': `${name}-offsets`,
    'status.storage.topic': `${name}-status`,
    'config.storage.replication.factor': replicationFactor,
    'offset.storage.replication.factor': replicationFactor,
    'status.storage.replication.factor': replicationFactor,
  };
}

async function request(address: string, path: string, options: RequestInit = {}): Promise<unknown> {
  const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
  const response = await fetch(`http://${address}/${path}`, { ...options, signal });
  if (!response.ok) throw new Error(`/${path}: ${response.status} ${await response.text()}`);
  return response.body === null ? undefined : await response.json();
}
