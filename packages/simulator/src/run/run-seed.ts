import { unequalAtRest } from '../checks/equal-at-rest.ts';
import { unequalByKey } from '../checks/equal-by-key.ts';
import { ViolationError } from '../checks/violation.ts';
import { Guests } from '../client/guests.ts';
import { KeyedUsers } from '../client/keyed-users.ts';
import { Neighbours } from '../client/neighbours.ts';
import { Pipeline } from '../client/pipeline/pipeline.ts';
import { TransactionalUsers } from '../client/transaction/transactional-users.ts';
import { Workload } from '../client/workload.ts';
import { ClusterWorld } from '../cluster/cluster-world.ts';
import type { FaultName } from '../faults/fault.ts';
import { FaultPlan } from '../faults/fault-plan.ts';
import { ClientHistory } from '../history/client-history.ts';
import { historyChecks } from '../history/history-checks.ts';
import { ToldIsCommitted } from '../history/told-is-committed.ts';
import { CutShort } from '../kernel/scheduler.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { drawRunOptions, type Profile, type RunOptions } from './run-options.ts';
import { type Counts, missing, REQUIRED_COUNTS, type SeedResult } from './seed-result.ts';

const FAULTS_END = 60_000;
/** From the end of the faults on: users go on for a while, then everything must come to rest within this time. */
const QUIET_MS = 3000;
/** Longer, where the faults left them too little time to prove anything. */
const LONGER_MS = 30_000;
const RECOVERY_MS = 60_000;
const READING_MS = 10_000;
/** An operator looks at what came of an election before the next. */
const ELECTION_MS = 2000;

/** Machines that do not hear each other. */
const CUTS: readonly FaultName[] = [
  ...(['isolation', 'one-way cut', 'bridge', 'ring', 'peers lost'] as const),
  ...(['controllers cut off', 'controllers apart', 'brokers apart'] as const),
];

export interface SeedOptions {
  readonly profile?: Profile;
  /** Sees every event and every log line as it comes. */
  readonly onLine?: (line: string) => void;
  /** The only faults to happen, by their number in the plan. */
  readonly onlyFaults?: readonly number[];
  /** Nothing happens after so many events. */
  readonly until?: number;
  /** Sees the cluster and its faults before anything happens, and must change nothing. */
  readonly onBegin?: (world: ClusterWorld, plan: FaultPlan | undefined) => void;
}

/** One seed: a cluster under load, faults for a minute, then everything heals and must come to agreement. */
export async function runSeed(seed: number, seedOptions: SeedOptions = {}): Promise<SeedResult> {
  const { profile = 'swarm', onLine, onlyFaults, until } = seedOptions;
  const random = new SeededRandom(seed);
  const drawn = drawRunOptions(random.fork('options'), profile);
  const options = { ...drawn, faults: drawn.faults && { ...drawn.faults, ...(onlyFaults && { only: onlyFaults }) } };
  const run = new Run(random, options);
  if (until !== undefined) run.world.scheduler.lastEvent = until;
  run.world.scheduler.trace.listener = onLine;
  seedOptions.onBegin?.(run.world, run.plan);
  const { outcome, problem } = await run.judge();
  const { scheduler } = run.world;
  return {
    seed,
    outcome,
    problem,
    counts: run.counts(),
    faults: Object.fromEntries(run.plan?.counts ?? []),
    effects: Object.fromEntries(run.world.effects),
    planned: run.plan?.planned ?? 0,
    onlyFaults,
    compared: run.compared(),
    events: scheduler.events,
    hash: scheduler.trace.hash,
    options: JSON.stringify(options),
    trace: outcome === 'clean' ? [] : scheduler.trace.lines(),
  };
}

type Judgement = Pick<SeedResult, 'outcome' | 'problem'>;

class Run {
  readonly world: ClusterWorld;
  readonly plan: FaultPlan | undefined;
  readonly checks = [
    ...historyChecks(),
    new ToldIsCommitted((partition) => this.world.watch.committedTo(this.workload.topic!.id, partition)),
  ];
  readonly history = new ClientHistory(this.checks, (violation) => {
    throw new ViolationError(violation);
  });
  readonly workload: Workload;
  readonly keyed: KeyedUsers;
  readonly transactions: TransactionalUsers;
  readonly pipeline: Pipeline;
  readonly neighbours: Neighbours;
  /** Where there is access control. */
  readonly guests: Guests | undefined;
  readonly #options: RunOptions;

