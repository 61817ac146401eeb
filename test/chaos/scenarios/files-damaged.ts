import {
  closeSync,
  existsSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  rmSync,
  truncateSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from '@moldau/client';
import { compareReplicas } from '../../kit/replica-bytes.ts';
import { until } from '../../kit/until.ts';
import { Ledger } from '../kit/ledger.ts';
import { NumberedLoad } from '../kit/numbered-load.ts';
import type { RealCluster } from '../kit/real-cluster.ts';
import { verify } from '../kit/verify.ts';
import type { Scenario, Stage } from '../scenario.ts';

const RECORDS = 6000;
const VALUE_BYTES = 1000;
/** The smallest there are: some closed ones are needed. */
const configs = { 'segment.bytes': '1048576' };
const VICTIM = 2;

/** Indexes are only a help: what is wrong with them is told once and put right. */
export const indexesDamaged: Scenario = {
  name: 'indexes-damaged',
  async run(stage) {
    const { cluster, client, ledger, directory } = await stopped(stage);
    const segments = closedSegments(directory);
    const [truncated, noisy, bare] = segments.map((name) => join(directory, name));
    truncateSync(`${truncated}.index`, 12);
    writeFileSync(
      `${noisy}.index`,
      readFileSync(`${noisy}.index`).map((_, index) => (index * 89) % 251),
    );
    rmSync(`${bare}.timeindex`);

    const said = await leadAgain(cluster, client);
    await verify(client, ledger);
    const warnings = said().filter((line) => /index.*rebuilt/.test(line));
    for (const name of segments.slice(0, 3))
      if (warnings.filter((line) => line.includes(name)).length !== 1)
        throw new Error(`no single warning about ${name}: ${warnings}`);
    if (warnings.length !== 3) throw new Error(`${warnings.length} warnings about three indexes`);
    return `three of ${segments.length} rebuilt`;
  },
};

/** An old record has changed on disk: the node finds it before anybody reads it or follows it, and fetches all anew. */
export const recordDamaged: Scenario = {
  name: 'record-damaged',
  async run(stage) {
    const { cluster, client, ledger, directory } = await stopped(stage);
    flipByte(join(directory, `${closedSegments(directory)[1]}.log`));

    const said = await startAgain(cluster);
    // Until the controller hears of it the replica counts as in sync, and its files are gone already.
    await until('the node gives its damaged log up and begins another', () => {
      const found = said().findIndex((line) => /log is corrupt/.test(line));
      const registered = said().findLastIndex((line) => /"registered"/.test(line));
      return found >= 0 && registered > found && existsSync(directory);
    });
    const { topics } = await client.admin.metadata({ topics: ['web'] });
    if (topics[0]!.partitions[0]!.leader === VICTIM) throw new Error('it led with a damaged log');
    const bytes = await compareReplicas(cluster, client, 'web');
    await verify(client, ledger);
    return `noticed before it led, and fetched again: ${bytes} bytes equal`;
  },
};

/** A topic full of records, and the preferred leader of its partition stopped in order. */
async function stopped(stage: Stage) {
  const cluster = stage.cluster();
  await cluster.up();
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'web', assignment: [[VICTIM, 1, 3]], configs });
  const ledger = new Ledger('web', 1, VALUE_BYTES);
  await new NumberedLoad(client, ledger, { count: RECORDS }).done();
  await cluster.stop(VICTIM);
  return { cluster, client, ledger, directory: join(cluster.node(VICTIM).dir, 'web-0') };
}

/** The answer tells the lines the victim has logged since. */
async function startAgain(cluster: RealCluster): Promise<() => string[]> {
  const former = cluster.logOf(VICTIM).length;
  await cluster.start(VICTIM);
  return () => cluster.logOf(VICTIM).slice(former).split('\n');
}

/** Resolves when the victim leads. */
async function leadAgain(cluster: RealCluster, client: Cluster): Promise<() => string[]> {
  const said = await startAgain(cluster);
  await until('the node leads again', async () => {
    await client.admin.electLeaders();
    const { topics } = await client.admin.metadata({ topics: ['web'] });
    return topics[0]!.partitions[0]!.leader === VICTIM;
  });
  return said;
}

/** Names without an ending, oldest first. */
function closedSegments(directory: string): string[] {
  const logs = readdirSync(directory).filter((name) => name.endsWith('.log'));
  const names = logs.map((name) => name.slice(0, -'.log'.length)).sort();
  if (names.length < 4) throw new Error(`only ${names.length} segments`);
  return names.slice(0, -1);
}

function flipByte(path: string): void {
  const file = openSync(path, 'r+');
  const byte = Buffer.alloc(1);
  const middle = Math.floor(readFileSync(path).length / 2);
  readSync(file, byte, 0, 1, middle);
  byte[0]! ^= 0xff;
  writeSync(file, byte, 0, 1, middle);
  closeSync(file);
}
