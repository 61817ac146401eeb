import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, ConsumerRecord } from '@moldau/client';
import { until, within } from '../../kit/until.ts';
import { Ledger } from '../kit/ledger.ts';
import { metricOf } from '../kit/metric-of.ts';
import type { RealNode } from '../kit/real-cluster.ts';
import type { Scenario } from '../scenario.ts';

const READERS = 8;
const PARTITIONS = 2;
/** So many fetches have waited for a round before the kill, and as many at the next leader. */
const GATHERED = 50;
const DELIVERY_MS = 180_000;

/** Consumers that are answered in rounds lose their leader. */
export const crowdLeaderKilled: Scenario = {
  name: 'crowd-leader-killed',
  quick: true,
  async run({ cluster: make }) {
    const cluster = make();
    await cluster.up();
    const client = await cluster.client();
    await client.admin.createTopic({ name: 'web', assignment: Array.from({ length: PARTITIONS }, () => [1, 2, 3]) });
    const ledger = new Ledger('web', PARTITIONS);
    const ending = new AbortController();
    using _ending = { [Symbol.dispose]: () => ending.abort() };
    const crowd = Array.from({ length: READERS }, (_, i) => follow(client, i % 2 === 0, ending.signal));
    const sending = new AbortController();
    const sent = trickle(client, ledger, AbortSignal.any([sending.signal, ending.signal]));
    const failure = Promise.all([sent, ...crowd.map(({ done }) => done)]);
    const meanwhile = (step: Promise<unknown>) => Promise.race([step, failure]);

    const gather = async (nodes: RealNode[]) => (await Promise.all(nodes.map(gathered))).some((n) => n >= GATHERED);
    await meanwhile(until('the leader answers in rounds', () => gather([cluster.node(1)])));
    await cluster.kill(1);
    await meanwhile(until('the next leader answers in rounds', () => gather([cluster.node(2), cluster.node(3)])));
    sending.abort();
    await within('the load is delivered', sent, DELIVERY_MS);
    const hasAll = () => crowd.every(({ records }) => records.length >= ledger.acknowledged);
    await meanwhile(until('each consumer has all records', hasAll));
    for (const { records } of crowd) {
      const { lost, wrong } = ledger.judge(records);
      if (lost.length + wrong.length > 0) throw new Error(`a consumer lacks ${lost.length} records; ${wrong[0] ?? ''}`);
    }
    return `${READERS} consumers got ${ledger.acknowledged} records each, once and in order`;
  },
};

function follow(client: Cluster, onlyCommitted: boolean, signal: AbortSignal) {
  const records: ConsumerRecord[] = [];
  const read = async () => {
    const isolation = onlyCommitted ? 'read_committed' : 'read_uncommitted';
    await using consumer = client.consumer({ topics: ['web'], from: 'beginning', isolation });
    while (!signal.aborted) records.push(...(await consumer.poll({ timeoutMs: 100 })));
  };
  return { records, done: read() };
}

/** A record in each millisecond: answers stay small, and follow each other closely. */
async function trickle(client: Cluster, ledger: Ledger, signal: AbortSignal): Promise<void> {
  const producer = client.producer({ acks: 'all', lingerMs: 0 });
  while (!signal.aborted) {
    producer.enqueue(ledger.next(), (error, _at, { number }) => error === undefined && ledger.acknowledge(number));
    await sleep(1);
  }
  await producer.flush();
  if (producer.metrics.failed > 0) throw new Error(`${producer.metrics.failed} records failed`);
}

function gathered(node: RealNode): Promise<number> {
  return metricOf(node, 'moldau_fetches_gathered');
}
