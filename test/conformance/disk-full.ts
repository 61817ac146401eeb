import { setTimeout as sleep } from 'node:timers/promises';
import { franzGo } from '../kit/clients/franz-go.ts';
import { java } from '../kit/clients/java.ts';
import { kafkaJs } from '../kit/clients/kafkajs.ts';
import { confluentKafka } from '../kit/clients/python.ts';
import { PARTITIONS } from '../kit/clients/sample-records.ts';
import type { PourOptions, Session, ThirdPartyClient } from '../kit/clients/third-party-client.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { SmallDisk } from '../kit/small-disk.ts';
import type { ConformanceTest } from './conformance-test.ts';
import { ReferenceClient } from './reference-client.ts';

/**
 * The idempotent producers fail records while the disk is full, and then continue with later ones. KafkaJS would reuse
 * the sequence number of a failed record, so it runs without idempotence.
 */
const clients: readonly (readonly [client: ThirdPartyClient, options: PourOptions])[] = [
  [franzGo, { deliveryMs: 6000 }],
  [confluentKafka, { deliveryMs: 6000 }],
  [java, { deliveryMs: 6000 }],
  [kafkaJs, { idempotent: false }],
];
let available: typeof clients = [];

const DISK_MB = 300;
const ROUNDS = 3;
const FULL_MS = 8000;
const FREE_MS = 3000;
const RECORDS_AT_ONCE = 200;
const PAUSE_MS = 20;

interface ClientLoad {
  readonly client: ThirdPartyClient;
  readonly options: PourOptions;
  readonly session: Session;
  readonly topic: string;
  readonly givenUp: Set<number>;
  written: number;
}

/** The only disk fills up and is freed again while all clients produce. Every acknowledged record must be stored. */
export const diskFull: ConformanceTest = {
  name: 'disk-full',
  async install() {
    // A client that cannot be installed is reported by its own test.
    const installed = await Promise.allSettled(clients.map(([client]) => client.install()));
    available = clients.filter((_, index) => installed[index]!.status === 'fulfilled');
    if (available.length === 0) throw new Error('none of the clients could be installed');
    return '';
  },
  async begin() {
    const cluster = new ProcessCluster({ options: ['--nodes', '1'] });
    const disk = new SmallDisk(cluster, 1, DISK_MB);
    cluster.onClose(disk.remove);
    await cluster.up();
    const reference = await ReferenceClient.connect(cluster.bootstrap);
    const loads = await Promise.all(
      available.map(async ([client, options]): Promise<ClientLoad> => {
        const topic = `${client.name}.pour`;
        await reference.createTopic(topic);
        const session = await client.connect(cluster.bootstrap);
        await session.leaders(topic); // waits until the adapter has started
        return { client, options, session, topic, givenUp: new Set(), written: 0 };
      }),
    );
    const together = {
      scenario: `the disk is full ${ROUNDS} times while all write`,
      apis: ['Produce'],
      run: () => fillAndFree(loads, disk),
    };
    const each = loads.map((load) => ({
      scenario: `${load.client.name}: every acknowledged record is stored`,
      apis: [],
      run: () => checkRecords(load, reference),
    }));
    const end = async () => {
      await Promise.all(loads.map(({ session }) => session.close()));
      await reference[Symbol.asyncDispose]();
      await cluster.close();
    };
    return { steps: [together, ...each], end };
  },
};

async function fillAndFree(loads: readonly ClientLoad[], disk: SmallDisk): Promise<undefined> {
  const filling = { over: false };
  const writing = loads.map((load) => write(load, filling));
  for (let round = 0; round < ROUNDS; round++) {
    await sleep(FREE_MS);
    disk.shrink(0);
    await sleep(FULL_MS);
    disk.grow(DISK_MB);
  }
  await sleep(FREE_MS);
  filling.over = true;
  await Promise.all(writing);
}

async function write(load: ClientLoad, filling: { readonly over: boolean }): Promise<void> {
  const { session, topic, options, givenUp } = load;
  while (!filling.over) {
    const first = load.written;
    load.written += RECORDS_AT_ONCE;
    const [failed] = await Promise.all([session.pour!(topic, first, RECORDS_AT_ONCE, options), sleep(PAUSE_MS)]);
    for (const number of failed) givenUp.add(number);
  }
}

/**
 * Checks that each acknowledged record is stored: once and in order with idempotence, and at least once without. A
 * failed record may or may not be stored.
 */
async function checkRecords(
  { session, topic, written, givenUp, options }: ClientLoad,
  reference: ReferenceClient,
): Promise<string> {
  await session.endPour!();
  const seen = new Set<number>();
  const last = Array.from({ length: PARTITIONS }, () => -1);
  for (const { partition, offset, value } of await reference.readAll(topic)) {
    const number = Number(value);
    if (options.idempotent !== false && number <= last[partition]!)
      throw new Error(`${partition}@${offset}: ${number} follows ${last[partition]}`);
    last[partition] = number;
    seen.add(number);
  }
  const acknowledged = written - givenUp.size;
  const lost = Array.from({ length: written }, (_, number) => number).filter((n) => !seen.has(n) && !givenUp.has(n));
  if (lost.length > 0)
    throw new Error(`lost ${lost.length} of ${acknowledged} acknowledged records, starting with ${lost[0]}`);
  return `${acknowledged} acknowledged, ${givenUp.size} failed`;
}
