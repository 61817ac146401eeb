import { setTimeout as sleep } from 'node:timers/promises';
import { java } from '../kit/clients/java.ts';
import { kafkaJs } from '../kit/clients/kafkajs.ts';
import { kcat } from '../kit/clients/kcat.ts';
import { confluentKafka } from '../kit/clients/python.ts';
import { PARTITIONS } from '../kit/clients/sample-records.ts';
import type { Session, ThirdPartyClient } from '../kit/clients/third-party-client.ts';
import type { ConformanceTest, TestContext } from './conformance-test.ts';
import type { ReferenceClient } from './reference-client.ts';

const clients = [kcat, confluentKafka, kafkaJs, java];
let available: readonly ThirdPartyClient[] = [];

const RECORDS = 100_000;
/** Small enough that some records are always in flight. */
const RECORDS_AT_ONCE = 500;
const PAUSE_MS = 100;
const KILLS = 3;

interface ClientLoad {
  readonly client: ThirdPartyClient;
  readonly session: Session;
  readonly topic: string;
  written: number;
}

/** Kills one leader after another while all clients produce. Each record must be stored exactly once, in order. */
export const leaderKills: ConformanceTest = {
  name: 'leader-kills',
  async install() {
    // A client that cannot be installed is reported by its own test.
    const installed = await Promise.allSettled(clients.map((client) => client.install()));
    available = clients.filter((_, index) => installed[index]!.status === 'fulfilled');
    if (available.length === 0) throw new Error('none of the clients could be installed');
    return '';
  },
  async begin({ cluster, reference }) {
    const loads = await Promise.all(
      available.map(async (client): Promise<ClientLoad> => {
        const topic = `${client.name}.pour`;
        await reference.createTopic(topic);
        const session = await client.connect(cluster.bootstrap);
        await session.leaders(topic); // waits until the adapter has started
        return { client, session, topic, written: 0 };
      }),
    );
    const together = {
      scenario: `${KILLS} leaders are killed while all clients produce`,
      apis: ['Produce'],
      run: () => produceAndKill(loads, { cluster, reference }),
    };
    const each = loads.map((load) => ({
      scenario: `${load.client.name}: no record is lost, duplicated or out of order`,
      apis: [],
      run: () => checkRecords(load, reference),
    }));
    const end = async () => void (await Promise.all(loads.map(({ session }) => session.close())));
    return { steps: [together, ...each], end };
  },
};

async function produceAndKill(loads: readonly ClientLoad[], context: TestContext): Promise<string> {
  const start = performance.now();
  const kills = { left: KILLS };
  const killing = killLeaders(loads, context, kills);
  await Promise.all([killing, ...loads.map((load) => write(load, kills))]);
  return `${Math.round((performance.now() - start) / 1000)} s`;
}

/** Produces at a steady rate, at least until the last leader has been killed. */
async function write(load: ClientLoad, kills: { readonly left: number }): Promise<void> {
  const { session, topic } = load;
  while (load.written < RECORDS || kills.left > 0) {
    await Promise.all([session.pour!(topic, load.written, RECORDS_AT_ONCE), sleep(PAUSE_MS)]);
    load.written += RECORDS_AT_ONCE;
  }
}

async function killLeaders(loads: readonly ClientLoad[], { cluster, reference }: TestContext, kills: { left: number }) {
  for (; kills.left > 0; kills.left--) {
    await sleep(2000);
    const [leader] = await reference.leaders(loads[0]!.topic);
    // Pause the leader first, so that every client has requests in flight when it is killed.
    await cluster.command('node', 'pause', String(leader));
    await sleep(3 * PAUSE_MS);
    await cluster.command('node', 'kill', String(leader));
    await sleep(1000);
    await cluster.start(leader!);
    await Promise.all(loads.map(({ topic }) => reference.inSync(topic)));
  }
}

async function checkRecords({ session, topic, written }: ClientLoad, reference: ReferenceClient): Promise<string> {
  const { failed, retries } = await session.endPour!();
  if (failed > 0) throw new Error(`${failed} records failed`);
  if (retries === 0) throw new Error('the client never retried, so no leader was killed with its requests in flight');
  const next = Array.from({ length: PARTITIONS }, (_, partition) => partition);
  for (const { partition, offset, value } of await reference.read(topic, written)) {
    const number = Number(value);
    if (number !== next[partition]) throw new Error(`${partition}@${offset}: ${number}, should be ${next[partition]}`);
    next[partition] = number + PARTITIONS;
  }
  return `${written} records, ${retries ?? 'unknown'} retries`;
}
