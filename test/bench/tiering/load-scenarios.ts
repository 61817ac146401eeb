import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { readTopic } from '../../../packages/testing/src/read-topic.ts';
import { nodeUsage } from '../../kit/clusters/node-usage.ts';
import { debianPackage } from '../../kit/installation.ts';
import { runProgram } from '../../kit/run-program.ts';
import { percentile } from '../../kit/statistics.ts';
import { until } from '../../kit/until.ts';
import { consoleConsumer, consumerPerfTest, offsetAtTime } from '../load/kafka-tools.ts';
import {
  expectRecord,
  MiB,
  RECORD_BYTES,
  type Row,
  SIX,
  secondsOf,
  sum,
  type TieredBench,
  WAIT_MS,
} from './tiered-bench.ts';

const READERS = 50;

const p99 = (latencies: readonly number[]) => `${percentile(latencies, 0.99).toFixed(0)} ms`;
const mebibytes = (bytes: number) => `${(bytes / MiB).toFixed(0)} MiB`;

/** Fills the topic `history`, which the later scenarios use. */
export async function ingest(bench: TieredBench): Promise<Row[]> {
  const isFull = (bytes: number) => bytes >= 2048 * MiB * bench.scale;
  await bench.create('local', SIX, false);
  await bench.write('local', 20e6, (bytes) => isFull(10 * bytes)); // The JIT warms up.
  const local = await bench.write('local', 20e6, isFull);
  // The local topic stays, because the removal of its files would stall the disk during the next measurement.
  await bench.create('history', SIX);
  const [tiered, lagMs] = await bench.withLag('history', () => bench.write('history', 20e6, isFull));
  await bench.settled('history');
  const largest = Math.max(...(await bench.describe('history')).map(({ bytes }) => bytes));
  const throttled = await writeThrottled(bench, isFull);
  return [
    ['Largest upload lag at 20 MB/s', `${(lagMs / 1000).toFixed(1)} s`, 'below 30 s'],
    ["Largest leader's log at rest", mebibytes(largest), 'at most 64 MiB'],
    ['Produce p99 at 20 MB/s, tiered and local', `${p99(tiered)}, ${p99(local)}`, ''],
    ['Produce p99 with uploads limited to 10 MB/s per broker', p99(throttled), ''],
  ];
}

/** All partitions close their segments at the same moment. The limit spreads their uploads over the time between. */
async function writeThrottled(bench: TieredBench, isFull: (bytes: number) => boolean): Promise<number[]> {
  const { admin } = bench.client;
  const [allBrokers, limit] = [{ type: 'broker', name: '' } as const, 'remote.log.manager.copy.max.bytes.per.second'];
  await admin.alterConfigs(allBrokers, { set: { [limit]: '10000000' } });
  await bench.create('throttled', SIX);
  const latencies = await bench.write('throttled', 20e6, isFull);
  await admin.alterConfigs(allBrokers, { remove: [limit] });
  await admin.deleteTopics(['throttled']);
  return latencies;
}

/** Three clients read `history` from offset 0. Only the SDK compares the contents; the others count the records. */
export async function readHistory(bench: TieredBench): Promise<Row[]> {
  const target = { bootstrap: bench.nodes[0]!.client, topic: 'history' };
  const records = sum((await bench.describe('history')).map(({ highWatermark }) => highWatermark));
  await debianPackage('kcat', 'kcat', '-V');
  const kcat = async () => {
    const startedAt = performance.now();
    const words = ['-C', '-e', '-q', '-b', target.bootstrap, '-t', target.topic, '-f', '.'];
    assert.equal((await runProgram('kcat', words, { timeoutMs: WAIT_MS })).length, records);
    return (1000 * records * RECORD_BYTES) / (performance.now() - startedAt);
  };
  const rates = {
    'The SDK': await bench.verify('history'),
    kcat: await kcat(),
    Java: (await consumerPerfTest(target, records)) * RECORD_BYTES,
  };
  return Object.entries(rates).map(([name, rate]) => [
    `${name} reads from offset 0`,
    `${(rate / 1e6).toFixed(0)} MB/s`,
    '30 MB/s',
  ]);
}

