import type { Scheduler } from '../kernel/scheduler.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';
import { type FaultName, faults } from './fault.ts';
import type { Led, Victims } from './victims.ts';

/** Whom a fault looks for. */
type Aim = Led | 'anyone';

/** No run without these, on who leads at the moment. Two crashes, one with loss; two cuts; leaders lost of both kinds. */
const REQUIRED: ReadonlyMap<FaultName, Aim> = new Map([
  ['power cut', 'partition'],
  ['process crash', 'partition'],
  ['isolation', 'quorum'],
  ['one-way cut', 'quorum'],
]);
/** Faults that take a long time to have an effect. A run that has such a kind has it once, for at least `lastsMs`. */
const LASTING: ReadonlyMap<FaultName, { readonly aim: Aim; readonly lastsMs: number }> = new Map([
  ['peers lost', { aim: 'input', lastsMs: 10_000 }],
  ['metadata lag', { aim: 'transactions', lastsMs: 35_000 }],
  ['snapshot interrupted', { aim: 'anyone', lastsMs: 15_000 }],
]);
/** By then the topics that these faults aim at usually exist. */
const LASTING_FROM_MS = 4000;
const AIMS: readonly Aim[] = ['quorum', 'partition', 'anyone', 'anyone', 'anyone'];
const RETRY_MS = 1000;
/** Some may find nothing to break. */
const PLANNED_MIN = 15;

export interface FaultOptions {
  /** Which kinds happen besides the required ones: each run has its own mix, so that rare pairs occur. */
  readonly kinds: readonly FaultName[];
  /** Mean time between faults. */
  readonly everyMs: number;
  /** A fault that can be undone lasts at most so long. */
  readonly lastsMs: number;
  /** The only faults to happen, by their number in the plan; absent: all. */
  readonly only?: readonly number[];
}

/** `snapshotsInParts`: the cluster writes metadata snapshots often and transfers them in parts, so one can be interrupted. */
export function drawFaultOptions(random: SeededRandom, snapshotsInParts: boolean): FaultOptions {
  const isDrawn = (kind: FaultName) => (kind === 'snapshot interrupted' ? snapshotsInParts : random.chance(0.6));
  return {
    kinds: (Object.keys(faults) as FaultName[]).filter(isDrawn),
    everyMs: random.between(1500, 4500),
    lastsMs: random.pick([2000, 6000, 12_000]),
  };
}

/** Each fault has chance of its own, so that it stays the same when others are left out. */
interface PlannedFault {
  readonly number: number;
  readonly name: FaultName;
  readonly aim: Aim;
  readonly random: SeededRandom;
}

/** Breaks things for a while, then repairs everything. */
export class FaultPlan {
  /** How often each kind took effect. */
  readonly counts = new Map<FaultName, number>();
  /** Faults in the plan, numbered from 0 in the order in which they were drawn. */
  planned = 0;
  /** Hears of each fault that takes effect, and of its end. */
  listener: ((name: FaultName, target: SimulatedMachine, isOver: boolean) => void) | undefined;
  readonly #scheduler: Scheduler;
  readonly #victims: Victims;
  readonly #random: SeededRandom;
  readonly #options: FaultOptions;
  /** The kinds that may happen any number of times. */
  readonly #brief: readonly FaultName[];
  readonly #repairs = new Set<() => void>();
  #end = 0;

  constructor(scheduler: Scheduler, victims: Victims, random: SeededRandom, options: FaultOptions) {
    this.#scheduler = scheduler;
    this.#victims = victims;
    this.#random = random;
    this.#options = options;
    this.#brief = options.kinds.filter((kind) => !LASTING.has(kind));
  }

  get total(): number {
    return [...this.counts.values()].reduce((sum, count) => sum + count, 0);
  }

  /** Spreads faults over the time from now until `end`; a quarter of it stays quiet. */
  schedule(end: number): void {
    const { everyMs } = this.#options;
    const kinds = this.#brief;
    const start = this.#scheduler.now;
    this.#end = end;
    const required = this.#random.shuffle([...REQUIRED]);
    const slot = (end - start) / (required.length + 1);
    for (const [index, [name, aim]] of required.entries())
      this.#at(start + (index + this.#random.between(0.2, 0.9)) * slot, name, aim);
    const quietFrom = start + this.#random.between(0, 0.75) * (end - start);
    const isQuiet = (time: number) => time >= quietFrom && time < quietFrom + (end - start) / 4;
    const another = (time: number) => {
      if (!isQuiet(time) && kinds.length > 0) this.#at(time, this.#random.pick(kinds), this.#random.pick(AIMS));
    };
    for (let time = start; time < end; time += this.#random.between(0, 2 * everyMs)) another(time);
    while (kinds.length > 0 && this.planned < PLANNED_MIN) another(this.#random.between(start, end));
    for (const [name, { aim, lastsMs }] of LASTING)
      if (this.#options.kinds.includes(name))
        this.#at(this.#random.between(start + LASTING_FROM_MS, end - lastsMs), name, aim);
  }

  /** Everything runs and everybody hears everybody again. */
  repair(): void {
    for (const repair of this.#repairs) repair();
    this.#repairs.clear();
    this.#victims.network.heal();
    for (const machine of this.#victims.machines) this.#victims.start(machine);
  }

  #at(time: number, name: FaultName, aim: Aim): void {
    const number = this.planned++;
    if (this.#options.only?.includes(number) === false) return;
    this.#schedule(time, { number, name, aim, random: this.#random.fork(`fault ${number}`) });
  }

  #schedule(time: number, planned: PlannedFault): void {
    const what = `fault ${planned.number}: ${planned.name}`;
    this.#scheduler.at(time, this.#scheduler.world, what, () => this.#inject(planned));
  }

  #inject(planned: PlannedFault): void {
    const { name, aim, random } = planned;
    const leader = aim === 'anyone' ? undefined : this.#victims.leader(aim);
    const target = leader ?? random.pick(this.#victims.machines);
    if (this.#harm(planned, name, target, leader !== undefined)) return;
    if (!(REQUIRED.has(name) || LASTING.has(name)) || this.counts.has(name)) {
      // Where one kind finds nothing to break another does.
      random.shuffle([...this.#brief]).some((kind) => this.#harm(planned, kind, target, leader !== undefined));
      return;
    }
    // Who was down is up again soon.
    const time = this.#scheduler.now + RETRY_MS;
    if (time < this.#end) this.#schedule(time, planned);
  }

  /** False when there was nothing to do it to. */
  #harm({ number, random }: PlannedFault, name: FaultName, target: SimulatedMachine, leads: boolean): boolean {
    const undo = faults[name](this.#victims, random, target);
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
