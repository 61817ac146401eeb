import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type {
  PourOptions,
  ProducerStats,
  ReadRecord,
  RecordPosition,
  SentRecord,
  Session,
} from './third-party-client.ts';

interface Call {
  readonly resolve: (result: never) => void;
  readonly reject: (error: Error) => void;
  readonly timer: NodeJS.Timeout;
}

/** A record in the adapter's line protocol. Bytes are encoded as base64. */
interface JsonRecord {
  readonly offset?: number;
  readonly partition: number;
  readonly timestamp: number | undefined;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: readonly (readonly [string, string | null])[];
}

const CALL_TIMEOUT_MS = 120_000;

/**
 * Drives a client that is written in another language. Its adapter program reads one call per line, `[name,
 * ...arguments]`, and responds to each with one line, `{"result": …}` or `{"error": "…"}`.
 */
export class AdapterSession implements Session {
  readonly #program: ChildProcess;
  readonly #calls: Call[] = [];
  #stderr = '';

  constructor(program: string, options: readonly string[]) {
    this.#program = spawn(program, options, { stdio: 'pipe' });
    this.#program.stderr!.on('data', (chunk: Buffer) => {
      this.#stderr = `${this.#stderr}${chunk}`.slice(-2000);
    });
    this.#program.stdin!.on('error', () => {}); // the exit event reports the failure
    this.#program.on('error', (error) => this.#fail(error));
    this.#program.on('exit', (code, signal) => this.#fail(new Error(`${program}: ${signal ?? code}: ${this.#stderr}`)));
    createInterface({ input: this.#program.stdout! }).on('line', (line) => this.#onResponse(line));
  }

  /** Runs one of Apache Kafka's tools. Only the Java adapter supports this. */
  tool(main: string, options: readonly string[], input = ''): Promise<{ exit: number; output: string }> {
    return this.call('tool', main, options, input);
  }

  call<Result>(name: string, ...input: readonly unknown[]): Promise<Result> {
    return new Promise<Result>((resolve, reject) => {
      const timer = setTimeout(() => {
        this.#fail(new Error(`no response to ${name} within ${CALL_TIMEOUT_MS} ms: ${this.#stderr}`));
        this.#program.kill('SIGKILL');
      }, CALL_TIMEOUT_MS);
      this.#calls.push({ resolve, reject, timer });
      this.#program.stdin!.write(`${JSON.stringify([name, ...input])}\n`);
    });
  }

  createTopic = (topic: string, partitions: number, configs: Record<string, string>) =>
    this.call('createTopic', topic, partitions, configs);
  deleteTopic = (topic: string) => this.call('deleteTopic', topic);
  addPartitions = (topic: string, total: number) => this.call('addPartitions', topic, total);
  alterConfig = (topic: string, name: string, value: string) => this.call('alterConfig', topic, name, value);
  describeConfig = (topic: string, name: string) => this.call<string>('describeConfig', topic, name);
  topics = () => this.call<string[]>('topics');
  leaders = (topic: string) => this.call<number[]>('leaders', topic);
  offsetAt = (topic: string, partition: number, timestamp: number) =>
    this.call<number>('offsetAt', topic, partition, timestamp);

  pour = (topic: string, first: number, count: number, { deliveryMs = 0 }: PourOptions = {}) =>
    this.call<number[]>('pour', topic, first, count, deliveryMs);
  endPour = () => this.call<ProducerStats>('endPour');

  produce(topic: string, codec: string, records: readonly SentRecord[]) {
    return this.call('produce', topic, codec, records.map(toJson));
  }

  readInGroup = (topic: string, group: string, count: number) =>
    this.call<RecordPosition[]>('readInGroup', topic, group, count);

  async consume(topic: string, partition: number, count: number) {
    return (await this.call<JsonRecord[]>('consume', topic, partition, count)).map(fromJson);
  }

  async close() {
    if (this.#program.exitCode !== null || this.#program.signalCode !== null) return;
    const gone = new Promise((resolve) => this.#program.once('exit', resolve));
    this.#program.stdin!.end();
    const timer = setTimeout(() => this.#program.kill('SIGKILL'), 10_000);
    await gone;
    clearTimeout(timer);
  }

  #onResponse(line: string): void {
    const call = this.#calls.shift();
    if (call === undefined) throw new Error(`the adapter responded without a call: ${line}`);
    clearTimeout(call.timer);
    const { result, error } = JSON.parse(line) as { result: never; error?: string };
    if (error === undefined) call.resolve(result);
    else call.reject(new Error(error));
  }

  #fail(error: Error): void {
    for (const { reject, timer } of this.#calls.splice(0)) {
      clearTimeout(timer);
      reject(error);
    }
  }
}

function toJson(record: SentRecord): JsonRecord {
  const headers = record.headers.map(([name, value]) => [name, toBase64(value)] as const);
  return { ...record, key: toBase64(record.key), value: toBase64(record.value), headers };
}

function fromJson(record: JsonRecord): ReadRecord {
  const headers = record.headers.map(([name, value]) => [name, fromBase64(value)] as const);
  const { offset, partition, timestamp } = record;
  return {
    offset: offset!,
    partition,
    timestamp,
    key: fromBase64(record.key),
    value: fromBase64(record.value),
    headers,
  };
}

function toBase64(bytes: Buffer | null): string | null {
  return bytes?.toString('base64') ?? null;
}

function fromBase64(text: string | null): Buffer | null {
  return text === null ? null : Buffer.from(text, 'base64');
}
