import { unequalAtRest } from '../checks/equal-at-rest.ts';
import { unequalByKey } from '../checks/equal-by-key.ts';
import { ViolationError } from '../checks/violation.ts';
import { AclWorkload } from '../client/acl-workload.ts';
import { BackgroundClients } from '../client/background-clients.ts';
import { CompactionWorkload } from '../client/compaction-workload.ts';
import { startMoves } from '../client/directory-moves.ts';
import { MirrorWorkload } from '../client/mirror/mirror-workload.ts';
import { OperationsWorkload } from '../client/operations-workload.ts';
import { Pipeline } from '../client/pipeline/pipeline.ts';
import { QueueWorkload } from '../client/queue/queue-workload.ts';
import { RemoteWorkload } from '../client/remote/remote-workload.ts';
import { TransactionWorkload } from '../client/transaction/transaction-workload.ts';
import { Workload } from '../client/workload.ts';
import { ClusterWorld } from '../cluster/cluster-world.ts';
import { logDirsOf } from '../cluster/node-options.ts';
import type { FaultName } from '../faults/fault.ts';
import { FaultPlan } from '../faults/fault-plan.ts';
import { AcknowledgedIsCommitted } from '../history/acknowledged-is-committed.ts';
import { ClientHistory } from '../history/client-history.ts';
import { historyChecks } from '../history/history-checks.ts';
import { EventLimitReached } from '../kernel/scheduler.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { withDirectories } from './directory-options.ts';
import { withMirror } from './mirror-options.ts';
import { withOperations } from './operations-options.ts';
import { withQueue } from './queue-options.ts';
import { drawRunOptions, type Profile, type RunOptions } from './run-options.ts';
import { type Counts, missing, REQUIRED_COUNTS, type SeedResult } from './seed-result.ts';
import { withTieredStorage } from './tiered-options.ts';

const FAULTS_END = 60_000;
/** How long the clients keep running after the faults have ended. */
const QUIET_MS = 3000;
/** How much longer the clients may run if the faults left them with too few completed operations for the checks. */
const LONGER_MS = 30_000;
const RECOVERY_MS = 60_000;
/** A cluster that has changed must also heal, even its load, and then stay at rest. */
const BALANCING_MS = 240_000;
/** A mirror finds new topics only every 30 s, and its topics are then promoted one by one. */
const MIRRORING_MS = 180_000;
/** A share group with a low limit on locks needs this long for its backlog. */
const DRAINING_MS = 120_000;
/** The last garbage goes with a periodic sweep, perhaps after the longest back-off. */
const SWEEPING_MS = 60_000;
const READING_MS = 10_000;
/** The operator's pause between two unclean elections. */
const ELECTION_MS = 2000;

/** The faults that partition the network. */
const CUTS: readonly FaultName[] = [
  ...(['isolation', 'one-way cut', 'bridge', 'ring', 'peers lost'] as const),
  ...(['controllers cut off', 'controllers apart', 'brokers apart'] as const),
];

