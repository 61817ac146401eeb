import type { Cluster } from '@moldau/client';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { journalBytes } from '../../kit/journal-files.ts';
import { Ledger } from '../../kit/load/ledger.ts';
import { NumberedLoad } from '../../kit/load/numbered-load.ts';
import { readAll } from '../../kit/load/read-all.ts';
import { verify } from '../../kit/load/verify.ts';
import { until } from '../../kit/until.ts';
import { ForgetfulDisk } from '../kit/forgetful-disk.ts';
import type { Scenario, ScenarioContext } from '../scenario.ts';

const PARTITIONS = 6;
/** The power fails after this minimum of acknowledged records, plus a random number up to `ACKNOWLEDGED_MORE`. */
const ACKNOWLEDGED_MIN = 2000;
const ACKNOWLEDGED_MORE = 6000;
/** A producer with this buffer sends only batches that are small enough for the journal. */
const SMALL_BUFFER_BYTES = 50_000;

/**
 * All machines repeatedly lose power under load. No acknowledged record may be lost. Odd rounds send small batches,
 * which go to the journal, and even rounds large ones.
 */
export const powerLost: Scenario = {
  name: 'power-lost',
  quick: true,
  async run(context) {
    const machines = await start(context, 'fsync');
    const { client } = machines;
    await client.admin.createTopic({ name: 'web', partitions: PARTITIONS });
    const ledger = new Ledger('web', PARTITIONS);
    let undone = 0;
    for (let round = 1; round <= context.rounds; round++) {
      undone += await losePower(machines, ledger, { usesJournal: round % 2 === 1 });
      await verify(client, ledger).catch((error) => {
        throw new Error(`round ${round}: ${error.message}`);
      });
    }
    return `${context.rounds} rounds, ${ledger.acknowledged} records acknowledged, ${undone} writes undone`;
  },
};

/** The negative control of `power-lost`: without flushes, records must be lost. */
export const powerLostUnflushed: Scenario = {
  name: 'power-lost-unflushed',
  quick: true,
  async run(context) {
    const machines = await start(context, 'page-cache');
    const { client } = machines;
    for (let round = 1; round <= context.rounds; round++) {
      const ledger = new Ledger(`web-${round}`, PARTITIONS);
      await client.admin.createTopic({ name: ledger.topic, partitions: PARTITIONS });
      await losePower(machines, ledger);
      const { lost } = ledger.check(await readAll(client, ledger.topic));
      if (lost.length > 0)
        return `lost ${lost.length} of ${ledger.acknowledged} acknowledged records in round ${round}, as expected`;
    }
    throw new Error(`nothing lost in ${context.rounds} rounds without a flush: the simulated power loss has no effect`);
  },
};

interface Machines {
  readonly cluster: ProcessCluster;
  readonly disk: ForgetfulDisk;
  readonly client: Cluster;
}

async function start(context: ScenarioContext, durability: 'fsync' | 'page-cache'): Promise<Machines> {
  const cluster = context.cluster({ options: ['--set', `log.durability=${durability}`] });
  const disk = new ForgetfulDisk(cluster.directory);
  Object.assign(cluster.env, disk.environment);
  await cluster.up();
  return { cluster, disk, client: await cluster.connect() };
}

/**
 * Cuts the power at a random moment under load. Resolves to the number of undone writes when all nodes are up again.
 */
async function losePower(
  { cluster, disk, client }: Machines,
  ledger: Ledger,
  { usesJournal = false } = {},
): Promise<number> {
  const load = new NumberedLoad(client, ledger, usesJournal ? { bufferMemory: SMALL_BUFFER_BYTES } : {});
  const haveJournals = () => cluster.nodes.every(({ dir }) => journalBytes(dir) > 0);
  const enough = ACKNOWLEDGED_MIN + Math.random() * ACKNOWLEDGED_MORE;
  await until(`${enough} records are acknowledged`, () => load.acknowledged >= enough);
  if (usesJournal) await until('every node uses its journal', haveJournals);
  await cluster.killAll();
  await load.abandon();
  const undone = disk.forget();
  if (usesJournal && !haveJournals()) throw new Error('a node had no journal when the power failed');
  await cluster.up();
  return undone;
}
