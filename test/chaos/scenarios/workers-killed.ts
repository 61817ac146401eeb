import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '@moldau/client';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { readAll } from '../../kit/load/read-all.ts';
import { ChildProgram } from '../../kit/programs/child-program.ts';
import { until } from '../../kit/until.ts';
import { checkHistory } from '../history/check-history.ts';
import { byPartition, HistoryLog, now, partitionName } from '../history/history-log.ts';
import { IndexedHistory } from '../history/indexed-history.ts';
import { DEAD_LETTERS, RUN_GROUP, STREAM_GROUP } from '../history/killed-worker-names.ts';
import { RecordingProducer } from '../history/recording-producer.ts';
import { COPIES, INPUT } from '../history/topics.ts';
import { type Scenario, Unknown } from '../scenario.ts';

const PARTITIONS = 4;
const KINDS = ['run', 'stream'] as const;
const GROUPS = [RUN_GROUP, STREAM_GROUP];
const BROKER_KILL_EVERY = 4;
const INPUT_PAUSE_MS = 25;
const settings = [
  'group.consumer.stream.grace.ms=500',
  'offsets.topic.num.partitions=3',
  'transaction.state.log.num.partitions=3',
];
const program = new URL('../history/killed-worker.ts', import.meta.url);

/**
 * Two workers with a transactional `run` and two with `consumer.stream()` read one topic. Each round kills one of each
 * kind while it works, and some rounds a broker too. The history check then looks for lost and repeated records.
 */
export const workersKilled: Scenario = {
  name: 'workers-killed',
  async run({ cluster: make, rounds }) {
    const cluster = make({ options: settings.flatMap((setting) => ['--set', setting]) });
    await cluster.up();
    const client = await cluster.connect();
    for (const name of [INPUT, COPIES, DEAD_LETTERS]) await client.admin.createTopic({ name, partitions: PARTITIONS });
    using log = new HistoryLog(join(cluster.directory, 'history.jsonl'));
    await using workers = new Workers(cluster, log);
    const stop = new AbortController();
    const writing = writeInput(client, log, stop.signal);
    try {
      for (let round = 0; round < rounds; round++) {
        const broker = round % BROKER_KILL_EVERY === 1 ? cluster.brokers[round % 3]!.id : undefined;
        await Promise.all(KINDS.map((kind) => workers.killAtWork(kind, round % 2)));
        if (broker !== undefined) await cluster.kill(broker).then(() => cluster.start(broker));
        for (const group of GROUPS) await fetchOffsets(client, log, group).catch((error) => log.note(String(error)));
      }
    } finally {
      stop.abort();
    }
    await writing;
    await finish(client, log, workers);
    return evaluate(log, rounds);
  },
};

/** Two processes of each kind. One that has ended is replaced under the same transactional id. */
class Workers implements AsyncDisposable {
  readonly #cluster: ProcessCluster;
  readonly #log: HistoryLog;
  readonly #running = new Map<string, ChildProgram>();
  #started = 0;

  constructor(cluster: ProcessCluster, log: HistoryLog) {
    this.#cluster = cluster;
    this.#log = log;
    for (const kind of KINDS) for (const slot of [0, 1]) this.#start(kind, slot);
  }

  async killAtWork(kind: string, slot: number): Promise<void> {
    const worker = this.#running.get(`${kind} ${slot}`)!;
    const { length } = worker.lines;
    await until(`worker ${kind} ${slot} handles records`, () => worker.hasEnded || worker.lines.length > length + 40);
    await sleep(Math.random() * 300);
    await this.#end(worker);
    this.#start(kind, slot);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const workers = [...this.#running.values()];
    this.#running.clear();
    await Promise.all(workers.map((worker) => this.#end(worker)));
  }

  #start(kind: string, slot: number): void {
    const bootstrap = this.#cluster.brokers.map(({ client }) => client).join(',');
    const worker = new ChildProgram(program, kind, bootstrap, `${kind}-${this.#started++}`, String(slot));
    this.#running.set(`${kind} ${slot}`, worker);
  }

  async #end(worker: ChildProgram): Promise<void> {
    const how = await worker.end('SIGKILL');
    for (const line of worker.lines) this.#log.add(JSON.parse(line));
    if (how !== 'SIGKILL') throw new Error(`a worker ended by itself, with ${how}`);
  }
}

async function writeInput(client: Cluster, log: HistoryLog, stop: AbortSignal): Promise<void> {
  const recording = new RecordingProducer('input', client, log, { transactional: false });
  while (!stop.aborted) {
    for (let partition = 0; partition < PARTITIONS; partition++) void recording.send({ topic: INPUT, partition });
    await sleep(INPUT_PAUSE_MS);
  }
  await recording.producer.flush();
}

async function fetchOffsets(client: Cluster, log: HistoryLog, group: string): Promise<Record<string, number>> {
  const from = now();
  const fetched = await client.admin.groupOffsets(group);
  const offsets = Object.fromEntries(fetched.map((one) => [partitionName(one), one.offset]));
  log.add({ type: 'offsets', client: 'observer', group, offsets, from, at: now() });
  return offsets;
}

/** Waits until both groups have committed all input, and adds the final reads. A dead letter counts as a copy of its record. */
async function finish(client: Cluster, log: HistoryLog, workers: Workers): Promise<void> {
  const input = byPartition(await readAll(client, INPUT));
  for (const group of GROUPS) {
    const isDone = async () => {
      const offsets = await fetchOffsets(client, log, group);
      return input.every(([partition, records]) => offsets[partition]! > records.at(-1)![0]);
    };
    await until(`group ${group} has committed all input`, isDone, undefined, 250);
  }
  await workers[Symbol.asyncDispose]();
  await until('the last transactions are complete', async () => {
    const transactions = await client.admin.describeTransactions(['run-0', 'run-1']);
    return transactions.every(({ state }) => /^(?:Empty|Complete)/.test(state));
  });
  const letters = (await readAll(client, DEAD_LETTERS)).map((letter) => {
    const [partition, copyOf] = [partitionName(letter), { group: RUN_GROUP, value: String(letter.value) }];
    const value = `${partition}@${letter.offset}`;
    log.add({ type: 'send', client: DEAD_LETTERS, partition, value, copyOf });
    return { ...letter, value: Buffer.from(value) };
  });
  const outputs = byPartition([...letters, ...(await readAll(client, COPIES))]);
  for (const [partition, records] of [...input, ...outputs]) log.add({ type: 'log', partition, records });
}

function evaluate(log: HistoryLog, rounds: number): string {
  const history = new IndexedHistory(log.events);
  const anomalies = checkHistory(history);
  const examples = anomalies.slice(0, 3).map((anomaly) => anomaly.join(': '));
  if (anomalies.length > 0) throw new Error(`${anomalies.length} anomalies, such as ${examples.join('; ')}`);
  const count = (topic: string) =>
    [...history.logs].reduce((sum, [name, { length }]) => sum + (name.startsWith(`${topic}-`) ? length : 0), 0);
  const [inputs, copies, letters] = [count(INPUT), count(COPIES), count(DEAD_LETTERS)];
  const streamed = log.events.filter((event) => event.type === 'poll' && event.group === STREAM_GROUP).length;
  const summary = `${rounds} kills of each kind of worker: ${inputs} records became ${copies} copies and ${letters} dead letters, and the streams repeated ${streamed - inputs}`;
  if (copies === 0 || letters === 0) throw new Unknown(summary);
  return summary;
}
