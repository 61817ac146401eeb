import {
  FramePool,
  type Halt,
  type LogFields,
  type Logger,
  type Metrics,
  type Offload,
  type Ports,
} from '@moldau/core';
import { ORDINARY_DISK, SimulatedDisk } from '../disk/simulated-disk.ts';
import { SimulatedState } from '../disk/simulated-state.ts';
import { Halted, type Life } from '../kernel/life.ts';
import type { Scheduler } from '../kernel/scheduler.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { SimulatedClock, WallClock } from '../kernel/simulated-clock.ts';
import type { SimulatedNetwork } from '../network/simulated-network.ts';

/** What `Offload` runs, by name: the same pure functions as in a worker of production. */
export type OffloadTasks = ReadonlyMap<string, (input: never) => unknown>;

export interface MachineOptions {
  readonly scheduler: Scheduler;
  readonly network: SimulatedNetwork;
  readonly random: SeededRandom;
  readonly tasks?: OffloadTasks;
  /** A process stopped itself. */
  readonly onHalted: (life: Life, reason: string) => void;
}

const SCRAPE_MS = 5000;
/** Less than a request with one batch has. */
const FRAME_BYTES_MIN = 96;

/** A computer: what stays when its process dies, and everything a process on it gets through ports. */
export class SimulatedMachine {
  readonly name: string;
  readonly disk: SimulatedDisk;
  readonly state: SimulatedState;
  readonly wall: WallClock;
  #life: Life | undefined;
  readonly #options: MachineOptions;
  readonly #random: SeededRandom;

  constructor(name: string, options: MachineOptions) {
    this.name = name;
    this.#options = options;
    this.#random = options.random.fork(name);
    this.disk = new SimulatedDisk(options.scheduler, this.#random.fork('disk'), ORDINARY_DISK);
    this.state = new SimulatedState(options.scheduler, this.#random.fork('state'));
    this.wall = new WallClock(options.scheduler, {
      offsetMs: this.#random.between(-200, 200),
      drift: this.#random.between(-1e-4, 1e-4),
    });
    this.disk.wall = this.wall;
  }

  /** The process that runs, if one does. */
  get life(): Life | undefined {
    return this.#life;
  }

  /** Starts a process: `main` gets its ports in an event of its own. */
  start(main: (ports: Ports, life: Life) => void): Life {
    if (this.#life !== undefined) throw new Error(`${this.name} runs already`);
    const life = this.#options.scheduler.begin(this.name);
    this.#life = life;
    this.#options.scheduler.after(0, life, 'start', () => main(this.#ports(life), life));
    return life;
  }

  /** Ends the process between two events. With the power goes what was not flushed. */
  crash(how: 'process' | 'power'): void {
    const life = this.#life;
    if (life === undefined) return;
    life.alive = false;
    this.#life = undefined;
    this.#options.network.ended(life, how);
    if (how === 'power') this.disk.losePower();
    else this.disk.processDied();
    this.state.crash();
  }

  /** Another disk, empty. Nothing may run. */
  loseDisk(): void {
    this.disk.tree.clear();
    this.state.clear();
  }

  /** The process gets no events for so long; its clock runs on. */
  pause(forMs: number): void {
    if (this.#life !== undefined) this.#options.scheduler.hold(this.#life, forMs);
  }

  #ports(life: Life): Ports {
    const { scheduler, network, tasks } = this.#options;
    const random = this.#random.fork(`life ${life.number}`);
    const clock = new SimulatedClock(scheduler, life, this.wall, random.integer(1e9));
    const metrics = scrapedMetrics(scheduler, life);
    return {
      clock,
      timers: clock,
      random,
      files: this.disk.mount(life),
      state: this.state.mount(life),
      transport: network.transport(life),
      frames: new FramePool({ clock, timers: clock, metrics, frameBytesMin: FRAME_BYTES_MIN, poisons: true }),
      logger: logger(scheduler, life, {}),
      metrics,
      offload: offload(scheduler, life, random.fork('offload'), tasks ?? new Map()),
      pause: () => new Promise((resolve) => void scheduler.after(0.01, life, 'yield', resolve)),
      halt: this.#halt(life),
    };
  }

  #halt(life: Life): Halt {
    return (reason) => {
      if (life.alive) {
        this.#options.scheduler.trace.note(this.#options.scheduler.now, life, `halts: ${reason}`);
        this.crash('process');
        this.#options.onHalted(life, reason);
      }
      throw new Halted(reason);
    };
  }
}

/** Somebody reads all gauges now and then, whatever state the node is in. */
function scrapedMetrics(scheduler: Scheduler, life: Life): Metrics {
  const gauges = new Map<() => number, string>();
  const scrape = () => {
    for (const [read, name] of gauges) if (Number.isNaN(read())) throw new Error(`${name} is no number`);
    scheduler.after(SCRAPE_MS, life, 'scrape', scrape);
  };
  scheduler.after(SCRAPE_MS, life, 'scrape', scrape);
  return {
    count() {},
    gauge(name, read) {
      gauges.set(read, name);
      return () => gauges.delete(read);
    },
    duration() {},
  };
}

/** Log lines go to the trace, where a failing seed shows them among the events. */
function logger(scheduler: Scheduler, life: Life, common: LogFields): Logger {
  const write = (message: string, fields?: LogFields) =>
    scheduler.trace.note(scheduler.now, life, message, fields === undefined ? common : { ...common, ...fields });
  return {
    debug: write,
    info: write,
    warn: write,
    error: write,
    child: (fields) => logger(scheduler, life, { ...common, ...fields }),
  };
}

function offload(scheduler: Scheduler, life: Life, random: SeededRandom, tasks: OffloadTasks): Offload {
  return {
    run(task, input, done) {
      const work = tasks.get(task);
      if (work === undefined) throw new Error(`no offloaded task is called '${task}'`);
      const finish = () => {
        // biome-ignore lint/suspicious/noExplicitAny: the port pairs a task's name with its types, as the worker does
        done(null, work(input as never) as any);
      };
      scheduler.after(random.skewed(1, 200), life, `offload ${task}`, finish);
    },
  };
}