  constructor(random: SeededRandom, options: RunOptions) {
    const { cluster, workload, keyed, transactions, pipeline, neighbours, faults } = options;
    this.#options = options;
    this.world = new ClusterWorld(random.fork('world'), cluster);
    this.plan = faults && new FaultPlan(this.world.scheduler, this.world, random.fork('faults'), faults);
    this.workload = new Workload(workload, this.history);
    this.keyed = new KeyedUsers(keyed);
    this.transactions = new TransactionalUsers(transactions);
    this.pipeline = new Pipeline(this.world, random.fork('pipeline'), pipeline);
    this.neighbours = new Neighbours(neighbours);
    this.guests = cluster.settings['authorizer.class.name'] ? new Guests(this.world) : undefined;
  }

  async judge(): Promise<Judgement> {
    try {
      const waitsFor = await this.#live();
      if (waitsFor !== undefined)
        return { outcome: 'stuck', problem: `no progress after everything healed: ${waitsFor}` };
    } catch (error) {
      if (error instanceof CutShort) return { outcome: 'unknown', problem: error.message };
      const problem = error instanceof ViolationError ? error.message : `a node threw ${(error as Error).stack}`;
      return { outcome: 'broken', problem };
    }
    const problem = this.plan === undefined ? '' : missing({ counts: this.counts(), compared: this.compared() });
    return { outcome: problem === '' ? 'clean' : 'unknown', problem };
  }

  /** Answers what the cluster still waits for at the end; undefined when all is well. */
  async #live(): Promise<string | undefined> {
    const { world, plan, workload, keyed, transactions, pipeline, neighbours } = this;
    const { scheduler } = world;
    world.startAll();
    workload.start(world.addClient(), world.addresses);
    neighbours.start(world.addClient(), world, this.#options.workload);
    keyed.start(world.addClient(), world.addresses);
    transactions.start(world);
    pipeline.start();
    this.guests?.start();
    plan?.schedule(FAULTS_END);
    await scheduler.runUntil(FAULTS_END);
    plan?.repair();
    await scheduler.runUntil(FAULTS_END + QUIET_MS);
    const provesEnough = () =>
      this.history.acknowledgedCount >= REQUIRED_COUNTS.acknowledged &&
      pipeline.hasCopies &&
      neighbours.checks.every(({ compared }) => compared > 0);
    await this.#runWithOperator(FAULTS_END + QUIET_MS + LONGER_MS, provesEnough);
    for (const users of [workload, keyed, transactions, pipeline, neighbours, this.guests]) users?.stop();
    // Whether transactions are over is looked for in logs at rest.
    const parties = [workload, keyed, pipeline, neighbours, world, transactions];
    const waitsFor = () => parties.find((party) => party.waitsFor !== undefined)?.waitsFor;
    await this.#runWithOperator(FAULTS_END + RECOVERY_MS, () => waitsFor() === undefined);
    if (waitsFor() !== undefined) return parties.flatMap((party) => party.waitsFor ?? []).join('; ');
    const { members, watch } = world;
    const unequal = unequalAtRest(members, watch.image, workload.topic!.id) ?? unequalByKey(members, watch.image);
    if (unequal !== undefined) throw new ViolationError(unequal);
    const readers = [workload, keyed, transactions, pipeline];
    for (const users of readers) users.readAll();
    const allRead = () => readers.every((users) => users.allRead);
    await scheduler.runUntil(scheduler.now + READING_MS, allRead);
    return allRead() ? undefined : 'the last readers';
  }

  /** Runs until `end` or `isDone`. Meanwhile the operator elects the leaders that the controller must not choose. */
  async #runWithOperator(end: number, isDone: () => boolean): Promise<void> {
    const { world, neighbours } = this;
    const { scheduler } = world;
    while (scheduler.now < end && !isDone()) {
      await scheduler.runUntil(end, () => isDone() || world.undecided.length > 0);
      if (world.undecided.length > 0) neighbours.elect(world.undecided);
      await scheduler.runUntil(scheduler.now + ELECTION_MS, isDone);
    }
  }

  compared(): Record<string, number> {
    const { workload, keyed, transactions, pipeline, neighbours } = this;
    const users = [workload, keyed, transactions, pipeline, neighbours].flatMap(({ checks }) => checks);
    const checks = [...this.checks, ...this.world.watch.checks, ...users, ...(this.guests?.checks ?? [])];
    return Object.fromEntries(checks.map(({ name, compared }) => [name, compared]));
  }

  counts(): Counts {
    const count = (...names: FaultName[]) => names.reduce((sum, name) => sum + (this.plan?.counts.get(name) ?? 0), 0);
    const lossyCrashes = count('power cut', 'power cut of all');
    return {
      nodes: this.world.machines.length,
      seconds: this.world.scheduler.now / 1000,
      crashes: lossyCrashes + count('process crash', 'last words'),
      lossyCrashes,
      cuts: count(...CUTS),
      faults: this.plan?.total ?? 0,
      leaderChanges: this.world.watch.leaderChanges,
      acknowledged: this.history.acknowledgedCount,
      regionBytes: this.world.regions.sendfileBytes + this.world.regions.copiedBytes,
    };
  }
}
