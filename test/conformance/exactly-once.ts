import { setTimeout as sleep } from 'node:timers/promises';
import { shardOf } from '@moldau/coordinator';
import { kcat } from '../kit/clients/kcat.ts';
import { runProgram } from '../kit/run-program.ts';
import type { ConformanceTest, TestContext } from './conformance-test.ts';
import { Copier, type CopierClient, copierPrograms } from './copiers/copier.ts';
import { kcatSecurity } from './secured.ts';

const SOURCE = 'copied';
const PARTITIONS = 3;
const PAUSE_MS = 2_500;
const RECORDS_AT_ONCE = 30;
const WRITE_EVERY_MS = 50;
/** How long to wait for a copier that makes no progress. */
const TIMEOUT_MS = 45_000;
const TRANSACTIONS_TOPIC = '__transaction_state';

/**
 * Each client copies a topic in transactions while copiers, coordinators and leaders are killed. A `read_committed`
 * consumer must find each record exactly once, in order.
 */
export function exactlyOnce(seconds: number): ConformanceTest {
  const clients = Object.keys(copierPrograms) as CopierClient[];
  let available: readonly CopierClient[] = [];
  return {
    name: 'exactly-once',
    async install() {
      const job = { bootstrap: '', name: '', source: '', target: '' };
      const installed = await Promise.allSettled([
        kcat.install(),
        ...clients.map((client) => copierPrograms[client](job)),
      ]);
      available = clients.filter((_, i) => installed[i + 1]!.status === 'fulfilled');
      if (available.length === 0 || installed[0]!.status !== 'fulfilled')
        throw new Error('kcat, or every copier, could not be installed');
      return '';
    },
    async begin(context) {
      await context.reference.createTopic(SOURCE, { partitions: PARTITIONS });
      for (const client of available) await context.reference.createTopic(targetOf(client), { partitions: PARTITIONS });
      const job = { bootstrap: context.cluster.bootstrap, source: SOURCE };
      const copiers = available.map(
        (client) => new Copier(client, { ...job, name: `copy-${client}`, target: targetOf(client) }),
      );
      const copying = new Copying(context, copiers);
      const faults = {
        scenario: `${available.length} clients copy in transactions while copiers, leaders and coordinators are killed`,
        apis: ['EndTxn'],
        run: () => copying.run(seconds * 1_000),
      };
      const checks = copiers.map((copier) => ({
        scenario: `${copier.client}: each record once, in order`,
        apis: [],
        run: () => copying.check(copier),
      }));
      return {
        steps: [faults, ...checks],
        end: async () => void (await Promise.all(copiers.map((copier) => copier.end()))),
      };
    },
  };
}

const targetOf = (client: CopierClient) => `copied.${client}`;

class Copying {
  readonly #context: TestContext;
  readonly #copiers: readonly Copier[];
  /** The produced values of each partition, in order. */
  readonly #written: string[][] = Array.from({ length: PARTITIONS }, () => []);
  #isOver = false;

  constructor(context: TestContext, copiers: readonly Copier[]) {
    this.#context = context;
    this.#copiers = copiers;
  }

  async run(ms: number): Promise<string> {
    const writing = this.#write();
    await Promise.all(this.#copiers.map((copier) => copier.start()));
    const start = performance.now();
    let kills = 0;
    for (; performance.now() - start < ms; kills++) {
      await sleep(PAUSE_MS);
      const copier = this.#copiers[kills % this.#copiers.length]!;
      if (kills % 3 === 0) copier.kill();
      else if (kills % 3 === 1) await this.#killLeader(TRANSACTIONS_TOPIC, copier.job.name);
      else await this.#killLeader(copier.job.target, '');
    }
    this.#isOver = true;
    await writing;
    const written = this.#written.reduce((sum, { length }) => sum + length, 0);
    return `${written} records, ${kills} kills`;
  }

  /** Waits until the copier has copied everything, and checks that no record is duplicated, lost or out of order. */
  async check(copier: Copier): Promise<string> {
    const { target } = copier.job;
    let lastProgress = performance.now();
    for (let partition = 0; partition < PARTITIONS; partition++) {
      const expected = this.#written[partition]!;
      let found: string[] = [];
      while (found.length < expected.length && performance.now() - lastProgress < TIMEOUT_MS) {
        const known = found.length;
        found = await this.#read(target, partition);
        if (found.length > known) lastProgress = performance.now();
        if (found.length < expected.length) await sleep(1_000);
      }
      const at = found.findIndex((value, i) => value !== expected[i]);
      if (at >= 0 || found.length !== expected.length) {
        const where = at < 0 ? found.length : at;
        const what = `${found.length} of ${expected.length} records in partition ${partition}`;
        const next = `record ${where} is ${found[where]}, not ${expected[where]}`;
        throw new Error(`${what}; ${next}; standard error: ${copier.errorOutput.slice(-300)}`);
      }
    }
    await copier.end();
    return `${copier.starts} starts`;
  }

  async #read(topic: string, partition: number): Promise<string[]> {
    const options = ['-C', '-e', '-q', '-t', topic, '-p', String(partition), '-o', 'beginning', '-f', '%s\\n'];
    const settings = ['-X', 'isolation.level=read_committed', ...kcatSecurity()];
    const output = await runProgram('kcat', ['-b', this.#context.cluster.bootstrap, ...settings, ...options]);
    return output.toString().split('\n').filter(Boolean);
  }

  async #write(): Promise<void> {
    for (let next = 0; !this.#isOver; next += RECORDS_AT_ONCE) {
      const { reference } = this.#context;
      const [written] = await Promise.all([
        reference.spread(SOURCE, RECORDS_AT_ONCE, PARTITIONS, next),
        sleep(WRITE_EVERY_MS),
      ]);
      for (const [i, { partition }] of written.entries()) this.#written[partition]!.push(String(next + i));
    }
  }

  /** Kills and restarts the leader of the partition to which `name` hashes. */
  async #killLeader(topic: string, name: string): Promise<void> {
    const { cluster, reference } = this.#context;
    const leaders = await reference.leaders(topic);
    const node = String(leaders[shardOf(name, leaders.length)]);
    await cluster.command('node', 'kill', node);
    await sleep(1_000);
    await cluster.command('node', 'start', node);
    await Promise.all([SOURCE, topic].map((each) => reference.inSync(each)));
  }
}
