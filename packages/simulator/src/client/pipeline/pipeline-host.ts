import type { ClusterOptions } from '@moldau/client';
import { type Ports, sleep } from '@moldau/core';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import type { SimulatedMachine } from '../../machine/simulated-machine.ts';
import { Auditor } from './auditor.ts';
import type { CopyTargets } from './copy-targets.ts';
import { type LoopStyle, Processor } from './processor.ts';
import { RunProcessor } from './run-processor.ts';

export interface HostOptions {
  readonly client: ClusterOptions;
  readonly transactionTimeoutMs: number;
  /** The mean time for which a process runs. */
  readonly uptimeMs: number;
  readonly usesRun?: boolean;
}

const BOUND_STYLES: readonly LoopStyle[] = ['two clients', 'two polls before', 'second poll inside'];
const CLOSE_MS = 2000;
const DOWNTIME_MAX_MS = 2000;
/**
 * The range of a handler's stall. It usually exceeds `group.consumer.stream.grace.ms`, and sometimes
 * `max.poll.interval.ms`, so the member can lose its partitions.
 */
const STALL_MS = [1000, 2500] as const;
/** Time for a member that was disconnected to rejoin its group. */
const REJOIN_MS = 2000;

/**
 * A client machine that runs one Processor and one Auditor. Its process repeatedly crashes or shuts down, and restarts.
 */
export class PipelineHost {
  readonly #world: ClusterWorld;
  readonly #machine: SimulatedMachine;
  readonly #random: SeededRandom;
  readonly #options: HostOptions;
  #processor: Processor | RunProcessor | undefined;
  #isSettling = false;

  constructor(world: ClusterWorld, random: SeededRandom, options: HostOptions) {
    this.#world = world;
    this.#machine = world.addClient();
    this.#random = random;
    this.#options = options;
  }

  get lastError(): string | undefined {
    return this.#processor?.lastError;
  }

  /** Stops the restarts, and stops the Processor's transaction handler from throwing or stalling. */
  settle(): void {
    this.#isSettling = true;
  }

  start(targets: CopyTargets): void {
    const random = this.#random;
    const { transactionTimeoutMs, uptimeMs } = this.#options;
    const client: ClusterOptions = {
      ...this.#options.client,
      // Members that refresh their metadata often follow a new leader while the others still use the deposed one.
      metadataMaxAgeMs: random.pick([2000, 300_000]),
      maxPollRecords: random.pick([3, 20, 500]),
      maxPollIntervalMs: random.pick([2000, 300_000, 300_000]),
      autoCommitIntervalMs: random.pick([500, 5000]),
    };
    this.#machine.start((ports) => {
      this.#processor = new (this.#options.usesRun ? RunProcessor : Processor)(ports, {
        style: random.chance(0.6) ? 'as documented' : random.pick(BOUND_STYLES),
        connect: () => this.#world.connect(client, ports, 'transactions'),
        transactionalId: `processor on ${this.#machine.name}`,
        transactionTimeoutMs,
        targets,
        misbehaves: () => !this.#isSettling,
        stall: () => this.#stall(ports),
      });
      const members = [this.#processor, new Auditor(ports, this.#world.connect(client, ports))];
      void sleep(ports, random.between(0, 2 * uptimeMs)).then(() => this.#restart(members, targets));
    });
  }

  async #restart(members: readonly (Processor | RunProcessor | Auditor)[], targets: CopyTargets): Promise<void> {
    if (this.#isSettling) return;
    const { scheduler } = this.#world;
    const how = this.#random.pick(['close', 'close', 'process', 'power'] as const);
    scheduler.trace.note(scheduler.now, scheduler.world, `${this.#machine.name} ends by ${how}`);
    if (how === 'close') await Promise.all(members.map((member) => member.close(CLOSE_MS)));
    scheduler.after(0, scheduler.world, 'end a processor', () => {
      this.#machine.crash(how === 'power' ? 'power' : 'process');
      const downtimeMs = this.#random.between(0, DOWNTIME_MAX_MS);
      scheduler.after(downtimeMs, scheduler.world, 'start a processor', () => this.start(targets));
    });
  }

  /** Stalls the transaction handler. Usually the machine is also cut off, and reconnects before the handler resumes. */
  async #stall(ports: Ports): Promise<void> {
    const { network, machines, scheduler } = this.#world;
    const { name } = this.#machine;
    const stallMs = this.#random.between(...STALL_MS);
    const disconnects = this.#random.chance(0.7);
    ports.logger.info('the handler stalls', { stallMs, disconnects });
    if (!disconnects) return await sleep(ports, stallMs);
    for (const node of machines) {
      network.breakConnections(name, node.name);
      network.cut(name, node.name);
    }
    scheduler.after(stallMs, scheduler.world, 'reconnect a processor', () => {
      for (const node of machines) network.link(name, node.name).heal();
    });
    await sleep(ports, stallMs + REJOIN_MS);
  }
}
