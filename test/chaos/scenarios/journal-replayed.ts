// Power loss on a single node, where no other replica can hide a record that the journal has lost.
import { existsSync, rmSync, watch } from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from '@moldau/client';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { journalBytes, journalFiles } from '../../kit/journal-files.ts';
import { Ledger } from '../../kit/load/ledger.ts';
import { NumberedLoad } from '../../kit/load/numbered-load.ts';
import { readAll } from '../../kit/load/read-all.ts';
import { verify } from '../../kit/load/verify.ts';
import { until, within } from '../../kit/until.ts';
import { ForgetfulDisk } from '../kit/forgetful-disk.ts';
import { type Scenario, type ScenarioContext, Unknown } from '../scenario.ts';

const PARTITIONS = 100;
/** The power fails after this minimum of acknowledged records, plus a random number up to `ACKNOWLEDGED_MORE`. */
const ACKNOWLEDGED_MIN = 3000;
const ACKNOWLEDGED_MORE = 6000;
/** With records of this size the journal soon reaches the size at which it is trimmed. */
const LARGE_VALUE_BYTES = 2000;
/** A journal file is trimmed after a minute at the latest. */
const TRIM_TIMEOUT_MS = 180_000;
/** The additional rounds that may run until a power loss falls within a replay. */
const EXTRA_ROUNDS_MAX = 5;

/**
 * First a flush fails. Then, in each round, the power fails under load, during the replay, and right after the replay.
 * Finally it fails right after the journal was trimmed. No acknowledged record may be lost.
 */
export const journalReplayed: Scenario = {
  name: 'journal-replayed',
  quick: true,
  async run(context) {
    const machine = await start(context);
    const { cluster, client } = machine;
    const ledger = await createTopic(client, 'web');
    await failFlushUnderLoad(machine, ledger);
    let [rounds, undone, interrupted] = [0, 0, 0];
    while (rounds < context.rounds + (interrupted === 0 ? EXTRA_ROUNDS_MAX : 0)) {
      rounds++;
      undone += await losePowerUnderLoad(machine, ledger);
      if (await losePowerDuringReplay(machine, ledger)) {
        interrupted++;
        await losePowerAfterReplay(machine);
      }
      await cluster.up();
      await verify(client, ledger).catch((error) => {
        throw new Error(`round ${rounds}: ${error.message}`);
      });
    }

    const large = await createTopic(client, 'large', LARGE_VALUE_BYTES);
    undone += await losePowerUnderLoad(machine, large, () => trimmed(machine));
    await cluster.up();
    for (const each of [large, ledger])
      await verify(client, each).catch((error) => {
        throw new Error(`after a trim: ${error.message}`);
      });
    if (interrupted === 0) throw new Unknown(`all ${rounds} replays finished before the power failed`);
    const acknowledged = ledger.acknowledged + large.acknowledged;
    return `${rounds} rounds and a trim, ${interrupted} replays interrupted, ${acknowledged} records acknowledged, ${undone} writes undone`;
  },
};

/** The negative control of `journal-replayed`: without the journal, records must be lost. */
export const journalDeleted: Scenario = {
  name: 'journal-deleted',
  quick: true,
  async run(context) {
    const machine = await start(context);
    const ledger = await createTopic(machine.client, 'web');
    await losePowerUnderLoad(machine, ledger);
    for (const path of journalFiles(machine.directory)) rmSync(path);
    await machine.cluster.up();
    // If a checkpoint has counted the missing records as flushed, the node notices the loss and does not serve the log.
    const reported = machine.cluster.node(1).log.split('replica lost on this broker').length - 1;
    if (reported > 0) return `the node reported ${reported} of ${PARTITIONS} replicas as lost, as expected`;
    const { lost } = ledger.check(await readAll(machine.client, ledger.topic));
    if (lost.length === 0) throw new Error('nothing was lost without the journal, so no record depended on it');
    return `lost ${lost.length} of ${ledger.acknowledged} acknowledged records, as expected`;
  },
};

interface Machine {
  readonly cluster: ProcessCluster;
  readonly disk: ForgetfulDisk;
  readonly client: Cluster;
  /** The node's log directory. */
  readonly directory: string;
}

