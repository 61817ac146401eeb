import { unequalAtRest } from '../checks/equal-at-rest.ts';
import { unequalByKey } from '../checks/equal-by-key.ts';
import { checkPoolsAtRest } from '../checks/memory-pools.ts';
import { ViolationError } from '../checks/violation.ts';
import { BackgroundClients } from '../client/background-clients.ts';
import { PressureWorkload } from '../client/pressure-workload.ts';
import { Workload } from '../client/workload.ts';
import { ClusterWorld } from '../cluster/cluster-world.ts';
import type { FaultName } from '../faults/fault.ts';
import { FaultPlan } from '../faults/fault-plan.ts';
import { AcknowledgedIsCommitted } from '../history/acknowledged-is-committed.ts';
import { ClientHistory } from '../history/client-history.ts';
import { historyChecks } from '../history/history-checks.ts';
import { EventLimitReached } from '../kernel/scheduler.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { drawRunOptions } from './draw-options.ts';
import { drawFeatures, type Feature, type Profile } from './features.ts';
import { optionalParties } from './optional-parties.ts';
import { FAULTS_END, type Party } from './party.ts';
import type { RunOptions } from './run-options.ts';
import { type Counts, missing, type SeedResult } from './seed-result.ts';

/** How long the clients keep running after the faults have ended. */
const QUIET_MS = 3000;
/** How much longer the clients may run if the faults left them with too few completed operations for the checks. */
const LONGER_MS = 30_000;
/** The slowest producers need this much more if the faults kept their topic from being created at all. */
const LATE_TOPIC_MS = 15_000;
const RECOVERY_MS = 60_000;
/** The final reads of a tiered topic download it through a tiny cache. */
const READING_MS = { local: 10_000, remote: 70_000 };
/** How often the run looks whether a phase has ended. A look after every event would take most of the time. */
const LOOK_MS = 100;
/** The operator's pause between two unclean elections. */
const ELECTION_MS = 2000;

/** The faults that partition the network. */
const CUTS: readonly FaultName[] = [
  ...(['isolation', 'one-way cut', 'bridge', 'ring', 'peers lost'] as const),
  ...(['controllers cut off', 'controllers apart', 'brokers apart'] as const),
];

export interface SeedOptions {
  readonly profile?: Profile;
  /** Replaces the features that the profile would draw. */
  readonly features?: readonly Feature[];
  /** Receives every event and log line as it happens. */
  readonly onLine?: (line: string) => void;
  /** Restricts the run to the faults with these numbers in the plan. */
  readonly onlyFaults?: readonly number[];
  /** Ends the run after this many events. */
  readonly until?: number;
  /** Receives the cluster and the fault plan before the first event. It must not change the run. */
  readonly onBegin?: (world: ClusterWorld, plan: FaultPlan | undefined) => void;
}

/**
 * Runs one seed: a cluster under load with a minute of faults, after which everything is repaired and must converge.
 */
export async function runSeed(seed: number, seedOptions: SeedOptions = {}): Promise<SeedResult> {
  const { profile = 'swarm', onLine, onlyFaults, until } = seedOptions;
  const random = new SeededRandom(seed);
  const drawn = drawRunOptions(random, drawFeatures(random.fork('features'), profile, seedOptions.features));
  const options = { ...drawn, faults: drawn.faults && { ...drawn.faults, ...(onlyFaults && { only: onlyFaults }) } };
  const run = new Run(random, options);
  if (until !== undefined) run.world.scheduler.lastEvent = until;
  run.world.scheduler.trace.listener = onLine;
  seedOptions.onBegin?.(run.world, run.plan);
  const { outcome, problem } = await withoutBufferPool(() => run.execute());
  const { scheduler } = run.world;
  return {
    seed,
    outcome,
    problem,
    features: options.features,
    pairs: [...run.world.pairs.met],
    counts: run.counts(),
    faults: Object.fromEntries(run.plan?.counts ?? []),
    effects: Object.fromEntries(run.world.effects),
    bounds: Object.fromEntries(run.world.bounds),
    planned: run.plan?.planned ?? 0,
    onlyFaults,
    compared: run.compared(),
    events: scheduler.events,
    hash: scheduler.trace.hash,
    options: JSON.stringify(options),
    trace: outcome === 'clean' ? [] : scheduler.trace.lines(),
  };
}

/**
 * A node counts the whole buffers that its responses retain. Node.js cuts small buffers from a pool of the whole thread,
 * so with that pool the count would depend on earlier runs.
 */
async function withoutBufferPool<Result>(run: () => Promise<Result>): Promise<Result> {
  const { poolSize } = Buffer;
  Buffer.poolSize = 0;
  try {
    return await run();
  } finally {
    Buffer.poolSize = poolSize;
  }
}

type RunOutcome = Pick<SeedResult, 'outcome' | 'problem'>;

class Run {
  readonly world: ClusterWorld;
  readonly plan: FaultPlan | undefined;
  readonly checks = [
    ...historyChecks(),
    new AcknowledgedIsCommitted((partition) => this.world.monitor.committedTo(this.workload.topic!.id, partition)),
  ];
  readonly history = new ClientHistory(this.checks, (violation) => {
    throw new ViolationError(violation);
  });
  readonly workload: Workload;
  readonly background: BackgroundClients;
  readonly #parties: readonly Party[];
  readonly #options: RunOptions;

