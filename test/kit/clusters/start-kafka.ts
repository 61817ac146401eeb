import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { closeSync, mkdirSync, mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { javaOptions, kafkaJars } from '../clients/java.ts';
import { runProgram } from '../run-program.ts';
import { type Launch, PARTITIONS, type Settings, type System } from './system.ts';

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

/**
 * Starts the released Apache Kafka in KRaft mode, with its defaults except for `settings`. Each node is broker and
 * controller.
 */
export async function startKafka(
  nodes: number,
  settings: Settings = {},
  { port = 0, env, heapMB = HEAP_MB }: Launch & { readonly heapMB?: number } = {},
): Promise<System> {
  const java = [`-Xmx${heapMB}M`, `-Xms${heapMB}M`, ...JVM_OPTIONS, '-cp', join(await kafkaJars(), '*')];
  const directory = mkdtempSync(join(tmpdir(), 'kafka-bench-'));
  const ports = port === 0 ? await freePorts(2 * nodes) : Array.from({ length: 2 * nodes }, (_, index) => port + index);
  const ids = Array.from({ length: nodes }, (_, index) => index + 1);
  const clientOf = (id: number) => `127.0.0.1:${ports[2 * id - 2]}`;
  const voters = ids.map((id) => `${id}@127.0.0.1:${ports[2 * id - 1]}`);
  const clusterId = randomBytes(16).toString('base64url').replace(/^-/, 'A');
  const homeOf = (id: number) => join(directory, String(id));
  const fileOf = (id: number) => join(homeOf(id), 'server.properties');
  const dataOf = (id: number) => join(homeOf(id), 'data');
  const launch = (id: number) => {
    const log = openSync(join(homeOf(id), 'log'), 'a');
    const child = spawn('java', [...java, 'kafka.Kafka', fileOf(id)], {
      stdio: ['ignore', log, log],
      env: { ...process.env, ...env },
    });
    closeSync(log);
    return child;
  };
  for (const id of ids) {
    mkdirSync(homeOf(id));
    writeFileSync(fileOf(id), properties({ id, client: clientOf(id), voters, directory: dataOf(id) }, settings));
  }
  await Promise.all(ids.map((id) => format(fileOf(id), clusterId)));
  const launchedAt = performance.now();
  let processes = ids.map(launch);
  process.once('exit', () => processes.map((child) => child.kill('SIGKILL'))); // in case an error skips `stop`
  return {
    name: 'kafka',
    bootstrap: ids.map(clientOf).join(),
    get pids() {
      return processes.map(({ pid }) => pid!);
    },
    directories: ids.map(dataOf),
    launchedAt,
    async kill(id) {
      await end(processes[id - 1]!, 'SIGKILL');
    },
    async start(id) {
      processes[id - 1] = launch(id);
    },
    async restart() {
      await Promise.all(processes.map((child) => end(child, 'SIGTERM')));
      processes = ids.map(launch);
    },
    async stop() {
      await Promise.all(processes.map((child) => end(child, 'SIGKILL'))); // its data is deleted anyway
      rmSync(directory, { recursive: true, force: true });
    },
  };
}

async function format(file: string, clusterId: string): Promise<void> {
  const args = ['kafka.tools.StorageTool', 'format', '--cluster-id', clusterId, '--config', file];
  await runProgram('java', [...(await javaOptions()), ...args]);
}

interface Node {
  readonly id: number;
  readonly client: string;
  readonly voters: readonly string[];
  readonly directory: string;
}

function properties({ id, client, voters, directory }: Node, more: Settings): string {
  const replicas = voters.length;
  const inSync = Math.max(1, replicas - 1);
  const settings = {
    'node.id': id,
    'process.roles': 'broker,controller',
    'controller.quorum.voters': voters.join(),
    'controller.listener.names': 'CONTROLLER',
    listeners: `PLAINTEXT://${client},CONTROLLER://${voters[id - 1]!.replace(/^\d+@/, '')}`,
    'log.dirs': directory,
    'num.partitions': PARTITIONS,
    'default.replication.factor': replicas,
    'min.insync.replicas': inSync,
    'offsets.topic.replication.factor': replicas,
    ...more,
  };
  return Object.entries(settings)
    .map(([name, value]) => `${name}=${value}\n`)
    .join('');
}

function end(child: ChildProcess, signal: 'SIGTERM' | 'SIGKILL'): Promise<unknown> {
  const gone = new Promise((resolve) => child.once('exit', resolve));
  child.kill(signal);
  return child.exitCode === null && child.signalCode === null ? gone : Promise.resolve();
}
