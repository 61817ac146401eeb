import { setTimeout as sleep } from 'node:timers/promises';
import { shardOf } from '@moldau/coordinator';
import { runProgram } from '../kit/run-program.ts';
import { kcat } from './clients/kcat.ts';
import { Copier, type CopierClient, copierPrograms } from './copiers/copier.ts';
import { kcatSecurity } from './secured.ts';
import type { Stage, Trial } from './trial.ts';

const SOURCE = 'copied';
const PARTITIONS = 3;
const PAUSE_MS = 2_500;
const RECORDS_AT_ONCE = 30;
const WRITE_EVERY_MS = 50;
/** How long to wait for a copier that makes no progress. */
const PATIENCE_MS = 45_000;
const TRANSACTIONS_TOPIC = '__transaction_state';

/**
 * Each client copies a topic in transactions while copiers, coordinators and leaders are killed. A `read_committed`
 * consumer must find each record exactly once, in order.
 */
export function exactlyOnce(seconds: number): Trial {
  const clients = Object.keys(copierPrograms) as CopierClient[];
  let present: readonly CopierClient[] = [];
  return {
    name: 'exactly-once',
    async install() {
      const errand = { bootstrap: '', name: '', source: '', target: '' };
      const installed = await Promise.allSettled([
        kcat.install(),
        ...clients.map((client) => copierPrograms[client](errand)),
      ]);
      present = clients.filter((_, i) => installed[i + 1]!.status === 'fulfilled');
      if (present.length === 0 || installed[0]!.status !== 'fulfilled') throw new Error('its clients cannot be had');
      return '';
    },
    async begin(stage) {
      await stage.witness.createTopic(SOURCE, { partitions: PARTITIONS });
      for (const client of present) await stage.witness.createTopic(targetOf(client), { partitions: PARTITIONS });
      const errand = { bootstrap: stage.cluster.bootstrap, source: SOURCE };
      const copiers = present.map(
        (client) => new Copier(client, { ...errand, name: `copy-${client}`, target: targetOf(client) }),
      );
      const copying = new Copying(stage, copiers);
      const disturb = {
        scenario: `${present.length} clients copy in transactions, and are killed like leaders and coordinators`,
        apis: ['EndTxn'],
        run: () => copying.run(seconds * 1_000),
      };
      const judge = copiers.map((copier) => ({
        scenario: `${copier.client}: each record once, in order`,
        apis: [],
        run: () => copying.judge(copier),
      }));
      return {
        steps: [disturb, ...judge],
        end: async () => void (await Promise.all(copiers.map((copier) => copier.end()))),
      };
    },
  };
}

const targetOf = (client: CopierClient) => `copied.${client}`;

class Copying {
  readonly #stage: Stage;
  readonly #copiers: readonly Copier[];
  /** The produced values of each partition, in order. */
  readonly #written: string[][] = Array.from({ length: PARTITIONS }, () => []);
  #isOver = false;

  constructor(stage: Stage, copiers: readonly Copier[]) {
    this.#stage = stage;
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
      else if (kills % 3 === 1) await this.#killLeader(TRANSACTIONS_TOPIC, copier.errand.name);
      else await this.#killLeader(copier.errand.target, '');
    }
    this.#isOver = true;
    await writing;
    const written = this.#written.reduce((sum, { length }) => sum + length, 0);
    return `${written} records, ${kills} kills`;
  }

  /** Waits until the copier has copied everything, and checks that no record is duplicated, lost or out of order. */
  async judge(copier: Copier): Promise<string> {
    const { target } = copier.errand;
    let lastNews = performance.now();
    for (let partition = 0; partition < PARTITIONS; partition++) {
      const expected = this.#written[partition]!;
      let found: string[] = [];
      while (found.length < expected.length && performance.now() - lastNews < PATIENCE_MS) {
        const known = found.length;
        found = await this.#read(target, partition);
        if (found.length > known) lastNews = performance.now();
        if (found.length < expected.length) await sleep(1_000);
      }
      const at = found.findIndex((value, i) => value !== expected[i]);
      if (at >= 0 || found.length !== expected.length) {
        const where = at < 0 ? found.length : at;
        const what = `${found.length} of ${expected.length} records in partition ${partition}`;
        const next = `record ${where} is ${found[where]}, not ${expected[where]}`;
        throw new Error(`${what}; ${next}; it said: ${copier.complaint.slice(-300)}`);
      }
    }
    await copier.end();
    return `${copier.starts} starts`;
  }

  async #read(topic: string, partition: number): Promise<string[]> {
    const options = ['-C', '-e', '-q', '-t', topic, '-p', String(partition), '-o', 'beginning', '-f', '%s\\n'];
    const settings = ['-X', 'isolation.level=read_committed', ...kcatSecurity()];
    const output = await runProgram('kcat', ['-b', this.#stage.cluster.bootstrap, ...settings, ...options]);
    return output.toString().split('\n').filter(Boolean);
  }

  async #write(): Promise<void> {
    for (let next = 0; !this.#isOver; next += RECORDS_AT_ONCE) {
      const { witness } = this.#stage;
      const [written] = await Promise.all([
        witness.spread(SOURCE, RECORDS_AT_ONCE, PARTITIONS, next),
        sleep(WRITE_EVERY_MS),
      ]);
      for (const [i, { partition }] of written.entries()) this.#written[partition]!.push(String(next + i));
    }
  }

  /** Kills and restarts the leader of the partition to which `name` hashes. */
  async #killLeader(topic: string, name: string): Promise<void> {
    const { cluster, witness } = this.#stage;
    const leaders = await witness.leaders(topic);
    const node = String(leaders[shardOf(name, leaders.length)]);
    await cluster.command('node', 'kill', node);
    await sleep(1_000);
    await cluster.command('node', 'start', node);
    await Promise.all([SOURCE, topic].map((each) => witness.inSync(each)));
  }
}
