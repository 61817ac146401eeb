import { type ChildProcess, fork } from 'node:child_process';
import { setPriority } from 'node:os';
import type { Writable } from 'node:stream';
import { type ConsoleWorker, Refusal, TASK_MS, type TaskName, type Tasks } from '@moldau/console/node';
import { BATCHES_FD, sendBatches } from './batch-pipe.ts';
import type { FromWorker, ToWorker } from './worker-messages.ts';

interface Task {
  readonly name: TaskName;
  readonly input: unknown;
  readonly signal: AbortSignal;
  readonly resolve: (output: never) => void;
  readonly reject: (error: unknown) => void;
}

const HEAP_MIB = 256;
const IDLE_MS = 60_000;
/** The worker breaks a task off by itself. This is for its start, its registry, and for when it cannot. */
const GRACE_MS = 15_000;
const NICENESS = 5;

/**
 * The console's worker. It is a process and no thread: V8 ends a whole process when one of its threads asks for too much memory
 * at once, and a filter can make it do that. It starts with the first task, and ends a minute after the last.
 */
export class WorkerProcess implements ConsoleWorker {
  readonly #program: string;
  readonly #registryUrl: string | undefined;
  readonly #waiting: Task[] = [];
  #child: ChildProcess | undefined;
  #running: Task | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(program: string, registryUrl: string | undefined) {
    this.#program = program;
    this.#registryUrl = registryUrl;
  }

  run<Name extends TaskName>(
    name: Name,
    input: Tasks[Name]['input'],
    signal: AbortSignal,
  ): Promise<Tasks[Name]['output']> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ name, input, signal, resolve, reject });
      if (this.#running === undefined) this.#next();
    });
  }

  close(): void {
    const ended = new Refusal(503, 'BROKER_NOT_AVAILABLE', 'the node stops', '', 'ask another one');
    for (const task of [this.#running, ...this.#waiting.splice(0)]) task?.reject(ended);
    this.#running = undefined;
    this.#end();
  }

  #next(): void {
    let task = this.#waiting.shift();
    for (; task?.signal.aborted; task = this.#waiting.shift()) task.reject(task.signal.reason);
    this.#running = task;
    if (task === undefined) return this.#after(IDLE_MS, () => this.#end());
    try {
      this.#child ??= this.#start();
      const pipe = this.#child.stdio[BATCHES_FD] as Writable;
      const input = task.name === 'sift' ? sendBatches(pipe, task.input as Tasks['sift']['input']) : task.input;
      this.#child.send({ name: task.name, input } satisfies ToWorker);
      this.#watch(task);
    } catch (error) {
      this.#lost(`it cannot be started: ${(error as Error).message}`);
    }
  }

  /** It gets nothing of the node's environment, where secrets may be. */
  #start(): ChildProcess {
    const { NODE_EXTRA_CA_CERTS, SystemRoot } = process.env;
    const child = fork(this.#program, [], {
      execArgv: [`--max-old-space-size=${HEAP_MIB}`],
      env: { NODE_EXTRA_CA_CERTS, SystemRoot },
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'ignore', 'ipc', 'pipe'],
    });
    child.stdio?.[BATCHES_FD]?.on('error', () => {}); // its exit tells
    child.on('message', (message) => child === this.#child && this.#heard(message as FromWorker));
    child.on('error', () => child.pid === undefined && child === this.#child && this.#lost('it cannot be started'));
    child.on(
      'exit',
      () => child === this.#child && this.#lost(`it may have needed more than ${HEAP_MIB} MiB of memory`),
    );
    child.send({ registryUrl: this.#registryUrl } satisfies ToWorker);
    try {
      if (child.pid !== undefined) setPriority(child.pid, NICENESS);
    } catch {
      // The node is nicer than that already.
    }
    return child;
  }

  #watch({ name }: Task): void {
    this.#after(TASK_MS[name] + GRACE_MS, () => this.#lost('it did not answer'));
  }

  #heard(message: FromWorker): void {
    const task = this.#running;
    if (task === undefined) return;
    if (message.kind === 'alive') return this.#watch(task);
    if (message.kind === 'done') task.resolve(message.output as never);
    else if (message.kind === 'failed') task.reject(new Error(`in the worker: ${message.stack}`));
    else {
      const { code, what, why, do: remedy } = message.failure;
      task.reject(new Refusal(message.status, code, what, why, remedy));
    }
    this.#next();
  }

  #lost(why: string): void {
    this.#end();
    const remedy = 'ask for less, or with a simpler filter or schema';
    this.#running?.reject(new Refusal(422, 'WORKER_ENDED', "the console's worker has ended over this", why, remedy));
    if (this.#running !== undefined) this.#next();
  }

  #end(): void {
    clearTimeout(this.#timer);
    this.#child?.kill('SIGKILL');
    this.#child = undefined;
  }

  #after(ms: number, then: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(then, ms).unref();
  }
}
