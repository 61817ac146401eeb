import type { ByteRange, ListOptions, ObjectListing, ObjectStore } from '@moldau/core';
import type { Incarnation } from '../kernel/incarnation.ts';
import type { Scheduler } from '../kernel/scheduler.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';

export interface StoreRequest {
  readonly operation: 'put' | 'get' | 'list' | 'delete';
  readonly key: string;
  /** The name of the machine that sends it. */
  readonly machine: string;
}

/**
 * What goes wrong with one request. `rejected`, `denied` and `silent` have no effect; `denied` says that a retry is
 * useless, and `silent` has no response. `unconfirmed` takes effect without a response. `late` fails, and takes effect
 * up to `lateMs` later. `damaged` returns other bytes.
 */
export type Mishap = 'rejected' | 'denied' | 'silent' | 'unconfirmed' | 'late' | 'slow' | 'damaged';

/** Returns the mishap of a request, if it has one. A promise holds the request back until it resolves. */
export type StoreFault = (request: StoreRequest) => Mishap | Promise<void> | undefined;

const PAGE_KEYS = 7;
const SLOW_MS = 1000;

/** One object store for all nodes. A request that has left its node takes effect even if the node dies. */
export class SimulatedStore {
  readonly objects = new Map<string, Buffer>();
  /** The faults in force. The first one that names a mishap applies. */
  readonly faults = new Set<StoreFault>();
  /** The downloads, as machine and key, that a fault has damaged. */
  readonly damaged = new Set<string>();
  /** Every request so far. */
  readonly requests: StoreRequest[] = [];
  /** Called before a PUT or DELETE takes effect. `bytes` is undefined for a DELETE. */
  onChange: ((key: string, bytes: Buffer | undefined) => void) | undefined;
  lateMs = 3000;
  readonly #scheduler: Scheduler;
  readonly #random: SeededRandom;

  constructor(scheduler: Scheduler, random: SeededRandom) {
    this.#scheduler = scheduler;
    this.#random = random;
  }

  /** Returns a function that ends the fault. */
  inject(fault: StoreFault): () => void {
    this.faults.add(fault);
    return () => this.faults.delete(fault);
  }

  keys(prefix: string): string[] {
    return [...this.objects.keys()].filter((key) => key.startsWith(prefix)).sort();
  }

  /** The port of one process. */
  mount(machine: string, incarnation: Incarnation): ObjectStore {
    const send = <Result>(operation: StoreRequest['operation'], key: string, apply: (isDamaged: boolean) => Result) =>
      this.#send({ operation, key, machine }, incarnation, apply);
    return {
      put: (key, bytes) => {
        const copy = Buffer.concat([bytes].flat());
        return send('put', key, () => this.#change(key, copy));
      },
      get: (key, range) => send('get', key, (isDamaged) => this.#read(key, range, isDamaged)),
      list: (prefix, options) => send('list', prefix, () => this.#list(prefix, options)),
      delete: (key) => send('delete', key, () => this.#change(key, undefined)),
    };
  }

  async #send<Result>(
    request: StoreRequest,
    incarnation: Incarnation,
    apply: (isDamaged: boolean) => Result,
  ): Promise<Result> {
    this.requests.push(request);
    const scheduler = this.#scheduler;
    const found = Array.from(this.faults, (fault) => fault(request)).find((each) => each !== undefined);
    const mishap = found instanceof Promise ? await found : found;
    const latencyMs = () => (mishap === 'slow' ? this.#random.between(0, SLOW_MS) : this.#random.skewed(1, 30));
    const what = `store ${request.operation}`;
    return await new Promise((resolve, reject) => {
      const respond = (done: () => void) => scheduler.after(latencyMs(), incarnation, `${what} responds`, done);
      if (mishap === 'rejected' || mishap === 'late') respond(() => reject(new Error('the store is unavailable')));
      if (mishap === 'denied') respond(() => reject(Object.assign(new Error('access denied'), { isPermanent: true })));
      if (mishap === 'rejected' || mishap === 'denied' || mishap === 'silent') return;
      const delayMs = mishap === 'late' ? this.#random.between(this.lateMs / 2, this.lateMs) : latencyMs();
      scheduler.after(delayMs, scheduler.world, what, () => {
        const result = apply(mishap === 'damaged');
        if (mishap !== 'unconfirmed' && mishap !== 'late') respond(() => resolve(result));
      });
    });
  }

  #change(key: string, bytes: Buffer | undefined): void {
    this.onChange?.(key, bytes);
    if (bytes === undefined) this.objects.delete(key);
    else this.objects.set(key, bytes);
  }

  #read(key: string, range: ByteRange | undefined, isDamaged: boolean): Buffer | undefined {
    const object = this.objects.get(key);
    if (object === undefined) return undefined;
    const bytes = Buffer.from(
      range === undefined ? object : object.subarray(range.position, range.position + range.length),
    );
    if (!isDamaged || bytes.length === 0) return bytes;
    const at = this.#random.integer(bytes.length);
    if (this.#random.chance(0.5)) return bytes.subarray(0, at);
    bytes[at]! ^= 1 << this.#random.integer(8);
    return bytes;
  }

  /** Pages are short, and each is shuffled. */
  #list(prefix: string, { isShallow, after = '' }: ListOptions): ObjectListing {
    const entryOf = (key: string) => (isShallow && key.slice(0, key.indexOf('/', prefix.length) + 1)) || key;
    const entries = [...new Set(this.keys(prefix).map(entryOf))].filter((entry) => entry > after).sort();
    const page = this.#random.shuffle(entries.slice(0, PAGE_KEYS));
    return {
      objects: page.flatMap((key) => (key.endsWith('/') ? [] : { key, bytes: this.objects.get(key)!.length })),
      prefixes: page.filter((entry) => entry.endsWith('/')),
      next: entries.length > PAGE_KEYS ? entries[PAGE_KEYS - 1] : undefined,
    };
  }
}
