import type { Scheduler } from '../kernel/scheduler.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';
import { commonFaults, type FaultName, faults } from './fault.ts';
import type { FaultContext, Led } from './fault-context.ts';

/** Which machine a fault targets: a current leader of the given kind, or a random node. */
type Target = Led | 'anyone';

/**
 * Every run has these faults, on the current leaders: two crashes, one of them with power loss, and two network
 * partitions.
 */
const REQUIRED: ReadonlyMap<FaultName, Target> = new Map([
  ['power cut', 'partition'],
  ['process crash', 'partition'],
  ['isolation', 'quorum'],
  ['one-way cut', 'quorum'],
]);
/** Faults that take a long time to have an effect. Each is injected at most once per run, for at least `lastsMs`. */
const LASTING: ReadonlyMap<FaultName, { readonly targetKind: Target; readonly lastsMs: number }> = new Map([
  ['peers lost', { targetKind: 'input', lastsMs: 10_000 }],
  ['metadata lag', { targetKind: 'transactions', lastsMs: 35_000 }],
  ['snapshot interrupted', { targetKind: 'anyone', lastsMs: 15_000 }],
  ['long directory failure', { targetKind: 'partition', lastsMs: 15_000 }],
  ['crashes in moves', { targetKind: 'partition', lastsMs: 12_000 }],
  ['client pause', { targetKind: 'anyone', lastsMs: 12_000 }],
  ['long disk hang', { targetKind: 'partition', lastsMs: 20_000 }],
  ['directory hang', { targetKind: 'anyone', lastsMs: 20_000 }],
  ['slow readers', { targetKind: 'anyone', lastsMs: 12_000 }],
  ['half requests', { targetKind: 'anyone', lastsMs: 8000 }],
  ['return far behind', { targetKind: 'anyone', lastsMs: 6000 }],
  // These need a healthy cluster, so they are tried again and again from an early start.
  ['clones start', { targetKind: 'anyone', lastsMs: 50_000 }],
  ['replaced machine returns', { targetKind: 'anyone', lastsMs: 50_000 }],
  ['directory replaced', { targetKind: 'partition', lastsMs: 50_000 }],
]);
/** The earliest start of a LASTING fault. By then the topics that it targets usually exist. */
const LASTING_FROM_MS = 4000;
const TARGETS: readonly Target[] = ['quorum', 'partition', 'anyone', 'anyone', 'anyone'];
const RETRY_MS = 1000;
/** The minimum number of planned faults. It leaves a margin for those that are not applicable when their time comes. */
const PLANNED_MIN = 15;

export interface FaultOptions {
  /** The kinds of faults besides the required ones. Each run has its own mix, so that rare combinations occur. */
  readonly kinds: readonly FaultName[];
  /** The mean time between faults. */
  readonly everyMs: number;
  /** The maximum duration of a fault. LASTING faults and faults that target a leader get extra time. */
  readonly lastsMs: number;
  /** Restricts the run to the faults with these numbers in the plan. */
  readonly only?: readonly number[];
}

/**
 * Picks the fault mix of a run. `snapshotsInParts` means that the cluster writes metadata snapshots often and transfers
 * them in several parts, so that a transfer can be interrupted.
 */
export function drawFaultOptions(random: SeededRandom, snapshotsInParts: boolean): FaultOptions {
  const isDrawn = (kind: FaultName) => (kind === 'snapshot interrupted' ? snapshotsInParts : random.chance(0.6));
  return {
    kinds: (Object.keys(commonFaults) as FaultName[]).filter(isDrawn),
    everyMs: random.between(1500, 4500),
    lastsMs: random.pick([2000, 6000, 12_000]),
  };
}

/** Each fault has its own random stream, so that it behaves the same when others are left out. */
interface PlannedFault {
  readonly number: number;
  readonly name: FaultName;
  readonly targetKind: Target;
  readonly random: SeededRandom;
}

/** Injects faults for a while, then repairs everything. */
export class FaultPlan {
  /** How often each kind took effect. */
  readonly counts = new Map<FaultName, number>();
  /** The number of faults in the plan. They are numbered from 0 in the order in which they were drawn. */
  planned = 0;
  /** Called when a fault takes effect and when it ends. */
  listener: ((name: FaultName, target: SimulatedMachine, isOver: boolean) => void) | undefined;
  readonly #scheduler: Scheduler;
  readonly #context: FaultContext;
  readonly #random: SeededRandom;
  readonly #options: FaultOptions;
  /** The kinds that may happen any number of times. */
  readonly #brief: readonly FaultName[];
  readonly #repairs = new Set<() => void>();
  #end = 0;

