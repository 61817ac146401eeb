import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import type { Commands } from './inside/main.ts';

type Result<Name extends keyof Commands> = Awaited<ReturnType<Commands[Name]>>;

export type Spent = Result<'take'>;
export type Resources = Result<'resources'>;

/** Three nodes with a stopped clock, whose work is counted. Clients run in the test's process, so their work is not. */
export class CountedCluster {
  readonly #child: ChildProcess;
  readonly #ended: Promise<unknown>;

  private constructor() {
    this.#child = fork(new URL('./inside/main.ts', import.meta.url), {
      execArgv: ['--disable-warning=ExperimentalWarning'],
    });
    this.#ended = once(this.#child, 'exit');
  }

  static async start(): Promise<CountedCluster> {
    const cluster = new CountedCluster();
    await cluster.#reply();
    return cluster;
  }

  /** Runs a command in the nodes' process. Only one may be pending at a time. */
  async command<Name extends keyof Commands>(name: Name, ...args: Parameters<Commands[Name]>): Promise<Result<Name>> {
    this.#child.send([name, ...args]);
    return (await this.#reply()) as Result<Name>;
  }

  /** Counts the work that `action` causes. With `awaited`, it also waits for a request of that API. */
  async spentOn(action: () => Promise<unknown>, awaited?: string): Promise<Spent> {
    await this.command('take');
    await action();
    return await this.command('take', awaited);
  }

  /**
   * Waits for a change of the metadata, and lets whole seconds pass while it is pending. A node that applies the change
   * after it has sent its next fetch reports that only when the fetch expires, which a stopped clock would prevent.
   */
  async propagated<Value>(change: Promise<Value>): Promise<Value> {
    const isPending = () => Promise.race([change.then(() => false), setTimeout(1000, true, { ref: false })]);
    while (await isPending()) await this.command('advance', 1000);
    return await change;
  }

  async stop(): Promise<void> {
    if (this.#child.connected) this.#child.disconnect();
    await this.#ended;
  }

  async #reply(): Promise<unknown> {
    const ended = this.#ended.then(() => Promise.reject(new Error('the process of the nodes has exited')));
    const [[reply]] = await Promise.race([once(this.#child, 'message'), ended]);
    return reply;
  }
}
