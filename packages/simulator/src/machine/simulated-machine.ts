import {
  FramePool,
  type Halt,
  type LogFields,
  type Logger,
  MemoryBudget,
  type MemoryShares,
  type Metrics,
  type Offload,
  type Ports,
  StoppedParts,
} from '@moldau/core';
import { ORDINARY_DISK, SimulatedDisk } from '../disk/simulated-disk.ts';
import { SimulatedState } from '../disk/simulated-state.ts';
import { Halted, type Incarnation } from '../kernel/incarnation.ts';
import type { Scheduler } from '../kernel/scheduler.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { SimulatedClock, WallClock } from '../kernel/simulated-clock.ts';
import { simulatedDial } from '../network/simulated-dial.ts';
import type { SimulatedNetwork } from '../network/simulated-network.ts';

/** The tasks of the `Offload` port by name. They are the same pure functions that production runs in workers. */
export type OffloadTasks = ReadonlyMap<string, (input: never) => unknown>;

export interface MachineOptions {
  readonly scheduler: Scheduler;
  readonly network: SimulatedNetwork;
  readonly random: SeededRandom;
  readonly tasks?: OffloadTasks;
  /** The sizes of the memory pools of its processes, if they are not the defaults. */
  readonly memory?: MemoryShares | undefined;
  /** Called when a queue or buffer of a process is full. */
  readonly onBoundReached?: (bound: string) => void;
  /** Called when a process halts itself. */
  readonly onHalted: (incarnation: Incarnation, reason: string) => void;
  /** Called when a process logs an error. */
  readonly onError?: ErrorListener;
}

type ErrorListener = (message: string, fields?: LogFields) => void;

const SCRAPE_MS = 5000;
/**
 * The smallest message that uses pooled memory. It is below the size of a request with one batch, so those are pooled.
 */
const FRAME_BYTES_MIN = 96;

/** A machine: the state that outlives its processes, and the I/O ports that each process gets. */
export class SimulatedMachine {
  readonly name: string;
  readonly disk: SimulatedDisk;
  readonly state: SimulatedState;
  readonly wall: WallClock;
  /** When its latest process started. */
  startedAt = 0;
  #incarnation: Incarnation | undefined;
  readonly #options: MachineOptions;
  readonly #random: SeededRandom;