  constructor(scheduler: Scheduler, context: FaultContext, random: SeededRandom, options: FaultOptions) {
    this.#scheduler = scheduler;
    this.#context = context;
    this.#random = random;
    this.#options = options;
    this.#brief = options.kinds.filter((kind) => !LASTING.has(kind));
  }

  get total(): number {
    return [...this.counts.values()].reduce((sum, count) => sum + count, 0);
  }

  /** Spreads faults over the time from now until `end`. One quarter of that time gets no optional faults. */
  schedule(end: number): void {
    const { everyMs } = this.#options;
    const kinds = this.#brief;
    const start = this.#scheduler.now;
    this.#end = end;
    const required = this.#random.shuffle([...REQUIRED]);
    const slot = (end - start) / (required.length + 1);
    for (const [index, [name, targetKind]] of required.entries())
      this.#at(start + (index + this.#random.between(0.2, 0.9)) * slot, name, targetKind);
    const quietFrom = start + this.#random.between(0, 0.75) * (end - start);
    const isQuiet = (time: number) => time >= quietFrom && time < quietFrom + (end - start) / 4;
    const another = (time: number) => {
      if (!isQuiet(time) && kinds.length > 0) this.#at(time, this.#random.pick(kinds), this.#random.pick(TARGETS));
    };
    for (let time = start; time < end; time += this.#random.between(0, 2 * everyMs)) another(time);
    while (kinds.length > 0 && this.planned < PLANNED_MIN) another(this.#random.between(start, end));
    for (const [name, { targetKind, lastsMs }] of LASTING)
      if (this.#options.kinds.includes(name))
        this.#at(this.#random.between(start + LASTING_FROM_MS, end - lastsMs), name, targetKind);
  }

  /** Ends all faults, heals the network and starts every node. */
  repair(): void {
    for (const repair of this.#repairs) repair();
    this.#repairs.clear();
    this.#context.network.heal();
    for (const machine of this.#context.machines) this.#context.start(machine);
  }

  #at(time: number, name: FaultName, targetKind: Target): void {
    const number = this.planned++;
    if (this.#options.only?.includes(number) === false) return;
    this.#schedule(time, { number, name, targetKind, random: this.#random.fork(`fault ${number}`) });
  }

  #schedule(time: number, planned: PlannedFault): void {
    const what = `fault ${planned.number}: ${planned.name}`;
    this.#scheduler.at(time, this.#scheduler.world, what, () => this.#inject(planned));
  }

  #inject(planned: PlannedFault): void {
    const { name, targetKind, random } = planned;
    const leader = targetKind === 'anyone' ? undefined : this.#context.leader(targetKind);
    const target = leader ?? random.pick(this.#context.machines);
    if (this.#apply(planned, name, target, leader !== undefined)) return;
    if (!(REQUIRED.has(name) || LASTING.has(name)) || this.counts.has(name)) {
      // This fault is not applicable, so another kind takes its place.
      random.shuffle([...this.#brief]).some((kind) => this.#apply(planned, kind, target, leader !== undefined));
      return;
    }
    // A REQUIRED or LASTING fault is retried later. Its target is probably down, and will restart soon.
    const time = this.#scheduler.now + RETRY_MS;
    if (time < this.#end) this.#schedule(time, planned);
  }

  /** Returns false if the fault is not applicable. */
  #apply({ number, random }: PlannedFault, name: FaultName, target: SimulatedMachine, leads: boolean): boolean {
    const undo = faults[name](this.#context, random, target);
    if (undo === undefined) return false;
    const what = `fault ${number}: ${name}`;
    this.counts.set(name, (this.counts.get(name) ?? 0) + 1);
    this.#scheduler.trace.note(this.#scheduler.now, this.#scheduler.world, `${what} on ${target.name}`);
    this.listener?.(name, target, false);
    const repair = () => {
      undo();
      this.listener?.(name, target, true);
    };
    this.#repairs.add(repair);
    const lasts = random.skewed(100, this.#options.lastsMs) + (LASTING.get(name)?.lastsMs ?? (leads ? 2000 : 0));
    this.#scheduler.after(lasts, this.#scheduler.world, `end of ${what}`, () => {
      if (this.#repairs.delete(repair)) repair();
    });
    return true;
  }
}
