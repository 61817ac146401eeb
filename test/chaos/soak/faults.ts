import { setTimeout as sleep } from 'node:timers/promises';
import type { SeededRandom } from '@moldau/simulator';
import type { NodeProcess } from '../../kit/clusters/node-process.ts';
import { allInSync } from '../kit/all-in-sync.ts';
import type { FaultListener } from '../rounds/faults.ts';
import { overload } from './overload.ts';
import type { Soak } from './workload.ts';

const DOWN_MS = [200, 6000] as const;
/** Most pauses outlast the broker's session. */
const PAUSED_MS = [1000, 10_000] as const;
/** The steps of a round get at least this much time each. */
const STEP_MS = 22_000;

/** The faults of one round. Every round has the same kinds, and the seed selects their order, victims and durations. */
export class Faults {
  readonly effects = new Map<string, number>();
  readonly #soak: Soak;
  readonly #random: SeededRandom;
  readonly #listener: FaultListener;

  constructor(soak: Soak, random: SeededRandom, listener: FaultListener) {
    [this.#soak, this.#random, this.#listener] = [soak, random, listener];
  }

  /** Spreads the faults of a round of `roundMs` over the time until `end`, and resolves when all are repaired. */
  async inject(roundMs: number, end: number): Promise<void> {
    const { nodes, applications } = this.#soak;
    const pairs = Math.max(1, Math.floor(roundMs / STEP_MS / 2) - 2);
    const outages = Array.from({ length: pairs }, () => [() => this.#kill(), () => this.#pause()]).flat();
    // The former release is known to fail under overload.
    const overloads = nodes.isUpgraded ? [() => this.#overload()] : [];
    const steps = [() => this.#replace(), ...this.#random.shuffle([...outages, ...overloads])];
    const victims = this.#random.shuffle(applications);
    for (const [index, step] of steps.entries()) {
      for (const application of victims.filter((_, at) => at % steps.length === index)) {
        this.#count('application-killed', application.ids[0]!);
        await application.kill();
        application.start();
      }
      await step();
      await allInSync(nodes.operator);
      const left = steps.length - index;
      await sleep(Math.max(0, (end - performance.now() - ((left - 1) * STEP_MS) / 2) / left));
    }
  }

  /** Adds a node and decommissions another. Meanwhile one of those that stay is killed or paused. */
  async #replace(): Promise<void> {
    const { nodes } = this.#soak;
    const leaving = this.#pick(nodes.measured);
    this.#count('added', `node ${(await nodes.add()).id}`);
    const outage = () => (this.#random.chance(0.5) ? this.#kill(leaving) : this.#pause(leaving));
    await this.#during('decommissioned', leaving, () => nodes.decommission(leaving, outage));
  }

  /** One application is down meanwhile, so that it returns to a backlog. */
  async #overload(): Promise<void> {
    const { nodes, applications } = this.#soak;
    const [lagging, application] = [this.#pick(nodes.measured), this.#random.pick(applications)];
    const processes = application.ids.length;
    this.#count('application-stopped', application.ids.join());
    while (application.ids.length > 0) await application.kill();
    await this.#during('overloaded', lagging, () => overload(this.#soak, lagging, this.#random));
    while (application.ids.length < processes) application.start();
  }

  async #kill(...spared: NodeProcess[]): Promise<void> {
    const { nodes } = this.#soak;
    const node = this.#pick(nodes.measured, ...spared);
    await this.#during('killed', node, async () => {
      await nodes.stop(node, 'SIGKILL');
      await sleep(this.#random.between(...DOWN_MS));
      await nodes.start(node);
    });
  }

  async #pause(...spared: NodeProcess[]): Promise<void> {
    const node = this.#pick(...spared);
    await this.#during('paused', node, async () => {
      node.signal('SIGSTOP');
      await sleep(this.#random.between(...PAUSED_MS));
      node.signal('SIGCONT');
    });
  }

  #pick(...spared: NodeProcess[]): NodeProcess {
    return this.#random.pick(this.#soak.nodes.cluster.nodes.filter((node) => !spared.includes(node)));
  }

  async #during(kind: string, { id }: NodeProcess, inject: () => Promise<void>): Promise<void> {
    const fault = { kind, machine: id };
    this.#count(kind, `node ${id}`);
    this.#listener.began(fault);
    await inject();
    this.#listener.ended(fault);
    this.#soak.monitor.note(`end of fault ${kind}: node ${id}`);
  }

  #count(kind: string, victim: string): void {
    this.effects.set(kind, (this.effects.get(kind) ?? 0) + 1);
    this.#soak.monitor.note(`fault ${kind}: ${victim}`);
  }
}
