import { mkdirSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import type { ProcessCluster } from '../clusters/process-cluster.ts';
import { mavenJars } from '../installation.ts';
import { BackgroundProgram } from '../programs/background-program.ts';

export const CONNECT_VERSION = '4.4.0';

const WORKERS = 2;
const REQUEST_TIMEOUT_MS = 100_000;

const SETTINGS = {
  'group.id': 'connect',
  'config.storage.topic': 'connect-configs',
  'offset.storage.topic': 'connect-offsets',
  'status.storage.topic': 'connect-status',
  'key.converter': 'org.apache.kafka.connect.json.JsonConverter',
  'key.converter.schemas.enable': false,
  'value.converter': 'org.apache.kafka.connect.json.JsonConverter',
  'value.converter.schemas.enable': false,
  'plugin.discovery': 'service_load',
  'offset.flush.interval.ms': 2_000,
  'scheduled.rebalance.max.delay.ms': 5_000,
  'exactly.once.source.support': 'enabled',
};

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

  /** `plugin` is a folder with the jars of one connector. */
  async start(cluster: ProcessCluster, plugin: string): Promise<void> {
    const plugins = join(cluster.directory, 'connect-plugins');
    mkdirSync(plugins);
    symlinkSync(plugin, join(plugins, basename(plugin)));
    const java = ['-Xmx384m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-cp', join(await connectJars(), '*')];
    const logging = ['showDateTime=true', 'dateTimeFormat=HH:mm:ss.SSS'].map(
      (set) => `-Dorg.slf4j.simpleLogger.${set}`,
    );
    for (const port of await freePorts(WORKERS)) {
      const address = `127.0.0.1:${port}`;
      const own = { 'bootstrap.servers': cluster.bootstrap, 'plugin.path': plugins, listeners: `http://${address}` };
      const lines = Object.entries({ ...SETTINGS, ...own }).map(([name, value]) => `${name}=${value}\n`);
      const file = cluster.file(`connect-${port}.properties`, lines.join(''));
      const words = [...java, ...logging, 'org.apache.kafka.connect.cli.ConnectDistributed', file];
      this.#workers.set(address, new BackgroundProgram('java', words, join(cluster.directory, `connect-${port}.log`)));
    }
    for (const [address, worker] of this.#workers) await worker.waitUntilReady(() => request(address, 'health'));
  }

  /** Repeats the request while the workers reject it because they rebalance. */
  async createConnector(name: string, config: Readonly<Record<string, string | number>>): Promise<void> {
    const [address, worker] = [...this.#workers][0]!;
    const put = { method: 'PUT', headers: { 'content-type': 'application/json' }, body: JSON.stringify(config) };
    await worker.waitUntilReady(() => request(address, `connectors/${name}/config`, put));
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

async function request(address: string, path: string, options: RequestInit = {}): Promise<unknown> {
  const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
  const response = await fetch(`http://${address}/${path}`, { ...options, signal });
  if (!response.ok) throw new Error(`/${path}: ${response.status} ${await response.text()}`);
  return await response.json();
}
