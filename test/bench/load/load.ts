import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { platformaticEntrance } from '../../conformance/clients/platformatic.ts';
import { debianPackage } from '../../kit/installation.ts';
import { compile } from '../compile.ts';

/** Where records go and what they are like: numbered ones, record n in partition n modulo `partitions`. */
export interface Stream {
  readonly bootstrap: string;
  readonly topic: string;
  readonly partitions: number;
  /** Of each value. */
  readonly bytes: number;
  /** Of the client, by Kafka's names. */
  readonly settings: Readonly<Record<string, string | number>>;
}

export interface Latency {
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly p999Ms: number;
  readonly longestMs: number;
}

/** Latencies are there at a steady rate: from the moment a record was due to its acknowledgement. */
export interface LoadResult extends Partial<Latency> {
  readonly records: number;
  readonly seconds: number;
  /** Of the client in these seconds; clients in JavaScript tell it. */
  readonly cpuSeconds?: number;
}

/** A client that is at work. Disposing of it ends its process, whatever it was doing. */
export interface RunningLoad extends Disposable {
  /** Tells it to send no more, and waits until it is done. */
  finish(): Promise<LoadResult>;
  /** Of `keepProducing`: the latencies since the lap before. */
  lap(): Promise<Latency>;
}

/** Beyond the time that a client is meant to take. */
const PATIENCE_MS = 300_000;

/** A client as a process of its own, so that nobody confuses its work with that of the brokers. */
export class Load {
  readonly name: string;
  readonly #command: readonly string[];

  private constructor(name: string, command: readonly string[]) {
    this.name = name;
    this.#command = command;
  }

  /** librdkafka in C: of all clients it takes least from the brokers it shares the machine with. */
  static async kafka(): Promise<Load> {
    return new Load('librdkafka', [await librdkafkaProgram('kafka-load')]);
  }

  /** Our own client. */
  static sdk(): Load {
    return new Load('SDK', [process.execPath, join(import.meta.dirname, 'sdk-load.ts')]);
  }

  /** The fastest other client in JavaScript. It sends at no steady rate. */
  static async platformatic(): Promise<Load> {
    const program = join(import.meta.dirname, 'platformatic-load.ts');
    return new Load('@platformatic/kafka', [process.execPath, program, await platformaticEntrance()]);
  }

  /** As many records as go in that time; a `rate` in records per second keeps them apart. */
  produce(stream: Stream, seconds: number, rate = 0): Promise<LoadResult> {
    return this.#start('produce', stream, [seconds, rate], seconds).finish();
  }

  /** Reads all back. Rejects when one is missing, doubled, changed or out of order: then no figure counts. */
  consume(stream: Stream, records: number): Promise<LoadResult> {
    return this.#start('consume', stream, [records], 0).finish();
  }

  /** Sends at a steady rate until it is told to finish. Resolves when the first records are acknowledged. librdkafka only. */
  keepProducing(stream: Stream, rate: number): Promise<RunningLoad> {
    return this.#start('produce', stream, [0, rate], 0).running();
  }

  /** Each group compares all `records`, which come within `seconds`. Resolves when all have joined. librdkafka only. */
  follow(stream: Stream, groups: number, records: number, seconds: number): Promise<RunningLoad> {
    return this.#start('follow', stream, [records, groups], seconds).running();
  }

  #start(action: string, stream: Stream, numbers: readonly number[], seconds: number) {
    const { bootstrap, topic, partitions, bytes, settings } = stream;
    const sets = Object.entries(settings).map(([name, value]) => `${name}=${value}`);
    const words = [...this.#command, action, bootstrap, topic, partitions, bytes, ...numbers, ...sets];
    return startClient(`${this.name} ${action}`, words.map(String), Math.ceil(seconds * 1000) + PATIENCE_MS);
  }
}

/** One of the programs in C that stand beside this file. */
export async function librdkafkaProgram(name: string): Promise<string> {
  await debianPackage('librdkafka-dev pkg-config', 'pkg-config', '--exists', 'rdkafka');
  const sources = [`${name}.c`, 'client.h'].map((file) => join(import.meta.dirname, file));
  return await compile(sources, ['-lrdkafka', '-lpthread', '-lm']);
}

function startClient(what: string, [program, ...words]: readonly string[], timeout: number) {
  const child = spawn(program!, words, { timeout, killSignal: 'SIGKILL' });
  let [said, last] = ['', ''];
  child.stderr.on('data', (chunk: Buffer) => {
    said = `${said}${chunk}`.slice(-1000);
  });
  child.stdin.on('error', () => {}); // it has ended; its exit code tells
  const lines = createInterface({ input: child.stdout }).on('line', (line) => {
    last = line;
  });
  const result = once(child, 'close').then(([code, signal]) => {
    if (code !== 0)
      throw new Error(`${what}: ${signal === null ? `exit ${code}` : `ended by ${signal}`}: ${said.trim()}`);
    return JSON.parse(last) as LoadResult;
  });
  result.catch(() => {}); // for whoever asks next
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
