import { type ConnectOptions, connect, type PendingPartition, type Producer } from '@moldau/client';
import type { FaultListener, InjectedFault } from './faults.ts';

/** A gap is reported when it passes this length, and again after each further such time. */
const GAP_MS = 10_000;
const CHECK_MS = 250;
const METADATA_TIMEOUT_MS = 5000;
/** A fault that ended this long before a gap began may still be its cause. */
const AFTERMATH_MS = 20_000;

type WatchedProducer = Pick<Producer, 'metrics' | 'pending'>;

export interface WatchedBroker {
  readonly id: number;
  readonly isRunning: boolean;
  readonly node: { readonly client: string };
  readonly credentials?: ConnectOptions;
}

interface Progress {
  readonly acknowledged: number;
  readonly since: number;
}

/** Reports what faults, producers and brokers are doing while a producer waits long for any acknowledgement. */
export class GapWatch implements FaultListener, Disposable {
  readonly #machines: { readonly brokers: readonly WatchedBroker[] };
  readonly #producers: () => ReadonlyMap<string, WatchedProducer>;
  readonly #report: (line: string) => void;
  readonly #start = performance.now();
  readonly #faults = new Map<InjectedFault, { readonly began: number; ended?: number }>();
  readonly #progress = new WeakMap<WatchedProducer, Progress>();
  readonly #timer = setInterval(() => this.#check(), CHECK_MS);
  #reportedAt = Number.NEGATIVE_INFINITY;

  constructor(
    machines: { readonly brokers: readonly WatchedBroker[] },
    producers: () => ReadonlyMap<string, WatchedProducer>,
    report: (line: string) => void,
  ) {
    this.#machines = machines;
    this.#producers = producers;
    this.#report = report;
  }

  began(fault: InjectedFault): void {
    this.#faults.set(fault, { began: this.#now });
  }

  ended(fault: InjectedFault): void {
    this.#faults.get(fault)!.ended = this.#now;
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  get #now(): number {
    return performance.now() - this.#start;
  }

  #check(): void {
    const now = this.#now;
    const waiting = [...this.#producers()].flatMap(([name, producer]) => {
      const { pending, metrics } = producer;
      const progress = this.#progress.get(producer);
      if (pending.length > 0 && progress?.acknowledged === metrics.acknowledged)
        return now - progress.since >= GAP_MS ? [{ name, pending, since: progress.since }] : [];
      this.#progress.set(producer, { acknowledged: metrics.acknowledged, since: now });
      return [];
    });
    if (waiting.length === 0 || now - this.#reportedAt < GAP_MS) return;
    this.#reportedAt = now;
    const since = Math.min(...waiting.map(({ since }) => since));
    const lines = [
      ...this.#describeFaults(since),
      ...waiting.map(({ name, pending }) => `${name}: ${pending.map(describePending).join('; ')}`),
    ];
    const partitions = waiting.flatMap(({ pending }) => pending);
    void Promise.all(this.#machines.brokers.map((broker) => describeView(broker, partitions))).then((views) => {
      this.#report(`gap: no acknowledgement from ${seconds(since)} to ${seconds(now)} so far`);
      for (const line of [...lines, ...views]) this.#report(`  ${line}`);
    });
  }

  #describeFaults(since: number): string[] {
    const open: string[] = [];
    const repaired: string[] = [];
    for (const [{ kind, machine }, { began, ended }] of this.#faults) {
      const fault = `${kind} at node ${machine} from ${seconds(began)}`;
      if (ended === undefined) open.push(fault);
      else if (ended >= since - AFTERMATH_MS) repaired.push(`${fault} to ${seconds(ended)}`);
    }
    return [`open faults: ${open.join('; ') || 'none'}`, `repaired faults: ${repaired.join('; ') || 'none'}`];
  }
}

function describePending({ topic, partition, leader, leaderEpoch, inFlight, error }: PendingPartition): string {
  return `${topic}-${partition} leader ${leader} epoch ${leaderEpoch}, ${inFlight} in flight, ${error?.error ?? 'no error'}`;
}

/** The leader and ISR of these partitions in the metadata of one broker. */
async function describeView(broker: WatchedBroker, wanted: readonly PendingPartition[]): Promise<string> {
  if (!broker.isRunning) return `node ${broker.id}: not running`;
  const timeoutMs = METADATA_TIMEOUT_MS;
  try {
    // A client without producers and consumers sends its requests to its bootstrap address only.
    await using client = await connect({ ...broker.credentials, bootstrap: broker.node.client, timeoutMs });
    const names = [...new Set(wanted.map(({ topic }) => topic))];
    const { controllerId, brokers, topics } = await client.admin.metadata({ topics: names, timeoutMs });
    const active = brokers.filter(({ state }) => state === 'active').map(({ id }) => id);
    const partitions = topics.flatMap(({ name, partitions }) =>
      partitions
        .filter(({ partition }) => wanted.some((one) => one.topic === name && one.partition === partition))
        .map(
          ({ partition, leader, leaderEpoch, isr }) =>
            `${name}-${partition} leader ${leader} epoch ${leaderEpoch} ISR ${isr}`,
        ),
    );
    return `node ${broker.id}: ${[`controller ${controllerId}, active brokers ${active}`, ...partitions].join('; ')}`;
  } catch {
    return `node ${broker.id}: no response to a Metadata request`;
  }
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
