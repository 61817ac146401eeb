import type { Cluster } from '@moldau/client';
import { until } from '../../kit/until.ts';
import { ForgetfulDisk } from '../kit/forgetful-disk.ts';
import { Ledger } from '../kit/ledger.ts';
import { NumberedLoad } from '../kit/numbered-load.ts';
import { readAll } from '../kit/read-all.ts';
import type { RealCluster } from '../kit/real-cluster.ts';
import { verify } from '../kit/verify.ts';
import type { Scenario, Stage } from '../scenario.ts';

const PARTITIONS = 6;
/** Acknowledged in a round before the power goes: at least so many, and up to so many more. */
const ACKNOWLEDGED_MIN = 2000;
const ACKNOWLEDGED_MORE = 6000;

/** All machines lose power in mid-load, again and again: nothing that was acknowledged may be gone. */
export const powerLost: Scenario = {
  name: 'power-lost',
  quick: true,
  async run(stage) {
    const machines = await start(stage, 'fsync');
    const { client } = machines;
    await client.admin.createTopic({ name: 'web', partitions: PARTITIONS });
    const ledger = new Ledger('web', PARTITIONS);
    let undone = 0;
    for (let round = 1; round <= stage.rounds; round++) {
      undone += await losePower(machines, ledger);
      await verify(client, ledger).catch((error) => {
        throw new Error(`round ${round}: ${error.message}`);
      });
    }
    return `${stage.rounds} rounds, ${ledger.acknowledged} records acknowledged, ${undone} writes forgotten`;
  },
};

/** The same without flushes must lose something, or the scenario above would prove nothing. */
export const powerLostUnflushed: Scenario = {
  name: 'power-lost-unflushed',
  quick: true,
  async run(stage) {
    const machines = await start(stage, 'page-cache');
    const { client } = machines;
    for (let round = 1; round <= stage.rounds; round++) {
      const ledger = new Ledger(`web-${round}`, PARTITIONS);
      await client.admin.createTopic({ name: ledger.topic, partitions: PARTITIONS });
      await losePower(machines, ledger);
      const { lost } = ledger.judge(await readAll(client, ledger.topic));
      if (lost.length > 0)
        return `lost ${lost.length} of ${ledger.acknowledged} acknowledged records in round ${round}, as it must`;
    }
    throw new Error(`nothing lost in ${stage.rounds} rounds without a flush: the disk forgets nothing`);
  },
};

interface Machines {
  readonly cluster: RealCluster;
  readonly disk: ForgetfulDisk;
  readonly client: Cluster;
}

async function start(stage: Stage, durability: 'fsync' | 'page-cache'): Promise<Machines> {
  const cluster = stage.cluster({ options: ['--set', `log.durability=${durability}`] });
  const disk = new ForgetfulDisk(cluster.directory);
  Object.assign(cluster.environment, disk.environment);
  await cluster.up();
  return { cluster, disk, client: await cluster.client() };
}

/** Under load, at a moment of chance. Resolves to the number of writes forgotten when all nodes are up again. */
async function losePower({ cluster, disk, client }: Machines, ledger: Ledger): Promise<number> {
  const load = new NumberedLoad(client, ledger);
  const enough = ACKNOWLEDGED_MIN + Math.random() * ACKNOWLEDGED_MORE;
  await until(`${enough} records are acknowledged`, () => load.acknowledged >= enough);
  await cluster.killAll();
  await load.abandon();
  const undone = disk.forget();
  await cluster.up();
  return undone;
}