  constructor(random: SeededRandom, options: RunOptions) {
    const { cluster, workload, faults } = options;
    this.#options = options;
    this.world = new ClusterWorld(random.fork('world'), cluster);
    this.plan = faults && new FaultPlan(this.world.scheduler, this.world, random.fork('faults'), faults);
    this.workload = new Workload(this.world, workload, this.history);
    this.background = new BackgroundClients(this.world, options.neighbours, workload);
    const pressure = new PressureWorkload(this.world);
    this.#parties = [this.workload, this.background, pressure, ...optionalParties(this.world, random, options)];
  }

  async execute(): Promise<RunOutcome> {
    try {
      const waitsFor = await this.#runPhases();
      if (waitsFor !== undefined)
        return { outcome: 'stuck', problem: `no progress after everything healed: ${waitsFor}` };
      for (const party of this.#parties) await party.finish?.();
      this.#countPairs();
      await checkPoolsAtRest(this.world);
    } catch (error) {
      if (error instanceof EventLimitReached) return { outcome: 'unknown', problem: error.message };
      const problem = error instanceof ViolationError ? error.message : `a node threw ${(error as Error).stack}`;
      return { outcome: 'broken', problem };
    }
    const problem = this.plan === undefined ? '' : missing({ counts: this.counts(), compared: this.compared() });
    return { outcome: problem === '' ? 'clean' : 'unknown', problem };
  }

  /** Resolves to what the run still waits for at the end, or to undefined if it completed. */
  async #runPhases(): Promise<string | undefined> {
    const { world, plan, workload } = this;
    const { scheduler, members, monitor } = world;
    const parties = this.#parties;
    world.startAll();
    for (const party of parties) party.start();
    plan?.schedule(FAULTS_END);
    await scheduler.runUntil(FAULTS_END);
    const lateMs = workload.topic === undefined ? LATE_TOPIC_MS : 0;
    plan?.repair();
    for (const party of parties) party.endFaults?.();
    await scheduler.runUntil(FAULTS_END + QUIET_MS);
    if (plan !== undefined) await this.#runUntilHandover(FAULTS_END + QUIET_MS + LONGER_MS);
    const provesEnough = () => parties.every((party) => party.provesEnough !== false);
    await this.#runWithOperator(FAULTS_END + QUIET_MS + LONGER_MS + lateMs, provesEnough);
    for (const party of parties) party.stop?.();
    const waiting = [world, ...parties];
    const isAtRest = () => waiting.every(({ waitsFor }) => waitsFor === undefined);
    const end = parties.reduce((sum, { settlingMs = 0 }) => sum + settlingMs, FAULTS_END + RECOVERY_MS);
    await this.#runWithOperator(end, isAtRest);
    if (!isAtRest()) return waiting.flatMap(({ waitsFor }) => waitsFor ?? []).join('; ');
    const unequal = unequalAtRest(members, monitor.image, workload.topic!.id) ?? unequalByKey(members, monitor.image);
    if (unequal !== undefined) throw new ViolationError(unequal);
    for (const party of parties) party.readAll?.();
    const reading = () => parties.find((party) => party.allRead === false);
    await scheduler.runUntil(scheduler.now + READING_MS[this.#options.remote ? 'remote' : 'local'], () => !reading());
    const unfinished = reading();
    return unfinished && `the final reads of ${unfinished.constructor.name} have not finished`;
  }

  #countPairs(): void {
    const { image, pairs } = this.world;
    for (const name of this.#parties.flatMap(({ checkedTopics = [] }) => checkedTopics))
      for (const { topicId, partition } of image.topicNamed(name)?.partitions ?? []) pairs.checked(topicId, partition);
  }

  /** The random tasks may have included no planned leader change, and then its check would prove nothing. */
  async #runUntilHandover(end: number): Promise<void> {
    const { monitor, scheduler } = this.world;
    const isChecked = () => monitor.checks.some(({ name, compared }) => name.startsWith('P29') && compared > 0);
    while (scheduler.now < end && !isChecked()) {
      this.background.moveLeader();
      await this.#runWithOperator(scheduler.now + ELECTION_MS, () => false);
    }
  }

  /** Runs until `end` or `isDone`. Meanwhile the operator runs unclean elections for partitions that need them. */
  async #runWithOperator(end: number, isDone: () => boolean): Promise<void> {
    const { world, background } = this;
    const { scheduler } = world;
    for (let electsAt = 0; scheduler.now < end && !isDone(); await scheduler.runUntil(scheduler.now + LOOK_MS)) {
      if (scheduler.now < electsAt || world.undecided.length === 0) continue;
      background.elect(world.undecided);
      electsAt = scheduler.now + ELECTION_MS;
    }
  }

  compared(): Record<string, number> {
    const checks = [
      ...this.checks,
      ...this.world.monitor.checks,
      ...this.#parties.flatMap(({ checks = [] }) => checks),
    ];
    const { pipeline, keyed } = this.#options;
    // Without these workloads, no group's offsets must always rise, and a topic is compacted only by chance.
    const absent = [...(pipeline ? [] : ['G10']), ...(keyed ? [] : ['P26'])];
    const due = checks.filter(({ name }) => !absent.some((code) => name.startsWith(`${code} `)));
    return Object.fromEntries(due.map(({ name, compared }) => [name, compared]));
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
      leaderChanges: this.world.monitor.leaderChanges,
      acknowledged: this.history.acknowledgedCount,
      regionBytes: this.world.regions.sendfileBytes + this.world.regions.copiedBytes,
    };
  }
}
