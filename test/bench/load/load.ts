import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { installConfluent } from '../../kit/clients/install-confluent.ts';
import { platformaticEntrance } from '../../kit/clients/platformatic.ts';
import { compile } from '../../kit/compile.ts';
import { debianPackage } from '../../kit/installation.ts';

/** Describes a stream of numbered records. Record n goes to partition n modulo `partitions`. */
export interface Stream {
  readonly bootstrap: string;
  readonly topic: string;
  readonly partitions: number;
  /** The size of each value. */
  readonly bytes: number;
  /** Client settings, by their Kafka names. */
  readonly settings: Readonly<Record<string, string | number>>;
}

export interface Latency {
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly p999Ms: number;
  readonly longestMs: number;
}

/** Latencies are measured only at a fixed rate, from the moment a record was due to its acknowledgement. */
export interface LoadResult extends Partial<Latency> {
  readonly records: number;
  /** How many of the records came before the clocks started. */
  readonly untimed?: number;
  readonly seconds: number;
  /** The client's CPU time. Only the JavaScript clients report it. */
  readonly cpuSeconds?: number;
}

/** A running client. Disposing of it kills its process. */
export interface RunningLoad extends Disposable {
  /** Stops the sending, and waits for the result. */
  finish(): Promise<LoadResult>;
  /** For `keepProducing`: the latencies since the previous lap. */
  lap(): Promise<Latency>;
}

/** How much longer than planned a client may run before it is killed. */
const GRACE_MS = 300_000;

/** Runs a client in a separate process, so that its CPU time is not attributed to the brokers. */
export class Load {
  readonly name: string;
  readonly #command: readonly string[];

  private constructor(name: string, command: readonly string[]) {
    this.name = name;
    this.#command = command;
  }

  /** librdkafka in C, the client that takes the least CPU time from the brokers on the same machine. */
  static async kafka(): Promise<Load> {
    return new Load('librdkafka', [await librdkafkaProgram('kafka-load')]);
  }

  /** By default the SDK's sources in this checkout. */
  static sdk(name = 'SDK', entryPoint = fileURLToPath(import.meta.resolve('@moldau/client'))): Load {
    return Load.#inNode(name, 'sdk-load.ts', entryPoint);
  }

  /** The SDK's sources in another checkout. */
  static sdkOf({ name, checkout }: { readonly name: string; readonly checkout: string }): Load {
    return Load.sdk(name, join(checkout, 'packages/client/src/index.ts'));
  }

  /** Like the next two clients, it does not support a fixed rate. */
  static async platformatic(): Promise<Load> {
    return Load.#inNode('@platformatic/kafka', 'platformatic-load.ts', await platformaticEntrance());
  }

  static kafkaJs(): Load {
    return Load.#inNode('KafkaJS', 'kafkajs-load.ts', 'kafkajs');
  }

  static async confluent(): Promise<Load> {
    return Load.#inNode('@confluentinc/kafka-javascript', 'confluent-load.ts', await installConfluent());
  }

  static #inNode(name: string, program: string, entryPoint: string): Load {
    return new Load(name, [process.execPath, join(import.meta.dirname, program), entryPoint]);
  }

  /** Produces for `seconds`, as fast as possible or at `rate` records per second. */
  produce(stream: Stream, seconds: number, rate = 0): Promise<LoadResult> {
    return this.#start('produce', stream, [seconds, rate], seconds).finish();
  }

  /** Consumes all records. Rejects if one is missing, duplicated, changed or out of order. */
  consume(stream: Stream, records: number): Promise<LoadResult> {
    return this.#start('consume', stream, [records], 0).finish();
  }

  /** Warms up, and then produces for `seconds` as fast as possible. JavaScript clients only, like the next two. */
  produceWarm(stream: Stream, seconds: number): Promise<LoadResult> {
    return this.#start('produce-warm', stream, [seconds], seconds).finish();
  }

  /** Warms up, and then consumes for `seconds` or to the last of `records`. It verifies each record that it reads. */
  consumeWarm(stream: Stream, records: number, seconds: number): Promise<LoadResult> {
    return this.#start('consume-warm', stream, [records, seconds], seconds).finish();
  }

  /** Warms up, and then sends one record after the other for `seconds`. The latency is that of each awaited send. */
  sendEach(stream: Stream, seconds: number): Promise<LoadResult> {
    return this.#start('send-each', stream, [seconds], seconds).finish();
  }

  /** Measures how long a new process takes to import the client and connect. The SDK only. */
  connect(stream: Stream): Promise<LoadResult> {
    return this.#start('connect', stream, [], 0).finish();
  }

  /** Produces at a fixed rate until `finish`. Resolves when the first records are acknowledged. librdkafka only. */
  keepProducing(stream: Stream, rate: number): Promise<RunningLoad> {
    return this.#start('produce', stream, [0, rate], 0).running();
  }

  /**
   * Each group verifies all `records`, which arrive within `seconds`. Resolves when all groups have joined. librdkafka
   * only.
   */
  follow(stream: Stream, groups: number, records: number, seconds: number): Promise<RunningLoad> {
    return this.#start('follow', stream, [records, groups], seconds).running();
  }

  #start(action: string, stream: Stream, numbers: readonly number[], seconds: number) {
    const { bootstrap, topic, partitions, bytes, settings } = stream;
    const sets = Object.entries(settings).map(([name, value]) => `${name}=${value}`);
    const args = [...this.#command, action, bootstrap, topic, partitions, bytes, ...numbers, ...sets];
    return startClient(`${this.name} ${action}`, args.map(String), Math.ceil(seconds * 1000) + GRACE_MS);
  }
}

/** Compiles one of the C programs in this folder, and returns its path. */
export async function librdkafkaProgram(name: string): Promise<string> {
  await debianPackage('librdkafka-dev pkg-config', 'pkg-config', '--exists', 'rdkafka');
  const sources = [`${name}.c`, 'client.h'].map((file) => join(import.meta.dirname, file));
  return await compile(sources, ['-lrdkafka', '-lpthread', '-lm']);
}

function startClient(what: string, [program, ...args]: readonly string[], timeout: number) {
  const child = spawn(program!, args, { timeout, killSignal: 'SIGKILL' });
  let [stderr, last] = ['', ''];
  child.stderr.on('data', (chunk: Buffer) => {
    stderr = `${stderr}${chunk}`.slice(-1000);
  });
  child.stdin.on('error', () => {}); // the exit code reports the failure
  const lines = createInterface({ input: child.stdout }).on('line', (line) => {
    last = line;
  });
  const result = once(child, 'close').then(([code, signal]) => {
    if (code !== 0)
      throw new Error(`${what}: ${signal === null ? `exit ${code}` : `ended by ${signal}`}: ${stderr.trim()}`);
    return JSON.parse(last) as LoadResult;
  });
  result.catch(() => {}); // `finish`, `lap` or `running` throws it
  const load: RunningLoad = {
    finish() {
      child.stdin.end();
      return result;
    },
    async lap() {
      child.stdin.write('\n');
      const [line] = await Promise.race([once(lines, 'line'), result.then(() => [last])]);
      return JSON.parse(line) as Latency;
    },
    [Symbol.dispose]: () => void child.kill('SIGKILL'),
  };
  return { ...load, running: () => Promise.race([once(lines, 'line'), result]).then(() => load) };
}
