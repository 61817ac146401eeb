import { sleepAtMost, slicerOf, type Time } from '../time-slicer.ts';

const GLANCE_MS = 200;
const OUTDATED_MS = 15_000;

/** A value that all users share for a short time. It is loaded only on demand. */
export class CachedValue<Value> {
  readonly #time: Time;
  readonly #ageMsMax: number;
  readonly #load: () => Promise<Value>;
  #last: { readonly value: Value; readonly at: number } | undefined;
  #loading: Promise<Value> | undefined;

  /** `load` must never reject. */
  constructor(time: Time, ageMsMax: number, load: () => Promise<Value>) {
    this.#time = time;
    this.#ageMsMax = ageMsMax;
    this.#load = load;
  }

  async get(): Promise<Value> {
    const fresh = this.#younger(this.#ageMsMax);
    if (fresh !== undefined) return fresh;
    this.#loading ??= slicerOf(this.#time)
      .next()
      .then(this.#load)
      .then((value) => {
        this.#last = { value, at: this.#time.clock.now() };
        this.#loading = undefined;
        return value;
      });
    return await this.#loading;
  }

  /**
   * Like `get`, but never waits long. It returns a recent value at once, even if that is due for a reload. Without one,
   * it waits up to GLANCE_MS for the load, and then returns undefined.
   */
  async glance(): Promise<Value | undefined> {
    const loading = this.get();
    return (
      this.#younger(OUTDATED_MS) ?? ((await Promise.race([loading, sleepAtMost(this.#time, GLANCE_MS)])) || undefined)
    );
  }

  #younger(ms: number): Value | undefined {
    return this.#last !== undefined && this.#time.clock.now() - this.#last.at < ms ? this.#last.value : undefined;
  }
}
