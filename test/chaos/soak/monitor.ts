import { spawn } from 'node:child_process';
import { appendFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { inspect } from 'node:util';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { until, within } from '../../kit/until.ts';
import { Progress } from './progress.ts';

/** The limit of each wait and of each stall. It is shorter than the retention. */
export const TIMEOUT_MS = 240_000;
const POLL_MS = 500;
const COPIES_MAX = 5;

/** Runs the soak's background work and collects its problems. The soak goes on after a problem, and fails at its end. */
export class Monitor implements Disposable {
  /** The first problem of each subject. */
  readonly problems = new Map<string, string>();
  readonly progress = new Progress(TIMEOUT_MS);
  readonly #cluster: ProcessCluster;
  readonly #print: (line: string) => void;
  #isDisposed = false;

  constructor(cluster: ProcessCluster, print: (line: string) => void) {
    this.#cluster = cluster;
    this.#print = print;
    process.on('uncaughtException', this.#uncaught);
  }

  get isOver(): boolean {
    return this.#isDisposed || this.#cluster.isClosed;
  }

  /** Appends a line to `soak.log`. */
  note(line: string): void {
    if (!this.isOver)
      appendFileSync(join(this.#cluster.directory, 'soak.log'), `${new Date().toISOString()} ${line}\n`);
  }

  report(line: string): void {
    this.note(line);
    this.#print(`${new Date().toISOString().slice(11, 19)} ${line}`);
  }

  /** Also copies the nodes' directories, because retention would soon delete the evidence. */
  fail(subject: string, cause: unknown): void {
    if (this.isOver || this.problems.has(subject)) return;
    this.problems.set(subject, cause instanceof Error ? cause.message : String(cause));
    this.report(`PROBLEM ${this.problems.size}, ${subject}: ${this.problems.get(subject)}`);
    if (cause instanceof Error) this.note(inspect(cause));
    if (this.problems.size > COPIES_MAX) return;
    const copy = join(this.#cluster.directory, `problem-${this.problems.size}`);
    mkdirSync(copy);
    spawn('cp', ['-a', ...this.#cluster.nodes.map(({ dir }) => dir), copy], { stdio: 'ignore' });
  }

  /** Begins `step` at most once in each period, also after it has failed. Returns a function that stops it. */
  repeat(subject: string, periodMs: number, step: () => unknown): () => Promise<void> {
    let isStopped = false;
    let running: Promise<unknown>;
    const loop = async () => {
      while (!isStopped && !this.isOver) {
        running = (async () => await step())().catch((error) => this.fail(subject, error));
        await Promise.all([running, sleep(periodMs, undefined, { ref: false })]);
      }
    };
    void loop();
    return async () => {
      isStopped = true;
      await within(`${subject} stops`, running, TIMEOUT_MS);
    };
  }

  /** Like the kit's `until`, but it ends with the soak. */
  async until<Result>(what: string, condition: () => Result | Promise<Result>) {
    const result = await until<unknown>(what, () => this.isOver || condition(), TIMEOUT_MS, POLL_MS);
    if (this.isOver) throw new Error('the soak has ended');
    return result as Exclude<Result, false | null | undefined>;
  }

  /** Repeats a call that a fault may disturb, and notes each of its errors. */
  async retry(what: string, call: () => Promise<unknown>): Promise<void> {
    await this.until(what, async () => {
      try {
        await call();
        return true;
      } catch (error) {
        this.note(`retrying until ${what}: ${error}`);
        throw error;
      }
    });
  }

  [Symbol.dispose](): void {
    this.#isDisposed = true;
    process.off('uncaughtException', this.#uncaught);
  }

  readonly #uncaught = (error: Error): void => this.fail(`uncaught ${error.name}`, error);
}
