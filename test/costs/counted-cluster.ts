import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import type { Orders } from './inside/main.ts';

type Answer<Name extends keyof Orders> = Awaited<ReturnType<Orders[Name]>>;

export type Spent = Answer<'take'>;
export type Standing = Answer<'standing'>;

/** Three nodes whose time stands still, and whose work is counted. Clients are outside, so theirs is not. */
export class CountedCluster {
  readonly #child: ChildProcess;
  readonly #ended: Promise<unknown>;

  private constructor() {
    this.#child = fork(new URL('./inside/main.ts', import.meta.url), { execArgv: [] });
    this.#ended = once(this.#child, 'exit');
  }

  static async start(): Promise<CountedCluster> {
    const cluster = new CountedCluster();
    await cluster.#answer();
    return cluster;
  }

  /** One at a time. */
  async order<Name extends keyof Orders>(name: Name, ...args: Parameters<Orders[Name]>): Promise<Answer<Name>> {
    this.#child.send([name, ...args]);
    return (await this.#answer()) as Answer<Name>;
  }

  /** What the nodes spend on `action`, and on a request of the `awaited` API, which may come after it. */
  async spentOn(action: () => Promise<unknown>, awaited?: string): Promise<Spent> {
    await this.order('take');
    await action();
    return await this.order('take', awaited);
  }

  async stop(): Promise<void> {
    if (this.#child.connected) this.#child.disconnect();
    await this.#ended;
  }

  async #answer(): Promise<unknown> {
    const ended = this.#ended.then(() => Promise.reject(new Error('the process of the nodes has ended')));
    const [[answer]] = await Promise.race([once(this.#child, 'message'), ended]);
    return answer;
  }
}
