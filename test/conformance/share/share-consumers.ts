import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { isDeepStrictEqual } from 'node:util';
import { ShareGroupClient } from '../../kit/protocol/share-group-client.ts';
import { shareWorkers } from '../../kit/queues/share-workers.ts';
import { until } from '../../kit/until.ts';
import type { ConformanceTest, TestContext } from '../conformance-test.ts';
import type { ReferenceClient } from '../reference-client.ts';

const TOPIC = 'share-consumers';
const PARTITIONS = 3;
const RECORDS = 600;

/** One client's worker, in a share group of its own. */
class Worker {
  readonly name: string;
  readonly group: ShareGroupClient;
  readonly letters: string;
  /** The delivery counts with which each number has arrived. */
  readonly deliveries = new Map<number, number[]>();
  #process: ChildProcess | undefined;
  #errors = '';

  constructor(name: string, bootstrap: string) {
    this.name = name;
    this.group = new ShareGroupClient(bootstrap, `share-${name}`);
    this.letters = `dlq.${name}`;
  }

  async start({ cluster, reference }: TestContext): Promise<void> {
    const configs = { 'errors.deadletterqueue.group.enable': 'true' };
    await reference.createTopic(this.letters, { partitions: 1, configs });
    await this.group.configure({
      'share.auto.offset.reset': 'earliest',
      'share.isolation.level': 'read_committed',
      'errors.deadletterqueue.topic.name': this.letters,
      'errors.deadletterqueue.copy.record.enable': 'true',
    });
    const [program, ...words] = await shareWorkers[this.name]!();
    const child = spawn(program!, [...words, cluster.bootstrap, this.group.groupId, TOPIC]);
    this.#process = child;
    process.once('exit', () => this.stop());
    child.stderr.on('data', (text) => (this.#errors = `${this.#errors}${text}`.slice(-2000)));
    createInterface({ input: child.stdout }).on('line', (line) => {
      const [number, count] = line.split(' ').map(Number) as [number, number];
      if (/^\d+ \d+$/.test(line)) this.deliveries.set(number, [...(this.deliveries.get(number) ?? []), count]);
    });
  }

  /** Resolves when the worker has received `count` different records, and the group has finished all. */
  async drain(count: number): Promise<void> {
    const hasExited = () => this.#process!.exitCode !== null;
    await until(`${this.name} has ${count} records`, () => hasExited() || this.deliveries.size >= count);
    if (hasExited()) throw new Error(`the worker has exited: ${this.#errors}`);
    await this.group.untilDrained();
  }

  stop(): void {
    this.#process?.kill('SIGKILL');
  }
}

/** The share consumers of three clients drain a topic, first undisturbed and then while a node is killed. */
export const shareConsumers: ConformanceTest = {
  name: 'share-consumers',
  async install() {
    await Promise.all(Object.values(shareWorkers).map((program) => program()));
    return '';
  },
  async begin(context) {
    const { cluster, reference } = context;
    await reference.createTopic(TOPIC, { partitions: PARTITIONS });
    await reference.abort(TOPIC);
    await reference.spread(TOPIC, RECORDS, PARTITIONS);
    const workers = Object.keys(shareWorkers).map((name) => new Worker(name, cluster.bootstrap));
    await Promise.all(workers.map((worker) => worker.start(context)));
    const forEach = (what: string, check: (worker: Worker) => Promise<undefined>) =>
      workers.map((worker) => ({
        scenario: `${worker.name}: ${what}`,
        apis: ['ShareFetch'],
        run: () => check(worker),
      }));
    const steps = [
      ...forEach('accepts, releases and rejects', (worker) => checkUndisturbed(worker, reference)),
      { scenario: 'a leader is killed while records arrive', apis: [], run: () => killLeader(context) },
      ...forEach('finishes every record, and none that it had finished before', checkAfterKill),
    ];
    return { steps, end: async () => void workers.map((worker) => worker.stop()) };
  },
};

async function checkUndisturbed(worker: Worker, reference: ReferenceClient): Promise<undefined> {
  await worker.drain(RECORDS);
  checkFirstRecords(worker);
  const letters = (await reference.readAll(worker.letters)).map(({ value }) => Number(value)).sort((a, b) => a - b);
  if (!isDeepStrictEqual(letters, [7, 107, 207, 307, 407, 507])) throw new Error(`the dead letters are ${letters}`);
  return undefined;
}

function checkFirstRecords({ deliveries }: Worker): void {
  for (let number = 0; number < RECORDS; number++) {
    const counts = deliveries.get(number);
    if (!isDeepStrictEqual(counts, number % 100 === 3 ? [1, 2] : [1]))
      throw new Error(`record ${number} came with the delivery counts ${counts}`);
  }
}

async function killLeader({ cluster, reference }: TestContext): Promise<undefined> {
  const leader = String((await reference.leaders(TOPIC))[0]);
  await reference.spread(TOPIC, RECORDS, PARTITIONS, RECORDS);
  await cluster.command('node', 'kill', leader);
  await reference.spread(TOPIC, RECORDS, PARTITIONS, 2 * RECORDS);
  await cluster.command('node', 'start', leader);
  await reference.inSync(TOPIC);
  return undefined;
}

async function checkAfterKill(worker: Worker): Promise<undefined> {
  await worker.drain(3 * RECORDS);
  checkFirstRecords(worker);
  return undefined;
}
