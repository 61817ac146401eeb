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
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { Ledger } from '../../kit/load/ledger.ts';
import { NumberedLoad } from '../../kit/load/numbered-load.ts';
import { verify } from '../../kit/load/verify.ts';
import { compareReplicas } from '../../kit/replica-bytes.ts';
import { until } from '../../kit/until.ts';
import type { Scenario, ScenarioContext } from '../scenario.ts';

const RECORDS = 6000;
const VALUE_BYTES = 1000;
/** The minimum segment size, because the scenarios need several closed segments. */
const configs = { 'segment.bytes': '1048576' };
const VICTIM = 2;

/** Corrupt or missing indexes must be rebuilt, with one warning each. */
export const indexesDamaged: Scenario = {
  name: 'indexes-damaged',
  async run(context) {
    const { cluster, client, ledger, directory } = await fillAndStop(context);
    const segments = closedSegments(directory);
    const [truncated, noisy, bare] = segments.map((name) => join(directory, name));
    truncateSync(`${truncated}.index`, 12);
    writeFileSync(
      `${noisy}.index`,
      readFileSync(`${noisy}.index`).map((_, index) => (index * 89) % 251),
    );
    rmSync(`${bare}.timeindex`);

    const logLines = await leadAgain(cluster, client);
    await verify(client, ledger);
    const warnings = logLines().filter((line) => /index.*rebuilt/.test(line));
    for (const name of segments.slice(0, 3))
      if (warnings.filter((line) => line.includes(name)).length !== 1)
        throw new Error(`not exactly one warning about ${name}: ${warnings}`);
    if (warnings.length !== 3) throw new Error(`${warnings.length} warnings about three indexes`);
    return `three of ${segments.length} rebuilt`;
  },
};

/** An old record is corrupted on disk. The node must detect it before it leads, and re-replicate the partition. */
export const recordDamaged: Scenario = {
  name: 'record-damaged',
  async run(context) {
    const { cluster, client, ledger, directory } = await fillAndStop(context);
    flipByte(join(directory, `${closedSegments(directory)[1]}.log`));

    const logLines = await startAgain(cluster);
    // Until the controller is notified, the replica is still in the ISR although its files are gone.
    await until('the node quarantines its corrupt log and creates a new one', () => {
      const found = logLines().findIndex((line) => /log is corrupt/.test(line));
      const registered = logLines().findLastIndex((line) => /registered with the controller/.test(line));
      return found >= 0 && registered > found && existsSync(directory);
    });
    const { topics } = await client.admin.metadata({ topics: ['web'] });
    if (topics[0]!.partitions[0]!.leader === VICTIM) throw new Error('the node became leader with a corrupt log');
    const bytes = await compareReplicas(cluster, client, 'web');
    await verify(client, ledger);
    return `detected before the node led, and re-replicated: ${bytes} bytes equal`;
  },
};

/** Fills a topic, and stops the preferred leader of its partition cleanly. */
async function fillAndStop(context: ScenarioContext) {
  const cluster = context.cluster();
  await cluster.up();
  const client = await cluster.connect();
  await client.admin.createTopic({ name: 'web', assignment: [[VICTIM, 1, 3]], configs });
  const ledger = new Ledger('web', 1, VALUE_BYTES);
  await new NumberedLoad(client, ledger, { count: RECORDS }).done();
  await cluster.stop(VICTIM);
  return { cluster, client, ledger, directory: join(cluster.node(VICTIM).dir, 'web-0') };
}

/** Starts the victim, and returns a function that gives its log lines since then. */
async function startAgain(cluster: ProcessCluster): Promise<() => string[]> {
  const logLength = cluster.node(VICTIM).log.length;
  await cluster.start(VICTIM);
  return () => cluster.node(VICTIM).log.slice(logLength).split('\n');
}

/** Resolves when the victim leads. */
async function leadAgain(cluster: ProcessCluster, client: Cluster): Promise<() => string[]> {
  const logLines = await startAgain(cluster);
  await until('the node leads again', async () => {
    await client.admin.electLeaders();
    const { topics } = await client.admin.metadata({ topics: ['web'] });
    return topics[0]!.partitions[0]!.leader === VICTIM;
  });
  return logLines;
}

/** The base names of the closed segments, oldest first. */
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