/** Writes the same transactions, every third of them aborted, to a tiered topic and a local one. */
export async function transactions(bench: TieredBench): Promise<Row[]> {
  const topics = ['bills', 'bills-local'];
  for (const name of topics) await bench.create(name, [[1, 2, 3]], name === 'bills');
  await using producer = bench.client.producer({ transactionalId: 'bench' });
  const lines = Math.ceil((0.7 * bench.segmentBytes) / RECORD_BYTES);
  const [firstTime, abort] = [Date.now(), new Error('aborted')];
  for (let bill = 0; bill < 12; bill++) {
    const record = (line: number) => ({
      key: `${bill}.${line}`,
      value: Buffer.alloc(RECORD_BYTES, line),
      timestamp: firstTime + bill * lines + line,
    });
    const sending = producer.transaction(async (transaction) => {
      const sent = topics.flatMap((topic) =>
        Array.from({ length: lines }, (_, line) => transaction.send({ topic, ...record(line) })),
      );
      await Promise.all(sent);
      if (bill % 3 === 1) throw abort;
    });
    await sending.catch((error) => assert.equal(error, abort));
  }
  await bench.settled('bills');
  await debianPackage('kcat', 'kcat', '-V');
  const viewOf = async (topic: string) => {
    const words = ['-C', '-e', '-q', '-b', bench.nodes[0]!.client, '-t', topic, '-f', '%o %k %S\n'];
    const times = [0, 3, 7].map((bill) => ({ topic, partition: 0, at: { timestamp: firstTime + bill * lines + 5 } }));
    const found: number[] = [];
    for (const time of times) found.push((await bench.client.admin.listOffsets([time]))[0]!.offset);
    const sdk = (await readTopic(bench.client, topic)).map(({ offset, key }) => `${offset} ${key} ${RECORD_BYTES}\n`);
    assert.equal(String(await runProgram('kcat', words, { timeoutMs: WAIT_MS })), sdk.join(''));
    const target = { bootstrap: bench.nodes[0]!.client, topic };
    assert.deepEqual(
      (await consoleConsumer(target, sdk.length)).map((line) => `${line} ${RECORD_BYTES}\n`),
      sdk,
    );
    assert.equal(await offsetAtTime(target, times[1]!.at.timestamp), found[1]);
    return { sdk, found };
  };
  const tiered = await viewOf('bills');
  assert.deepEqual(tiered, await viewOf('bills-local'));
  assert.equal(tiered.sdk.length, 8 * lines);
  return [['Java, kcat and the SDK read aborted transactions, and search by time', 'as in a local topic', 'the same']];
}

export async function manyReaders(bench: TieredBench): Promise<Row[]> {
  const partitions = await bench.describe('history');
  const resident = () => bench.nodes.map(({ pid }) => nodeUsage(pid!).residentBytes);
  const before = resident();
  const read = async (reader: number) => {
    const { partition, remote } = partitions[reader % partitions.length]!;
    let next = Math.floor((remote!.localStartOffset * reader) / READERS);
    const end = Math.min(next + (4 * MiB) / RECORD_BYTES, remote!.localStartOffset);
    await using consumer = bench.client.consumer({
      assignments: [{ topic: 'history', partition, from: { offset: next } }],
    });
    await until(
      `reader ${reader} advances`,
      async () => {
        for (const record of await consumer.poll({ timeoutMs: 500 })) expectRecord(record, next++);
        return next >= end;
      },
      WAIT_MS,
      0,
    );
  };
  let [isReading, grown] = [true, 0];
  const tail = async () => {
    await bench.create('tail', [[1, 2, 3]]);
    await using consumer = bench.client.consumer({ topics: ['tail'], from: 'beginning' });
    await using producer = bench.client.producer();
    const latencies: number[] = [];
    do {
      const at = performance.now();
      await producer.send({ topic: 'tail', value: 'x' });
      await until('the record arrives', async () => (await consumer.poll({ timeoutMs: 500 })).length > 0, WAIT_MS, 0);
      latencies.push(performance.now() - at);
      grown = Math.max(grown, ...resident().map((bytes, index) => bytes - before[index]!));
      await sleep(10);
    } while (isReading || latencies.length < 2);
    return latencies.slice(1); // The first one includes the connections.
  };
  const readAll = () =>
    Promise.all(Array.from({ length: READERS }, (_, reader) => read(reader))).finally(() => {
      isReading = false;
    });
  const [seconds, latencies] = await Promise.all([secondsOf(readAll), tail()]);
  return [
    ['50 readers of old offsets get up to 4 MiB each', seconds, 'all advance'],
    ['Growth of a node meanwhile', mebibytes(grown), 'below 150 MB'],
    ['End-to-end p99 of the tail meanwhile', p99(latencies), 'below 100 ms'],
  ];
}

/** Adds a replica to a partition, and again after its history has grown tenfold. */
export async function moveReplica(bench: TieredBench): Promise<Row[]> {
  const { admin } = bench.client;
  const rows: Row[] = [];
  await bench.create('moved', [[1]]);
  for (const [segments, id] of [
    [4.5, 2],
    [41, 3],
  ] as const) {
    await bench.write('moved', 100e6, (bytes) => bytes >= segments * bench.segmentBytes);
    await bench.settled('moved');
    const seconds = await secondsOf(async () => {
      await admin.alterPartitionReassignments([{ topic: 'moved', partition: 0, replicas: [id] }]);
      await until(
        'the replica has moved',
        async () => (await admin.listPartitionReassignments()).length === 0,
        WAIT_MS,
      );
    });
    const { bytes, remote } = await until('the new replica leads', async () =>
      (await bench.describe('moved')).find(({ error }) => !error),
    );
    rows.push([
      `Move a replica with ${mebibytes(remote!.bytes)} in the store`,
      `${seconds}, ${mebibytes(bytes)} copied`,
      '15 s, 32 MiB',
    ]);
  }
  await bench.verify('moved');
  return rows;
}
