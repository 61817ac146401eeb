import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@moldau/client';
import { java, startJava } from '../kit/clients/java.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { inSync } from '../kit/replica-bytes.ts';
import { until } from '../kit/until.ts';
import type { ConformanceTest } from './conformance-test.ts';
import { dumpFiles } from './dump-files.ts';
import { KeyedLoad } from './keyed-load.ts';
import { newestOnDisk } from './newest-on-disk.ts';

export interface CompactionOptions {
  readonly megabytes: number;
  /** How many times a node is killed during the load. */
  readonly kills: number;
}

const TOPIC = 'compacted';
const PARTITIONS = 3;
const VALUE_BYTES = 500;
const KEYS_PER_MEGABYTE = 200;
/** The largest fraction of the produced bytes that may remain after compaction. */
const REMAINING_MAX = 0.5;
const CONFIGS = {
  'cleanup.policy': 'compact',
  'segment.bytes': String(4 * 2 ** 20),
  'min.cleanable.dirty.ratio': '0.3',
  'max.compaction.lag.ms': '3000',
  'delete.retention.ms': '60000', // a consumer that takes longer may miss tombstones
  'file.delete.delay.ms': '1000',
};

/**
 * Produces to and consumes a compacted topic while nodes are killed. Each node must keep the latest value of each key.
 */
export const compaction = ({ megabytes, kills }: CompactionOptions): ConformanceTest => ({
  name: 'compaction',
  install: () => java.install(),
  async begin() {
    const cluster = await ProcessCluster.up(['--set', 'log.cleaner.backoff.ms=100']);
    const client = await connect({ bootstrap: cluster.bootstrap, defaultApiTimeoutMs: 120_000 });
    const { error } = await client.admin.createTopic({ name: TOPIC, partitions: PARTITIONS, configs: CONFIGS });
    if (error !== undefined) throw error;
    const keys = KEYS_PER_MEGABYTE * megabytes;
    const load = new KeyedLoad(client, { topic: TOPIC, keys, valueBytes: VALUE_BYTES });
    const bytesWanted = megabytes * 1e6;

    const produceAndKill = async () => {
      const done = { kills: 0, hasFailed: false };
      const isOver = () => done.hasFailed || (load.bytes >= bytesWanted && done.kills === kills);
      const isLate = () => load.bytes < (bytesWanted * (done.kills + 1)) / (kills + 1);
      const killing = async () => {
        for (; done.kills < kills && !done.hasFailed; done.kills++) {
          await sleep(1000 * Math.random());
          const node = String(1 + Math.floor(3 * Math.random()));
          await cluster.command('node', 'kill', node);
          await cluster.command('node', 'start', node);
          await inSync(client, TOPIC);
        }
      };
      const reading = load.readAlong(isOver);
      const work = [reading, load.write(isOver, isLate), killing()];
      for (const part of work) part.catch(() => (done.hasFailed = true));
      await Promise.allSettled(work);
      await Promise.all(work);
      return `${load.records} records, read ${await reading} times`;
    };

    const findAll = async () => `${load.check(await load.read(), 'a reader')} keys have a value`;

    const findOnDisks = async () => {
      const ends = await inSync(client, TOPIC);
      const left = cluster.nodes.map(async ({ id, dir }) => {
        const { bytes, newest } = await until(`node ${id} is compacted`, () => {
          const stored = newestOnDisk(dir, TOPIC, ends);
          return stored.bytes < REMAINING_MAX * load.bytes && stored;
        });
        load.check(newest, `node ${id}`);
        return `${(bytes / 1e6).toFixed(1)} MB`;
      });
      return `${(load.bytes / 1e6).toFixed(0)} MB became ${(await Promise.all(left)).join(', ')}`;
    };

    let hasPassed = false;
    const dump = async () => {
      await cluster.down(); // otherwise the cleaner could replace a file while it is read
      const session = await startJava();
      try {
        const dirs = cluster.nodes.map(({ dir }) => dir);
        const patterns = [`${TOPIC}-*/*.log`, `${TOPIC}-*/*.index`, `${TOPIC}-*/*.timeindex`];
        let files = 0;
        for (const dir of dirs) for (const pattern of patterns) files += (await dumpFiles(session, dir, pattern)).files;
        hasPassed = true;
        return `${files} files`;
      } finally {
        await session.close();
      }
    };

    const steps = [
      { scenario: `write ${megabytes} MB of ${keys} keys, kill a node ${kills} times`, apis: [], run: produceAndKill },
      { scenario: 'a reader finds the newest value of each key', apis: [], run: findAll },
      { scenario: "each node's files contain the newest value of each key", apis: [], run: findOnDisks },
      { scenario: 'DumpLogSegments finds the files valid', apis: [], run: dump },
    ];
    const end = async () => {
      await client.close();
      await cluster.close({ keep: !hasPassed });
      if (!hasPassed) process.stderr.write(`logs and data of the nodes: ${cluster.directory}\n`);
    };
    return { steps, end };
  },
});
