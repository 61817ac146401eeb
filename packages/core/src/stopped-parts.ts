import { exponentialBackoffMs } from './backoff-delay.ts';
import { errorFields } from './error-fields.ts';
import type { Logger, Metrics, Timer } from './ports.ts';
import { runAfter, type TimePorts } from './time.ts';

/** A part of a node that does not do its work at the moment. */
export interface StoppedPart {
  /** The kind of part, such as `group coordinator`. It labels a metric, so there are only few. */
  readonly part: string;
  /** What it works on, such as a partition or a log directory. Empty if the node has only one such part. */
  readonly subject: string;
  readonly reason: string;
  readonly stoppedForMs: number;
}

export interface StoppedPartsPorts extends TimePorts {
  readonly logger: Logger;
  readonly metrics: Pick<Metrics, 'gauge'>;
}

const RETRY_INITIAL_MS = 100;
const RETRY_MAX_MS = 10_000;
/** A part that fails again within this time of its restart continues its backoff. */
const STABLE_MS = 30_000;
const REMINDER_MS = 5 * 60_000;
const LISTED_MAX = 100;

interface Stop {
  readonly since: number;
  reason: string;
  loggedAt: number;
}

interface Register {
  readonly ports: StoppedPartsPorts;
  /** The oldest first. */
  readonly stops: Map<PartStatus, Stop>;
  added(part: string): void;
  isClosed: boolean;
}

/** The parts of a node that an error has stopped. The log, the metrics, `moldau doctor` and the console name them. */
export class StoppedParts {
  readonly #register: Register;
  readonly #gauges = new Set<string>();

  constructor(ports: StoppedPartsPorts) {
    this.#register = { ports, stops: new Map(), added: (part) => this.#addGauge(part), isClosed: false };
    this.#addGauge('log writer'); // Every node has this part, so a healthy node has a series too.
  }

  /** Returns the handle with which a part reports its state. The register refers to it only while the part is stopped. */
  track(part: string, subject = ''): PartStatus {
    return new PartStatus(part, subject, this.#register);
  }

  /** Returns the parts that have been stopped longest, up to a hundred. */
  list(): StoppedPart[] {
    const { ports, stops } = this.#register;
    return [...stops].slice(0, LISTED_MAX).map(([{ part, subject }, { reason, since }]) => ({
      part,
      subject,
      reason,
      stoppedForMs: Math.round(ports.clock.now() - since),
    }));
  }

  /** Cancels all restarts, and ignores the errors of work that the node's stop interrupts. */
  close(): void {
    this.#register.isClosed = true;
    for (const status of this.#register.stops.keys()) status.clear();
  }

  #addGauge(part: string): void {
    if (this.#gauges.has(part)) return;
    this.#gauges.add(part);
    const { ports, stops } = this.#register;
    ports.metrics.gauge('stopped_parts', () => [...stops.keys()].filter((each) => each.part === part).length, { part });
  }
}

/** Reports whether one part does its work, and schedules its restarts. */
export class PartStatus {
  readonly part: string;
  readonly subject: string;
  readonly #register: Register;
  #restarts = 0;
  #resumedAt = Number.NEGATIVE_INFINITY;
  #timer: Timer | undefined;

  constructor(part: string, subject: string, register: Register) {
    this.part = part;
    this.subject = subject;
    this.#register = register;
  }

  get isStopped(): boolean {
    return this.#register.stops.has(this);
  }

  /** Reports a part that retries by itself, or that waits for something. `cause` is a text or something thrown. */
  stopped(cause: unknown): void {
    const { ports, stops, isClosed } = this.#register;
    if (isClosed) return;
    const now = ports.clock.now();
    const reason = String(errorFields(cause).message ?? JSON.stringify(cause));
    let stop = stops.get(this);
    if (stop === undefined) {
      if (now - this.#resumedAt >= STABLE_MS) this.#restarts = 0;
      stop = { since: now, reason, loggedAt: Number.NEGATIVE_INFINITY };
      stops.set(this, stop);
      this.#register.added(this.part);
    }
    stop.reason = reason;
    if (now - stop.loggedAt < REMINDER_MS) return;
    stop.loggedAt = now;
    ports.logger.warn('a part of this node has stopped', { part: this.part, subject: this.subject, reason });
  }

  /** Reports the part as stopped, and calls `restart` after a backoff. It counts as stopped until `resumed`. */
  restartLater(cause: unknown, restart: () => void, maxMs = RETRY_MAX_MS): void {
    if (this.#register.isClosed) return;
    this.stopped(cause);
    this.#timer?.cancel();
    const delayMs = exponentialBackoffMs(RETRY_INITIAL_MS, maxMs, ++this.#restarts);
    this.#timer = runAfter(this.#register.ports, delayMs, restart);
  }

  /** Reports that the part does its work. It may be called after every success. */
  resumed(): void {
    const { ports, stops } = this.#register;
    const stop = stops.get(this);
    if (stop === undefined) return;
    this.clear();
    this.#resumedAt = ports.clock.now();
    const stoppedForMs = Math.round(this.#resumedAt - stop.since);
    ports.logger.info('a part of this node works again', { part: this.part, subject: this.subject, stoppedForMs });
  }

  /** Removes the report and cancels the restart, as when the part's partition has left this node. */
  clear(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#register.stops.delete(this);
  }
}