export interface SeedOptions {
  readonly profile?: Profile;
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
  const common = drawRunOptions(random.fork('options'), profile);
  const drawn = withProfile(common, random, profile);
  const options = { ...drawn, faults: drawn.faults && { ...drawn.faults, ...(onlyFaults && { only: onlyFaults }) } };
  const run = new Run(random, options);
  if (until !== undefined) run.world.scheduler.lastEvent = until;
  run.world.scheduler.trace.listener = onLine;
  seedOptions.onBegin?.(run.world, run.plan);
  const { outcome, problem } = await run.execute();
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

function withProfile(common: RunOptions, random: SeededRandom, profile: Profile): RunOptions {
  if (profile === 'log-dirs') return withDirectories(common, random.fork('directories'));
  if (profile === 'tiered') return withTieredStorage(common, random.fork('tiered options'));
  if (profile === 'mirror') return withMirror(common, random.fork('mirror options'));
  if (profile === 'queue') return withQueue(common, random.fork('queue options'));
  return withOperations(common, random.fork('operations'), profile);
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
  readonly keyed: CompactionWorkload;
  readonly transactions: TransactionWorkload;
  readonly pipeline: Pipeline;
  readonly background: BackgroundClients;
  /** Defined only in runs with an authorizer. */
  readonly acls: AclWorkload | undefined;
  /** Defined only in runs whose cluster changes. */
  readonly operations: OperationsWorkload | undefined;
  /** Defined only in runs with a source cluster. */
  readonly mirror: MirrorWorkload | undefined;
  /** Defined only in runs with share groups. */
  readonly queue: QueueWorkload | undefined;
  /** Defined only in runs with an object store. */
  readonly remote: RemoteWorkload | undefined;
  readonly #options: RunOptions;

  constructor(random: SeededRandom, options: RunOptions) {
    const { cluster, workload, keyed, transactions, pipeline, faults } = options;
    this.#options = options;
    this.world = new ClusterWorld(random.fork('world'), cluster);
    this.plan = faults && new FaultPlan(this.world.scheduler, this.world, random.fork('faults'), faults);
    this.workload = new Workload(workload, this.history);
    this.keyed = new CompactionWorkload(keyed);
    this.transactions = new TransactionWorkload(transactions);
    this.pipeline = new Pipeline(this.world, random.fork('pipeline'), pipeline);
    this.background = new BackgroundClients(options.neighbours);
    this.acls = cluster.settings['authorizer.class.name'] ? new AclWorkload(this.world) : undefined;
    this.operations =
      options.operations && new OperationsWorkload(this.world, random.fork('operators'), options.operations);
    this.mirror = options.mirror && new MirrorWorkload(this.world, random.fork('mirror'), options.mirror);
    this.queue = options.queue && new QueueWorkload(this.world, options.queue);
    this.remote = options.remote && new RemoteWorkload(this.world, random.fork('remote'), options.remote);
    this.transactions.wholeLog = this.remote?.transactionalLog;
  }

  async execute(): Promise<RunOutcome> {
    try {
      const waitsFor = await this.#runPhases();
      if (waitsFor !== undefined)
        return { outcome: 'stuck', problem: `no progress after everything healed: ${waitsFor}` };
      await this.remote?.drillRestore(this.#options.cluster);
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
    const { world, plan, workload, keyed, transactions, pipeline, background } = this;
    const { operations, mirror, queue, remote } = this;
    const { scheduler } = world;
    world.startAll();
    workload.start(world.addClient(), world.addresses);
    background.start(world.addClient(), world, this.#options.workload);
    keyed.start(world.addClient(), world.addresses);
    transactions.start(world);
    pipeline.start();
    this.acls?.start();
    operations?.start(FAULTS_END);
    mirror?.start();
    queue?.start();
    remote?.start();
    const { cluster, movePauseMs: pauseMs } = this.#options;
    if (pauseMs !== undefined) startMoves(world, { paths: logDirsOf(cluster), pauseMs, until: FAULTS_END });
    plan?.schedule(FAULTS_END);
    await scheduler.runUntil(FAULTS_END);
    plan?.repair();
    operations?.stop();
    mirror?.stop();
    await scheduler.runUntil(FAULTS_END + QUIET_MS);
    if (plan !== undefined) await this.#runUntilHandover(FAULTS_END + QUIET_MS + LONGER_MS);
    const provesEnough = () =>
      this.history.acknowledgedCount >= REQUIRED_COUNTS.acknowledged &&
      pipeline.hasCopies &&
      queue?.provesEnough !== false &&
      remote?.hasReadRemotely !== false &&
      background.checks.every(({ compared }) => compared > 0);
    await this.#runWithOperator(FAULTS_END + QUIET_MS + LONGER_MS, provesEnough);
    for (const users of [workload, keyed, transactions, pipeline, background, this.acls, queue, remote]) users?.stop();
    // `transactions` comes last, because its search for open transactions needs logs that have stopped changing.
    const optional = [operations, mirror, queue, remote].filter((party) => party !== undefined);
    const parties = [...optional, workload, keyed, pipeline, background, world, transactions];
    const waitsFor = () => parties.find((party) => party.waitsFor !== undefined)?.waitsFor;
    const extraMs =
      (operations ? BALANCING_MS : 0) +
      (mirror ? MIRRORING_MS : 0) +
      (queue ? DRAINING_MS : 0) +
      (remote ? SWEEPING_MS : 0);
    const end = FAULTS_END + RECOVERY_MS + extraMs;
    await this.#runWithOperator(end, () => waitsFor() === undefined);
    if (waitsFor() !== undefined) return parties.flatMap((party) => party.waitsFor ?? []).join('; ');
    const { members, monitor } = world;
    const unequal = unequalAtRest(members, monitor.image, workload.topic!.id) ?? unequalByKey(members, monitor.image);
    if (unequal !== undefined) throw new ViolationError(unequal);
    const readers = [workload, keyed, transactions, pipeline];
    for (const users of readers) users.readAll();
    const allRead = () => readers.every((users) => users.allRead);
    await scheduler.runUntil(scheduler.now + READING_MS + (remote ? SWEEPING_MS : 0), allRead);
    return allRead() ? undefined : 'the final reads have not finished';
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
    while (scheduler.now < end && !isDone()) {
      await scheduler.runUntil(end, () => isDone() || world.undecided.length > 0);
      if (world.undecided.length > 0) background.elect(world.undecided);
      await scheduler.runUntil(scheduler.now + ELECTION_MS, isDone);
    }
  }

  compared(): Record<string, number> {
    const { workload, keyed, transactions, pipeline, background } = this;
    const users = [workload, keyed, transactions, pipeline, background].flatMap(({ checks }) => checks);
    const optional = [
      ...(this.acls?.checks ?? []),
      ...(this.mirror ? [this.mirror] : []),
      ...(this.queue?.checks ?? []),
      ...(this.remote?.checks ?? []),
    ];
    const checks = [...this.checks, ...this.world.monitor.checks, ...users, ...optional];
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
      leaderChanges: this.world.monitor.leaderChanges,
      acknowledged: this.history.acknowledgedCount,
      regionBytes: this.world.regions.sendfileBytes + this.world.regions.copiedBytes,
    };
  }
}
