import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, ConsumerRecord, ReplicasDescription } from '@moldau/client';
import type { NodeProcess } from '../../kit/clusters/node-process.ts';
import { startReady } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import type { S3Server } from '../../kit/tiering/s3-servers.ts';
import { s3Settings } from '../../kit/tiering/s3-settings.ts';
import { until } from '../../kit/until.ts';

export const MiB = 1024 * 1024;
export const RECORD_BYTES = 16 * 1024;
export const WAIT_MS = 600_000;
/** Six partitions with three replicas, of which each node leads two. */
export const SIX = [0, 1, 2, 3, 4, 5].map((first) => [0, 1, 2].map((step) => 1 + ((first + step) % 3)));
/** What a scenario has measured: the quantity, its value, and the target at full scale. */
export type Row = readonly [what: string, measured: string, target: string];

const VALUE = randomBytes(RECORD_BYTES);

/** Three processes with an S3 server. The key of each record counts the records of its partition. */
export class TieredBench implements AsyncDisposable {
  readonly server: S3Server;
  /** 1 for the sizes and times of the targets. */
  readonly scale: number;
  readonly segmentBytes: number;
  nodes: NodeProcess[] = [];
  client!: Cluster;
  readonly #processes = new ProcessCluster();
  /** The number of acknowledged records in each partition of each topic. */
  readonly #counts = new Map<string, number[]>();

  constructor(server: S3Server, scale: number) {
    this.server = server;
    this.scale = scale;
    this.segmentBytes = Math.max(1, Math.round(16 * scale)) * MiB;
  }

  /** Kills the nodes, if any run, and starts three with empty directories. */
  async startEmpty(): Promise<void> {
    await this.client?.close({ timeoutMs: 0 });
    await Promise.all(this.nodes.map((node) => node.end()));
    this.nodes = await this.#processes.voters({
      ...s3Settings(this.server.endpoint),
      'remote.log.manager.task.interval.ms': 1000,
      'remote.log.cache.bytes': 32 * MiB,
      'remote.log.storage.request.timeout.ms': 10_000,
      'auto.create.topics.enable': false,
    });
    await startReady(...this.nodes);
    this.client = await this.#processes.connect(this.nodes);
  }

  async create(name: string, assignment: readonly (readonly number[])[], isTiered = true): Promise<void> {
    const tiered = {
      'remote.storage.enable': 'true',
      'local.retention.bytes': String(2 * this.segmentBytes),
      'file.delete.delay.ms': '1000',
    };
    const minimum = String(Math.min(2, assignment[0]!.length));
    const configs = {
      'segment.bytes': String(this.segmentBytes),
      'min.insync.replicas': minimum,
      ...(isTiered && tiered),
    };
    await this.client.admin.createTopic({ name, assignment, configs });
    this.#counts.set(
      name,
      assignment.map(() => 0),
    );
  }

  /** Writes at a rate until `isDone`, and returns the latency of each record. It rejects if a record fails. */
  async write(topic: string, bytesPerSecond: number, isDone: (bytes: number) => boolean): Promise<number[]> {
    // A record above the batch size would be sent alone, and the producer's round trips would limit the rate.
    await using producer = this.client.producer({ deliveryTimeoutMs: WAIT_MS, batchSize: 16 * RECORD_BYTES });
    const counts = this.#counts.get(topic)!;
    const latencies: number[] = [];
    const pending = new Set<Promise<unknown>>();
    const startedAt = performance.now();
    for (let sent = 0; !isDone(sent * RECORD_BYTES); sent++) {
      const aheadMs = startedAt + (1000 * sent * RECORD_BYTES) / bytesPerSecond - performance.now();
      if (aheadMs > 5) await sleep(aheadMs);
      if (pending.size >= 1000) await pending.values().next().value;
      const [partition, at] = [sent % counts.length, performance.now()];
      const sending = producer.send({ topic, partition, key: String(counts[partition]!++), value: VALUE }).then(() => {
        latencies.push(performance.now() - at);
        pending.delete(sending);
      });
      pending.add(sending);
    }
    await Promise.all(pending);
    return latencies;
  }

  /** Reads the topic from offset 0 up to `ends`, by default all that was written. Returns the bytes per second. */
  async verify(topic: string, ends: readonly number[] = this.#counts.get(topic)!): Promise<number> {
    await using consumer = this.client.consumer({ topics: [topic], from: 'beginning' });
    const next = ends.map(() => 0);
    const startedAt = performance.now();
    while (next.some((offset, partition) => offset < ends[partition]!)) {
      assert(performance.now() - startedAt < WAIT_MS, `${topic} was read only up to ${next} of ${ends}`);
      for (const record of await consumer.poll({ timeoutMs: 500 })) expectRecord(record, next[record.partition]!++);
    }
    return (1000 * RECORD_BYTES * sum(next)) / (performance.now() - startedAt);
  }

  describe(topic: string): Promise<ReplicasDescription[]> {
    return this.client.admin.describeReplicas(this.#counts.get(topic)!.map((_, partition) => ({ topic, partition })));
  }

  /** Returns the result of `work`, and the largest upload lag of the topic meanwhile. */
  async withLag<Result>(topic: string, work: () => Promise<Result>): Promise<[result: Result, lagMs: number]> {
    let lagMs = 0;
    const watch = setInterval(async () => {
      for (const { remote } of await this.describe(topic)) lagMs = Math.max(lagMs, remote?.lagMs ?? 0);
    }, 500);
    return [await work().finally(() => clearInterval(watch)), lagMs];
  }

  /** Waits until the closed segments are uploaded, and local retention has deleted what it may. */
  async settled(topic: string): Promise<void> {
    const isSettled = ({ remote, bytes, highWatermark }: ReplicasDescription) =>
      remote?.lagBytes === 0 &&
      bytes <= 3 * this.segmentBytes &&
      (highWatermark - remote.endOffset) * RECORD_BYTES <= this.segmentBytes;
    await until(`${topic} is uploaded`, async () => (await this.describe(topic)).every(isSettled), WAIT_MS, 200);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#processes[Symbol.asyncDispose]();
  }
}

export function expectRecord({ topic, partition, offset, key, value }: ConsumerRecord, expected: number): void {
  const isSame = offset === expected && String(key) === String(expected) && VALUE.equals(value!);
  assert(isSame, `${topic}-${partition} has record ${key} at offset ${offset} instead of record ${expected}`);
}

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

export async function secondsOf(work: () => Promise<unknown>): Promise<string> {
  const startedAt = performance.now();
  await work();
  return `${((performance.now() - startedAt) / 1000).toFixed(1)} s`;
}
