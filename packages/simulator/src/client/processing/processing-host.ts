import { type Ports, runAfter, sleep } from '@moldau/core';
import { MemoryStateDirectory, type StateDirectory, Topology } from '@moldau/processing/internal';
import { fail } from '../../checks/violation.ts';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import type { SimulatedMachine } from '../../machine/simulated-machine.ts';
import { FAULTS_END } from '../../run/party.ts';
import type { ProcessingHistory } from './processing-history.ts';
import { defineShop, RESULTS, SHOP } from './shop-topology.ts';

export interface ProcessingHostOptions {
  /** The mean time between two disturbances of a process. */
  readonly uptimeMs: number;
  readonly commitIntervalMs: number;
  /** The probability that a host is a static member. */
  readonly staticOdds: number;
}

/** Short enough that clients turn to a new leader while a fault lasts. */
export const TIMEOUTS = { requestTimeoutMs: 2000, defaultApiTimeoutMs: 8000 };
/** A task's next owner waits this long for the transaction of a crashed process. */
export const TRANSACTION_TIMEOUT_MS = 4000;
export const CLOSE_MS = 2000;
export const DOWNTIME_MAX_MS = 2000;
/** About half of the pauses outlast the session. */
export const PAUSE_MS = [2000, 10_000] as const;
/** About the duration of a transaction. */
const COMMIT_MS = 50;

/** A client machine that runs the shop's topology. While the faults last, its process pauses, crashes or shuts down. */
export class ProcessingHost {
  readonly #world: ClusterWorld;
  readonly #machine: SimulatedMachine;
  readonly #random: SeededRandom;
  readonly #options: ProcessingHostOptions;
  readonly #history: ProcessingHistory;
  readonly #instanceId: string | undefined;
  #directory: StateDirectory;
  #app: Topology | undefined;

  constructor(world: ClusterWorld, random: SeededRandom, options: ProcessingHostOptions, history: ProcessingHistory) {
    this.#world = world;
    this.#machine = world.addClient();
    this.#random = random;
    this.#options = options;
    this.#history = history;
    this.#instanceId = random.chance(options.staticOdds) ? this.#machine.name : undefined;
    this.#directory = this.#newDirectory();
  }

  get status(): string {
    return `${this.#machine.name} has the tasks ${JSON.stringify(this.#app?.status().tasks)}`;
  }

  start(): void {
    const world = this.#world;
    const options = { bootstrap: world.addresses, ...TIMEOUTS };
    this.#machine.start((ports) => {
      const client = world.connect(options, ports, 'transactions');
      const app = new Topology(SHOP, async () => this.#directory);
      this.#app = app;
      defineShop(app, ports.clock);
      app.on('task', ({ task, phase, restore }) => {
        ports.logger.info(`task ${task} is ${phase}`, { ...restore });
        if (phase === 'running') world.observed('task restored');
      });
      app.on('commitFailed', ({ error }) => ports.logger.info('a commit of tasks failed', { error: error.message }));
      const running = app.run(client, {
        stateDir: 'state',
        instanceId: this.#instanceId,
        commitIntervalMs: this.#options.commitIntervalMs,
        idleMs: Number.POSITIVE_INFINITY,
        deadLetterTopic: RESULTS,
        producer: { transactionTimeoutMs: TRANSACTION_TIMEOUT_MS },
      });
      running.catch((error) => fail('SP a run outlasts every fault', `${this.#machine.name}: ${error.stack}`));
      void this.#disturb(ports, () => client.close({ timeoutMs: CLOSE_MS }));
    });
  }

  async #disturb(ports: Ports, close: () => Promise<void>): Promise<void> {
    const [{ scheduler }, random, machine] = [this.#world, this.#random, this.#machine];
    await sleep(ports, random.between(0, 2 * this.#options.uptimeMs));
    if (random.chance(0.5)) await this.#untilCommit(ports);
    if (scheduler.now >= FAULTS_END) return;
    const how = random.pick(['pause', 'close', 'process', 'power'] as const);
    ports.logger.info('the host of tasks is disturbed', { how });
    if (how === 'pause') {
      machine.pause(random.between(...PAUSE_MS));
      return await this.#disturb(ports, close);
    }
    if (how === 'close') await close();
    scheduler.after(0, scheduler.world, 'end a topology', () => {
      machine.crash(how === 'power' ? 'power' : 'process');
      if (random.chance(0.3)) this.#directory = this.#newDirectory();
      scheduler.after(random.between(0, DOWNTIME_MAX_MS), scheduler.world, 'start a topology', () => this.start());
    });
  }

  /** Commits are rare and short, so a random moment would seldom be in one. Each sends a record with the key `progress`. */
  async #untilCommit(ports: Ports): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const stopWatching = this.#world.network.intercept(({ link }, bytes) => {
      if (link.from === this.#machine.name && Buffer.from(bytes).includes('progress')) resolve();
      return 0;
    });
    const timer = runAfter(ports, this.#options.commitIntervalMs, resolve);
    await promise;
    timer.cancel();
    stopWatching();
    await sleep(ports, this.#random.between(0, COMMIT_MS));
  }

  /** Returns an empty directory that reports each checkpoint to the history. */
  #newDirectory(): StateDirectory {
    const directory = new MemoryStateDirectory();
    const open = directory.open.bind(directory);
    directory.open = async (name) => {
      const file = await open(name);
      const write = file.write.bind(file);
      if (file.checkpoint !== undefined) this.#world.observed('task found its state file');
      file.write = async (changes, checkpoint) => {
        await write(changes, checkpoint);
        this.#history.checkpointed(Number(name), file);
      };
      return file;
    };
    return directory;
  }
}