async function start(context: ScenarioContext): Promise<Machine> {
  const cluster = context.cluster({ options: ['--nodes', '1'] });
  const disk = new ForgetfulDisk(cluster.directory);
  Object.assign(cluster.env, disk.environment);
  await cluster.up();
  return { cluster, disk, client: await cluster.connect(), directory: cluster.node(1).dir };
}

async function createTopic(client: Cluster, name: string, valueBytes?: number): Promise<Ledger> {
  await client.admin.createTopic({ name, partitions: PARTITIONS, replicationFactor: 1 });
  return new Ledger(name, PARTITIONS, valueBytes);
}

/** Fails a flush of the journal. The node halts, and restarts with its page cache intact. */
async function failFlushUnderLoad({ cluster, disk, client, directory }: Machine, ledger: Ledger): Promise<void> {
  const load = smallBatches(client, ledger);
  await until('the node uses its journal', () => load.acknowledged >= ACKNOWLEDGED_MIN && journalBytes(directory) > 0);
  disk.failNextFlush('.journal');
  await until('the node has halted', () => cluster.node(1).log.includes('halted'));
  await cluster.killRemaining();
  await load.abandon();
  await cluster.up();
}

/** The producer's buffer holds about ten records for each partition. */
function smallBatches(client: Cluster, ledger: Ledger): NumberedLoad {
  return new NumberedLoad(client, ledger, { bufferMemory: 10 * PARTITIONS * ledger.valueBytes });
}

/** Resolves to the number of undone writes. The power stays on at least until `waitLonger` resolves. */
async function losePowerUnderLoad(
  { cluster, disk, client, directory }: Machine,
  ledger: Ledger,
  waitLonger?: () => Promise<void>,
): Promise<number> {
  const load = smallBatches(client, ledger);
  const enough = ACKNOWLEDGED_MIN + Math.random() * ACKNOWLEDGED_MORE;
  await until(`${enough} records are acknowledged`, () => load.acknowledged >= enough);
  await waitLonger?.();
  await cluster.killAll();
  await load.abandon();
  const undone = disk.forget();
  if (journalBytes(directory) === 0) throw new Error('the node had no journal when the power failed');
  return undone;
}

/** Resolves when the oldest journal file is removed and the next one has a commit. */
async function trimmed({ directory }: Machine): Promise<void> {
  const oldest = await until('the node has a journal', () => journalFiles(directory)[0]);
  await until('the journal is trimmed', () => !existsSync(oldest) && journalBytes(directory) > 0, TRIM_TIMEOUT_MS);
}

/**
 * Cuts the power when the replay has written to a random number of segments, or else when it has finished. Resolves to
 * whether the replay was still running.
 */
async function losePowerDuringReplay(machine: Machine, { topic }: Ledger): Promise<boolean> {
  const { directory } = machine;
  const replicas = Array.from({ length: PARTITIONS }, (_, partition) => join(directory, `${topic}-${partition}`));
  let writesLeft = 1 + Math.floor((Math.random() * PARTITIONS) / 2);
  await losePowerAtStart(machine, [directory, ...replicas], (name) =>
    name.endsWith('.log') ? --writesLeft <= 0 : name.endsWith('.journal'),
  );
  return journalFiles(directory).length > 0;
}

/** Cuts the power as soon as the replay removes the journal. */
function losePowerAfterReplay(machine: Machine): Promise<void> {
  return losePowerAtStart(machine, [machine.directory], (name) => name.endsWith('.journal'));
}

/** Starts the node, and cuts the power at the first change to a file in `directories` for which `isDue` is true. */
async function losePowerAtStart(
  { cluster, disk }: Machine,
  directories: readonly string[],
  isDue: (fileName: string) => boolean,
): Promise<void> {
  const due = Promise.withResolvers<void>();
  const watchers = directories.map((path) => watch(path, (_, name) => isDue(name ?? '') && due.resolve()));
  const starting = cluster.up().catch(due.reject); // The kill makes it fail too, but `due` has resolved by then.
  try {
    await within('the replay', due.promise);
    await cluster.killAll();
  } finally {
    for (const watcher of watchers) watcher.close();
  }
  await starting;
  disk.forget();
}
