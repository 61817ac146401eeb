import { setImmediate, setTimeout } from 'node:timers/promises';

/** What Node lists among its active resources while the kernel or the thread pool works for it. */
const OUTSIDE = /^(?:FSReq\w+|CloseReq|ConnectWrap|GetAddrInfoReqWrap)$/;

/**
 * Knows when this process has nothing left to do. Once it is strict, work outside the loop is told to be done only then, one
 * piece at a time, in the order in which it began: so a slow disk changes nothing but how long it takes.
 */
export class Rest {
  isStrict = false;
  readonly #traffic: () => number | undefined;
  readonly #outside: { tell: (() => void) | undefined }[] = [];
  #reaching: Promise<void> | undefined;

  /** `traffic` grows with each byte on a socket, and is undefined while one is on its way. */
  constructor(traffic: () => number | undefined) {
    this.#traffic = traffic;
  }

  /** For the callback of work that begins now. */
  inOrder<Results extends unknown[]>(done: (...results: Results) => void): (...results: Results) => void {
    if (!this.isStrict) return done;
    const work: { tell: (() => void) | undefined } = { tell: undefined };
    this.#outside.push(work);
    return (...results) => {
      work.tell = () => done(...results);
      void this.reached();
    };
  }

  reached(): Promise<void> {
    this.#reaching ??= this.#reach();
    return this.#reaching;
  }

  async #reach(): Promise<void> {
    for (;;) {
      await this.#stillness();
      const [next] = this.#outside;
      if (next === undefined) break;
      if (next.tell === undefined) await setTimeout(1);
      else this.#outside.shift()!.tell!();
    }
    this.#reaching = undefined;
  }

  /** Two whole turns of the loop in which nothing happens: HTTP/2 puts its writes off by one, where nobody sees it. */
  async #stillness(): Promise<void> {
    let before: number | undefined;
    for (let still = 0; still < 2; ) {
      await setImmediate();
      const active = process.getActiveResourcesInfo();
      const waits = active.some((name) => OUTSIDE.test(name));
      if (waits) await setTimeout(1);
      const traffic = waits || active.includes('Immediate') ? undefined : this.#traffic();
      still = traffic !== undefined && traffic === before ? still + 1 : 0;
      before = traffic;
    }
  }
}
