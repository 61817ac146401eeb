import { type ChildProcess, spawn } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ConformanceTest, TestContext } from './conformance-test.ts';
import { installStreams, streamsProgram } from './streams/streams-program.ts';

const SOURCE = 'streams-lines';
const TARGET = 'streams-counts';
const PARTITIONS = 3;
const INSTANCES = 2;
const WORDS = 50;
const LINES_AT_ONCE = 30;
const WRITE_EVERY_MS = 100;
const TIMEOUT_MS = 120_000;

/**
 * Kafka Streams counts words with `exactly_once_v2`. One of its instances is killed, and restores its store from the
 * changelog topic.
 */
export function kafkaStreams(seconds: number): ConformanceTest {
  return {
    name: 'kafka-streams',
    install: installStreams,
    async begin(context) {
      for (const topic of [SOURCE, TARGET]) await context.reference.createTopic(topic, { partitions: PARTITIONS });
      const counting = new Counting(context);
      const scenario = `${INSTANCES} instances count words exactly once, one is killed`;
      const run = () => counting.run(seconds * 1_000);
      return { steps: [{ scenario, apis: ['EndTxn'], run }], end: () => counting.end() };
    },
  };
}

class Counting {
  readonly #context: TestContext;
  readonly #instances: (ChildProcess | undefined)[] = [];
  readonly #written = new Map<string, number>();
  #errorOutput = '';

  constructor(context: TestContext) {
    this.#context = context;
  }

  async run(ms: number): Promise<string> {
    for (let i = 0; i < INSTANCES; i++) await this.#start(i);
    const start = performance.now();
    let isKilled = false;
    let lines = 0;
    for (; performance.now() - start < ms || !isKilled; lines += LINES_AT_ONCE) {
      await Promise.all([this.#write(lines), sleep(WRITE_EVERY_MS)]);
      if (isKilled || performance.now() - start < ms / 2 || (await this.#counts()).size === 0) continue;
      await this.#kill(0);
      rmSync(this.#directory(0), { recursive: true, force: true });
      await this.#start(0);
      isKilled = true;
    }
    for (const deadline = performance.now() + TIMEOUT_MS; ; await sleep(1_000)) {
      const counts = await this.#counts();
      const wrong = [...this.#written].filter(([word, count]) => counts.get(word) !== count);
      if (wrong.length === 0) return `${lines} lines`;
      const tooMany = wrong.find(([word, count]) => (counts.get(word) ?? 0) > count);
      if (tooMany === undefined && performance.now() < deadline) continue;
      const [word, count] = tooMany ?? wrong[0]!;
      const what = `${word} was written ${count} times and counted ${counts.get(word)} times`;
      throw new Error(`${what}; ${this.#errorOutput.slice(-500)}`);
    }
  }

  async end(): Promise<void> {
    await Promise.all(this.#instances.map((_, i) => this.#kill(i)));
  }

  #directory(instance: number): string {
    return join(this.#context.cluster.directory, `streams-${instance}`);
  }

  async #start(instance: number): Promise<void> {
    const program = await streamsProgram('WordCount.java');
    const words = [this.#context.cluster.bootstrap, this.#directory(instance), SOURCE, TARGET];
    const child = spawn('java', [...program, ...words], { stdio: ['ignore', 'ignore', 'pipe'] });
    child.stderr!.on('data', (chunk: Buffer) => {
      this.#errorOutput = `${this.#errorOutput}${chunk}`.slice(-2_000);
    });
    this.#instances[instance] = child;
  }

  async #kill(instance: number): Promise<void> {
    const child = this.#instances[instance];
    this.#instances[instance] = undefined;
    if (child === undefined || child.exitCode !== null) return;
    const gone = new Promise((resolve) => child.once('close', resolve));
    child.kill('SIGKILL');
    await gone;
  }

  async #write(first: number): Promise<void> {
    const values = Array.from({ length: LINES_AT_ONCE }, (_, i) => [
      `word${(first + i) % WORDS}`,
      `line${(first + i) % 7}`,
    ]);
    const records = values.map((words, i) => ({
      partition: i % PARTITIONS,
      key: null,
      value: Buffer.from(words.join(' ')),
      headers: [],
      timestamp: undefined,
    }));
    await this.#context.reference.write(SOURCE, 'none', records);
    for (const word of values.flat()) this.#written.set(word, (this.#written.get(word) ?? 0) + 1);
  }

  /** Returns the latest committed count of each word. */
  async #counts(): Promise<Map<string, number>> {
    const records = await this.#context.reference.readCommitted(TARGET);
    return new Map(records.map(({ key, value }) => [String(key), Number(value!.readBigInt64BE())]));
  }
}
