import { AsyncTasks } from './async-tasks.ts';
import { Event, toTick } from './event.ts';
import { EventQueue } from './event-queue.ts';
import { Halted, Life } from './life.ts';
import { Trace } from './trace.ts';

/** More events than this without time passing is a loop that would never end. */
const EVENTS_AT_ONE_TIME_MAX = 1_000_000;
const SWEEP_SIZE_MIN = 4096;
/** What waited comes before whatever else is due at that moment. */
const AHEAD = 2 ** 40;

/** The run was told to end here. */
export class CutShort extends Error {
  override readonly name = 'CutShort';
}

/** Virtual time: one queue of events, each running alone, each followed by everything its promises set free. */
export class Scheduler {
  readonly trace = new Trace();
  /** The simulator itself: fault plans, checks. Never paused, never crashes. */
  readonly world: Life;
  /** Something thrown inside a life: the node would have died of it. Throw on to end the run. */
  onUncaught: (life: Life, error: unknown) => void = (_, error) => {
    throw error;
  };
  /** Called after each event and all that its promises set free, with the life it belonged to. */
  afterEvent: ((life: Life) => void) | undefined;
  /** No event after this one: `runUntil` throws a CutShort instead. */
  lastEvent = Number.POSITIVE_INFINITY;
  #now = 0;
  #sequence = 0;
  #lives = 0;
  #events = 0;
  #eventsNow = 0;
  #sweepAt = SWEEP_SIZE_MIN;
  readonly #queue = new EventQueue();
  /** The events that became due while their process was paused, oldest first. */
  readonly #held = new Map<Life, Event[]>();

  constructor() {
    this.world = this.begin('world');
  }

  /** Milliseconds since the run began. */
  get now(): number {
    return this.#now;
  }

  /** Events so far. */
  get events(): number {
    return this.#events;
  }

  begin(name: string): Life {
    return new Life(name, this.#lives++);
  }

  at(time: number, life: Life, what: string, run: () => void, measure = 0): Event {
    const event = new Event(Math.max(toTick(time), this.#now), this.#sequence++, life, what, measure, run);
    this.#queue.push(event);
    if (this.#queue.size > this.#sweepAt) {
      this.#queue.sweep();
      this.#sweepAt = Math.max(SWEEP_SIZE_MIN, this.#queue.size * 2);
    }
    return event;
  }

  after(delayMs: number, life: Life, what: string, run: () => void, measure = 0): Event {
    return this.at(this.#now + delayMs, life, what, run, measure);
  }

  /** Nothing happens to this life for so long; then everything that waited, in order. Its clock runs on. */
  hold(life: Life, forMs: number): void {
    life.heldUntil = Math.max(life.heldUntil, toTick(this.#now + forMs));
  }

  /** Runs everything due up to `time`, or until `done`, which is asked after each event. */
  async runUntil(time: number, done: () => boolean = () => false): Promise<void> {
    const tasks = new AsyncTasks();
    try {
      // What was started before the run may have promises to settle first.
      for (await tasks.settle(), tasks.settled(); !done() && this.#queue.nextTime <= time; ) {
        const life = this.#step();
        if (tasks.runnable) {
          await tasks.settle();
          tasks.settled();
          for (const error of tasks.failures.splice(0)) if (!(error instanceof Halted)) this.onUncaught(life, error);
        }
        this.afterEvent?.(life);
      }
      if (!done()) this.#now = Math.max(this.#now, toTick(time));
    } finally {
      tasks.close();
    }
  }

  /** A pause may be prolonged while it lasts. */
  #releaseLater(life: Life): void {
    this.at(life.heldUntil, this.world, `${life.name} goes on`, () => {
      if (life.heldUntil > this.#now) return this.#releaseLater(life);
      const held = this.#held.get(life)!;
      this.#held.delete(life);
      for (const event of held) {
        event.time = this.#now;
        event.sequence = this.#sequence++ - AHEAD;
        this.#queue.push(event);
      }
    });
  }

  /** Answers whose event it was. */
  #step(): Life {
    const event = this.#queue.pop();
    if (event === undefined || !event.pending) return this.world;
    const life = event.life;
    const held = this.#held.get(life);
    if (life.heldUntil > event.time || held !== undefined) {
      if (held === undefined) {
        this.#held.set(life, [event]);
        this.#releaseLater(life);
      } else held.push(event);
      return this.world; // nothing has happened to the life yet
    }
    this.#eventsNow = event.time === this.#now ? this.#eventsNow + 1 : 0;
    if (this.#eventsNow > EVENTS_AT_ONE_TIME_MAX)
      throw new Error(`time stands still at ${this.#now} ms: ${event.what}`);
    if (this.#events >= this.lastEvent) throw new CutShort(`cut short after event ${this.#events}`);
    this.#now = event.time;
    this.#events++;
    this.trace.happened(event);
    try {
      event.happen();
    } catch (error) {
      if (!(error instanceof Halted)) this.onUncaught(life, error);
    }
    return life;
  }
}
