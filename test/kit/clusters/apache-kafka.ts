import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openKafkaClient } from '../../../packages/cli/src/client/open-kafka-client.ts';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { type Authority, makeAuthority } from '../certificates.ts';
import { kafkaJars } from '../clients/java.ts';
import { mavenJars } from '../installation.ts';
import { runProgram } from '../run-program.ts';
import { until } from '../until.ts';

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
const START_TIMEOUT_MS = 240_000;

/** Installs and starts one node of the released Apache Kafka on loopback. Resolves when it accepts requests. */
export async function startKafka(options: KafkaOptions = {}): Promise<ApacheKafka> {
  const { version = '4.4.0' } = options;
  const jars = await (version === '4.4.0'
    ? kafkaJars()
    : mavenJars('kafka-3.9.1', join(import.meta.dirname, 'pom.xml')));
  const kafka = new ApacheKafka(join(jars, '*'), await freePorts(listenerNames.length), options);
  try {
    await kafka.format();
    await kafka.start();
    return kafka;
  } catch (error) {
    await kafka.stop();
    throw error;
  }
}

export class ApacheKafka implements AsyncDisposable {
  readonly clusterId = randomBytes(16).toString('base64url').replace(/^-/, 'A');
  readonly directory = mkdtempSync(join(tmpdir(), 'apache-kafka-'));
  /** The broker's `log.dirs`. */
  readonly logDirectory = join(this.directory, 'data');
  /** Signs the broker's certificate, and issues the client certificates that it trusts. */
  readonly authority: Authority = makeAuthority(join(this.directory, 'certificates'));
  /** The Java class path of this version, with its clients and tools. */
  readonly classPath: string;
  readonly #ports: readonly number[];
  readonly #options: KafkaOptions;
  readonly #file = join(this.directory, 'server.properties');
  readonly #killAtExit = () => void this.#process?.kill('SIGKILL');
  #process: ChildProcess | undefined;

  constructor(classPath: string, ports: readonly number[], options: KafkaOptions) {
    this.classPath = classPath;
    this.#ports = ports;
    this.#options = options;
    process.once('exit', this.#killAtExit);
  }

  /** The address of the plaintext listener. */
  get bootstrap(): string {
    return this.addressOf('PLAINTEXT');
  }

  get pid(): number | undefined {
    return this.#process?.pid;
  }

  addressOf(listener: KafkaListener): string {
    return `127.0.0.1:${this.#ports[listenerNames.indexOf(listener)]}`;
  }

  /** Runs a main class or a `.java` file with this version's jars, and returns its standard output. */
  async java(args: readonly string[], timeoutMs = START_TIMEOUT_MS): Promise<string> {
    return String(await runProgram('java', [...SHORT_RUN, '-cp', this.classPath, ...args], { timeoutMs }));
  }

  async format(): Promise<void> {
    const { secured = false, settings } = this.#options;
    const all = { ...this.#defaults(), ...(secured && this.#securitySettings()), ...settings };
    writeFileSync(
      this.#file,
      Object.entries(all)
        .map(([name, value]) => `${name}=${value}\n`)
        .join(''),
    );
    const credential = `[name=${KAFKA_USER.username},password=${KAFKA_USER.password}]`;
    const users = secured ? ['256', '512'].flatMap((bits) => ['--add-scram', `SCRAM-SHA-${bits}=${credential}`]) : [];
    await this.java([
      'kafka.tools.StorageTool',
      'format',
      '--cluster-id',
      this.clusterId,
      '--config',
      this.#file,
      ...users,
    ]);
  }

  /** Starts the broker, also after `kill`, and waits until it lists itself. */
  async start(): Promise<void> {
    const path = join(this.directory, 'output');
    const output = openSync(path, 'a');
    const args = [
      ...(this.#options.jvmOptions ?? SHORT_RUN),
      '-Xmx768M',
      '-cp',
      this.classPath,
      'kafka.Kafka',
      this.#file,
    ];
    const child = spawn('java', args, { stdio: ['ignore', output, output] });
    closeSync(output);
    this.#process = child;
    const client = openKafkaClient({ bootstrapServers: [this.bootstrap] });
    const isUp = async () => child.exitCode !== null || (await client.metadata([]));
    await until('Apache Kafka has started', isUp, START_TIMEOUT_MS).finally(() => client.close());
    if (child.exitCode !== null) throw new Error(`Apache Kafka exited: ${readFileSync(path, 'utf8').slice(-2000)}`);
  }

  /** Ends the broker and keeps its data. SIGTERM is a controlled shutdown. */
  async kill(signal: 'SIGKILL' | 'SIGTERM' = 'SIGKILL'): Promise<void> {
    const child = this.#process;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    child.kill(signal);
    await once(child, 'exit');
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

  #defaults() {
    const names = listenerNames.slice(0, this.#options.secured ? undefined : 2);
    return {
      'node.id': 1,
      'process.roles': 'broker,controller',
      'controller.quorum.voters': `1@${this.addressOf('CONTROLLER')}`,
      'controller.listener.names': 'CONTROLLER',
      listeners: names.map((name) => `${name}://${this.addressOf(name)}`).join(),
      'listener.security.protocol.map': names
        .map((name) => `${name}:${name.replace('CONTROLLER', 'PLAINTEXT')}`)
        .join(),
      'log.dirs': this.logDirectory,
      'offsets.topic.replication.factor': 1,
      'offsets.topic.num.partitions': 3,
      'transaction.state.log.replication.factor': 1,
      'transaction.state.log.min.isr': 1,
      'transaction.state.log.num.partitions': 3,
      'group.initial.rebalance.delay.ms': 0,
    };
  }

  #securitySettings() {
    const scram = 'org.apache.kafka.common.security.scram.ScramLoginModule required;';
    const plain = `org.apache.kafka.common.security.plain.PlainLoginModule required user_${KAFKA_USER.username}="${KAFKA_USER.password}";`;
    const modules = ['sasl_ssl', 'sasl_plaintext'].flatMap((listener) => [
      [`listener.name.${listener}.plain.sasl.jaas.config`, plain],
      [`listener.name.${listener}.scram-sha-256.sasl.jaas.config`, scram],
      [`listener.name.${listener}.scram-sha-512.sasl.jaas.config`, scram],
    ]);
    return {
      'ssl.keystore.type': 'PEM',
      'ssl.keystore.location': this.authority.issue({ name: 'kafka' }).keystore,
      'ssl.truststore.type': 'PEM',
      'ssl.truststore.location': this.authority.file,
      'listener.name.ssl.ssl.client.auth': 'required',
      'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512',
      ...Object.fromEntries(modules),
    };
  }
}