  constructor(name: string, options: MachineOptions) {
    this.name = name;
    this.#options = options;
    this.#random = options.random.fork(name);
    this.disk = new SimulatedDisk(options.scheduler, this.#random.fork('disk'), ORDINARY_DISK);
    this.state = new SimulatedState(options.scheduler, this.#random.fork('state'), this.disk);
    this.wall = new WallClock(options.scheduler, {
      offsetMs: this.#random.between(-200, 200),
      drift: this.#random.between(-1e-4, 1e-4),
    });
    this.disk.wall = this.wall;
  }

  /** The running process, if there is one. */
  get incarnation(): Incarnation | undefined {
    return this.#incarnation;
  }

  /** Starts a process. `main` is called with its ports in a new event. */
  start(main: (ports: Ports, incarnation: Incarnation) => void): Incarnation {
    if (this.#incarnation !== undefined) throw new Error(`${this.name} is already running`);
    const incarnation = this.#options.scheduler.begin(this.name);
    this.#incarnation = incarnation;
    this.startedAt = this.#options.scheduler.now;
    this.#options.scheduler.after(0, incarnation, 'start', () => main(this.#ports(incarnation), incarnation));
    return incarnation;
  }

  /** Ends the process between two events. A power loss may also discard unflushed data. */
  crash(how: 'process' | 'power'): void {
    const incarnation = this.#incarnation;
    if (incarnation === undefined) return;
    incarnation.alive = false;
    this.#incarnation = undefined;
    this.#options.network.ended(incarnation, how);
    if (how === 'power') this.disk.losePower();
    else this.disk.processDied();
    this.state.crash();
  }

  /** Replaces the disk with an empty one. No process may be running. */
  loseDisk(): void {
    this.disk.tree.clear();
    this.state.clear();
  }

  /** Fills the empty disk with a snapshot of that of another machine. */
  copyDisk(from: SimulatedMachine): void {
    this.disk.tree.copy(from.disk.tree.root);
    this.state.copy(from.state);
  }

  /** When the last pause of the process or fault of the disk has ended or will end. */
  get troubledUntil(): number {
    return Math.max(this.disk.troubledUntil, this.#incarnation?.heldUntil || Number.NEGATIVE_INFINITY);
  }

  /** Holds the events of the process for this long while its clock keeps running. */
  pause(forMs: number): void {
    if (this.#incarnation !== undefined) this.#options.scheduler.hold(this.#incarnation, forMs);
  }

  #ports(incarnation: Incarnation): Ports {
    const { scheduler, network, tasks } = this.#options;
    const random = this.#random.fork(`life ${incarnation.number}`);
    const clock = new SimulatedClock(scheduler, incarnation, this.wall, random.integer(1e9));
    const metrics = scrapedMetrics(scheduler, incarnation, this.#options.onBoundReached);
    const log = logger(scheduler, incarnation, {}, this.#options.onError);
    return {
      clock,
      timers: clock,
      random,
      files: this.disk.mount(incarnation),
      state: this.state.mount(incarnation),
      transport: network.transport(incarnation),
      dial: simulatedDial(network.transport(incarnation)),
      frames: new FramePool({ clock, timers: clock, metrics, frameBytesMin: FRAME_BYTES_MIN, poisons: true }),
      memory: new MemoryBudget({ clock, timers: clock, metrics }, this.#options.memory),
      stoppedParts: new StoppedParts({ clock, timers: clock, logger: log, metrics }),
      logger: log,
      metrics,
      offload: offload(scheduler, incarnation, random.fork('offload'), tasks ?? new Map()),
      pause: () => new Promise((resolve) => void scheduler.after(0.01, incarnation, 'yield', resolve)),
      halt: this.#halt(incarnation),
    };
  }

  #halt(incarnation: Incarnation): Halt {
    return (reason) => {
      if (incarnation.alive) {
        this.#options.scheduler.trace.note(this.#options.scheduler.now, incarnation, `halts: ${reason}`);
        this.crash('process');
        this.#options.onHalted(incarnation, reason);
      }
      throw new Halted(reason);
    };
  }
}

/** Reads all gauges periodically, as a scraper would, whatever the state of the node. */
function scrapedMetrics(
  scheduler: Scheduler,
  incarnation: Incarnation,
  onBoundReached?: (bound: string) => void,
): Metrics {
  const gauges = new Map<() => number, string>();
  const scrape = () => {
    for (const [read, name] of gauges) if (Number.isNaN(read())) throw new Error(`${name} is not a number`);
    scheduler.after(SCRAPE_MS, incarnation, 'scrape', scrape);
  };
  scheduler.after(SCRAPE_MS, incarnation, 'scrape', scrape);
  return {
    count(name, _by, labels) {
      if (name === 'bound_reached_total') onBoundReached?.(String(labels?.bound));
    },
    gauge(name, read) {
      gauges.set(read, name);
      return () => gauges.delete(read);
    },
    duration() {},
  };
}

/** Sends log lines to the trace, so that a failing seed shows them among its events. */
function logger(scheduler: Scheduler, incarnation: Incarnation, common: LogFields, onError?: ErrorListener): Logger {
  const write = (message: string, fields?: LogFields) =>
    scheduler.trace.note(scheduler.now, incarnation, message, fields === undefined ? common : { ...common, ...fields });
  return {
    debug: write,
    info: write,
    warn: write,
    error(message, fields) {
      write(message, fields);
      onError?.(message, fields);
    },
    child: (fields) => logger(scheduler, incarnation, { ...common, ...fields }, onError),
  };
}

function offload(scheduler: Scheduler, incarnation: Incarnation, random: SeededRandom, tasks: OffloadTasks): Offload {
  return {
    run(task, input, done) {
      const work = tasks.get(task);
      if (work === undefined) throw new Error(`no offloaded task is called '${task}'`);
      const finish = () => {
        // biome-ignore lint/suspicious/noExplicitAny: the port pairs a task's name with its types, as the worker does
        done(null, work(input as never) as any);
      };
      scheduler.after(random.skewed(1, 200), incarnation, `offload ${task}`, finish);
    },
  };
}
