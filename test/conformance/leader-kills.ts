import { setTimeout as sleep } from 'node:timers/promises';
import { java } from './clients/java.ts';
import { kafkaJs } from './clients/kafkajs.ts';
import { kcat } from './clients/kcat.ts';
import { confluentKafka } from './clients/python.ts';
import type { ForeignClient, Session } from './foreign-client.ts';
import { PARTITIONS } from './sample-records.ts';
import type { Stage, Trial } from './trial.ts';
import type { Witness } from './witness.ts';

const clients = [kcat, confluentKafka, kafkaJs, java];
let present: readonly ForeignClient[] = [];

const RECORDS = 100_000;
/** Small enough that some records are always in flight. */
const RECORDS_AT_ONCE = 500;
const PAUSE_MS = 100;
const KILLS = 3;

interface Pour {
  readonly client: ForeignClient;
  readonly session: Session;
  readonly topic: string;
  written: number;
}

/** Kills one leader after another while all clients produce. Each record must be stored exactly once, in order. */
export const leaderKills: Trial = {
  name: 'leader-kills',
  async install() {
    // A client that cannot be installed is reported by its own test.
    const installed = await Promise.allSettled(clients.map((client) => client.install()));
    present = clients.filter((_, index) => installed[index]!.status === 'fulfilled');
    if (present.length === 0) throw new Error('none of its clients can be had');
    return '';
  },
  async begin({ cluster, witness }) {
    const pours = await Promise.all(
      present.map(async (client): Promise<Pour> => {
        const topic = `${client.name}.pour`;
        await witness.createTopic(topic);
        const session = await client.connect(cluster.bootstrap);
        await session.leaders(topic); // waits until the adapter has started
        return { client, session, topic, written: 0 };
      }),
    );
    const together = {
      scenario: `${KILLS} leaders die while all write`,
      apis: ['Produce'],
      run: () => disturb(pours, { cluster, witness }),
    };
    const each = pours.map((pour) => ({
      scenario: `${pour.client.name}: nothing lost, doubled or out of order`,
      apis: [],
      run: () => judge(pour, witness),
    }));
    const end = async () => void (await Promise.all(pours.map(({ session }) => session.close())));
    return { steps: [together, ...each], end };
  },
};

async function disturb(pours: readonly Pour[], stage: Stage): Promise<string> {
  const start = performance.now();
  const kills = { left: KILLS };
  const killing = killLeaders(pours, stage, kills);
  await Promise.all([killing, ...pours.map((pour) => write(pour, kills))]);
  return `${Math.round((performance.now() - start) / 1000)} s`;
}

/** Produces at a steady rate, at least until the last leader has been killed. */
async function write(pour: Pour, kills: { readonly left: number }): Promise<void> {
  const { session, topic } = pour;
  while (pour.written < RECORDS || kills.left > 0) {
    await Promise.all([session.pour!(topic, pour.written, RECORDS_AT_ONCE), sleep(PAUSE_MS)]);
    pour.written += RECORDS_AT_ONCE;
  }
}

async function killLeaders(pours: readonly Pour[], { cluster, witness }: Stage, kills: { left: number }) {
  for (; kills.left > 0; kills.left--) {
    await sleep(2000);
    const [leader] = await witness.leaders(pours[0]!.topic);
    // Pause the leader first, so that every client has requests in flight when it is killed.
    await cluster.command('node', 'pause', String(leader));
    await sleep(3 * PAUSE_MS);
    await cluster.command('node', 'kill', String(leader));
    await sleep(1000);
    await cluster.command('node', 'start', String(leader));
    await Promise.all(pours.map(({ topic }) => witness.inSync(topic)));
  }
}

async function judge({ session, topic, written }: Pour, witness: Witness): Promise<string> {
  const { failed, retries } = await session.endPour!();
  if (failed > 0) throw new Error(`${failed} records were given up`);
  if (retries === 0) throw new Error('nothing was sent again, so no leader died with its requests');
  const next = Array.from({ length: PARTITIONS }, (_, partition) => partition);
  for (const { partition, offset, value } of await witness.read(topic, written)) {
    const number = Number(value);
    if (number !== next[partition]) throw new Error(`${partition}@${offset}: ${number}, should be ${next[partition]}`);
    next[partition] = number + PARTITIONS;
  }
  return `${written} records, ${retries ?? 'unknown'} retries`;
}
