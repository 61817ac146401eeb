import { pause, type Time, turnsOf } from '../turns.ts';

const GLANCE_MS = 200;
const OUTDATED_MS = 15_000;

/** An answer that all visitors share for a while. It is asked for only when somebody wants it. */
export class Recent<Value> {
  readonly #time: Time;
  readonly #ageMsMax: number;
  readonly #ask: () => Promise<Value>;
  #last: { readonly value: Value; readonly at: number } | undefined;
  #asked: Promise<Value> | undefined;

  /** `ask` never rejects. */
  constructor(time: Time, ageMsMax: number, ask: () => Promise<Value>) {
    this.#time = time;
    this.#ageMsMax = ageMsMax;
    this.#ask = ask;
  }

  async get(): Promise<Value> {
    const fresh = this.#younger(this.#ageMsMax);
    if (fresh !== undefined) return fresh;
    this.#asked ??= turnsOf(this.#time)
      .next()
      .then(this.#ask)
      .then((value) => {
        this.#last = { value, at: this.#time.clock.now() };
        this.#asked = undefined;
        return value;
      });
    return await this.#asked;
  }

  /** For who must not wait for a node that is silent: the former answer, or none. */
  async glance(): Promise<Value | undefined> {
    const asked = this.get();
    return this.#younger(OUTDATED_MS) ?? ((await Promise.race([asked, pause(this.#time, GLANCE_MS)])) || undefined);
  }

  #younger(ms: number): Value | undefined {
    return this.#last !== undefined && this.#time.clock.now() - this.#last.at < ms ? this.#last.value : undefined;
  }
}
