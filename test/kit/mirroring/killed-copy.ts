import type { Cluster } from '@moldau/client';
import { expect } from 'vitest';
import { openKafkaClient } from '../../../packages/cli/src/client/open-kafka-client.ts';
import { LATEST, listOffsets } from '../../../packages/kafka-client/src/index.ts';
import { until } from '../until.ts';
import { CopyProcess } from './copy-process.ts';

export interface KilledCopy {
  /** A client of the source, and the addresses of both clusters. */
  readonly source: Cluster;
  readonly from: string;
  readonly to: string;
  readonly topic: string;
  readonly partitions: number;
  readonly records: number;
  readonly kills: number;
}

/** The record that each group must read next, as the number in its value, by group and partition. */
export type NextRecords = ReadonlyMap<string, readonly number[]>;

const CODECS = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const;
const TRANSACTIONS_PER_ROUND = 4;
const TIMEOUT_MS = 400_000;

/** The value of record `number` of a partition. Its records are numbered from 0. */
export function recordValue(partition: number, number: number): string {
  return `${partition}:${number}:${'x'.repeat(number % 150)}`;
}

/**
 * Writes records in committed and aborted transactions, while `moldau copy` is killed each time that it has a
 * transaction with records open on the target. A last run copies to the end, with the offsets of three groups.
 */
export async function runKilledCopy(scenario: KilledCopy): Promise<NextRecords> {
  const { source, from, to, topic, partitions, records, kills } = scenario;
  await source.admin.createTopic({ name: topic, partitions });
  const words = ['--from', from, '--to', to, '--name', topic, '--topics', topic, '--groups', `${topic}\\..*`];
  const places = Array.from({ length: partitions }, (_, partition) => ({ topic, partition }));
  const perRound = records / partitions / (kills + 1);
  const offsets = places.map((): number[] => []);
  const target = openKafkaClient({ bootstrapServers: to.split(',') });
  const ends = async (isolation?: 'read_committed') =>
    (await target.retrying(TIMEOUT_MS, () => listOffsets(target, places, LATEST, isolation))).reduce((a, b) => a + b);
  try {
    for (let round = 0; round < kills; round++) {
      using copy = new CopyProcess(words);
      const before = round === 0 ? 0 : await ends();
      let isWritten = false;
      const written = writeRound(scenario, round, perRound, offsets).finally(() => {
        isWritten = true;
      });
      // Every other run is killed in its first transaction, and the others after a commit.
      const isDue = async () => {
        const [stable, end] = [await ends('read_committed'), await ends()];
        const hasCommitted = stable > before + partitions;
        const isOpen = end > Math.max(before + partitions, stable);
        return copy.hasEnded || (isOpen && (round % 2 === 0 || hasCommitted)) || (hasCommitted && isWritten);
      };
      await until('the copy writes', isDue, TIMEOUT_MS, 10);
      expect(await copy.kill('SIGKILL')).toMatchObject({ code: null });
      await written;
    }
  } finally {
    target.close();
  }
  await writeRound(scenario, kills, perRound, offsets);
  const total = records / partitions;
  const next = new Map([
    [`${topic}.early`, places.map(({ partition }) => partition)],
    [`${topic}.middle`, places.map(({ partition }) => Math.floor(total * (0.3 + (0.4 * partition) / partitions)))],
    [`${topic}.late`, places.map(() => total - 1)],
  ]);
  for (const [group, numbers] of next) {
    // A consumer commits the offset after its last record, which may be that of a marker or an aborted record.
    const after = (partition: number) => (offsets[partition]![numbers[partition]! - 1] ?? -1) + 1;
    await source.admin.alterGroupOffsets(
      group,
      places.map((place) => ({ ...place, offset: after(place.partition) })),
    );
  }
  using last = new CopyProcess([...words, '--until-end', '--json']);
  const { code, stdout, stderr } = await last.ended;
  expect(code, stderr).toBe(0);
  expect(JSON.parse(stdout).groups).toEqual(
    [...next.keys()].sort().map((group) => ({ group, partitions, problem: null })),
  );
  return next;
}

/** Appends `count` records to each partition, and notes their offsets. */
async function writeRound({ source, topic }: KilledCopy, round: number, count: number, offsets: number[][]) {
  const compressionType = CODECS[round % CODECS.length]!;
  await using producer = source.producer({ transactionalId: `${topic}-writer`, compressionType });
  for (let step = 0; step < TRANSACTIONS_PER_ROUND; step++) {
    const aborted = producer.transaction(async (tx) => {
      await Promise.all(offsets.map((_, partition) => tx.send({ topic, partition, value: 'aborted' })));
      throw new Error('abort');
    });
    await expect(aborted).rejects.toThrow('abort');
    const end = Math.round(count * (round + (step + 1) / TRANSACTIONS_PER_ROUND));
    await producer.transaction(async (tx) => {
      for (const [partition, known] of offsets.entries()) {
        const numbers = Array.from({ length: end - known.length }, (_, index) => known.length + index);
        const sent = numbers.map((number) =>
          tx.send({ topic, partition, key: `${number}`, value: recordValue(partition, number) }),
        );
        for (const { offset } of await Promise.all(sent)) known.push(offset);
      }
    });
  }
}
