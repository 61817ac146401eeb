import { Worker } from 'node:worker_threads';
import { type ConsoleWorker, HttpError, TASK_MS, type TaskName, type Tasks } from '@moldau/console/node';
import { nextIteration } from '../process/next-iteration.ts';
import { announce, piecesOf } from './batch-pipe.ts';
import type { FromThread, ThreadData, ToThread } from './worker-messages.ts';

interface Task {
  readonly name: TaskName;
  readonly input: unknown;
  readonly signal: AbortSignal;
  readonly resolve: (output: never) => void;
  readonly reject: (error: unknown) => void;
}

/** The paths of the worker process's program, and of the thread that forks it. */
export type WorkerPrograms = Readonly<Record<'thread' | 'worker', string>>;

const IDLE_MS = 60_000;
/**
 * The worker enforces the task timeout itself. This margin covers its startup, registry lookups, and a worker that
 * hangs.
 */
const GRACE_MS = 15_000;

/**
 * The console's worker. It is a process rather than a thread, because V8 kills the whole process when one thread
 * allocates too much at once, which a filter can cause. It starts with the first task and exits a minute after the
 * last.
 */
export class WorkerProcess implements ConsoleWorker {
  readonly #programs: WorkerPrograms;
  readonly #registryUrl: string | undefined;
  readonly #waiting: Task[] = [];
  #thread: Worker | undefined;
  #running: Task | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(programs: WorkerPrograms, registryUrl: string | undefined) {
    this.#programs = programs;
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
    const ended = new HttpError(503, 'BROKER_NOT_AVAILABLE', 'the node is shutting down', '', 'use another node');
    for (const task of [this.#running, ...this.#waiting.splice(0)]) task?.reject(ended);
    this.#running = undefined;
    this.#end();
  }

  #next(): void {
    let task = this.#waiting.shift();
    for (; task?.signal.aborted; task = this.#waiting.shift()) task.reject(task.signal.reason);
    this.#running = task;
    if (task === undefined) return this.#after(IDLE_MS, () => this.#end());
    this.#startTimeout(task);
    void this.#send(task).catch((error: Error) => {
      if (task === this.#running) this.#onWorkerLost(`it cannot be started: ${error.message}`);
    });
  }

  /** Sends a task to the worker. Each step runs in its own event-loop iteration. */
  async #send(task: Task): Promise<void> {
    const isStillRunning = () => nextIteration().then(() => task === this.#running);
    if (this.#thread === undefined) {
      if (!(await isStillRunning())) return;
      this.#thread = this.#start();
    }
    const thread = this.#thread;
    if (!(await isStillRunning())) return;
    const sifting = task.name === 'sift' ? (task.input as Tasks['sift']['input']) : undefined;
    for (const piece of sifting === undefined ? [] : piecesOf(sifting)) {
      thread.postMessage(piece satisfies ToThread, [piece.buffer]);
      if (!(await isStillRunning())) return;
    }
    thread.postMessage({ name: task.name, input: sifting ? announce(sifting) : task.input } satisfies ToThread);
  }

  /** The worker inherits neither the node's environment, which may hold secrets, nor its output. */
  #start(): Worker {
    const { NODE_EXTRA_CA_CERTS, SystemRoot } = process.env;
    const thread = new Worker(this.#programs.thread, {
      workerData: { program: this.#programs.worker, registryUrl: this.#registryUrl } satisfies ThreadData,
      env: { ...(NODE_EXTRA_CA_CERTS && { NODE_EXTRA_CA_CERTS }), ...(SystemRoot && { SystemRoot }) },
      execArgv: [],
      stdout: true,
      stderr: true,
    });
    thread.on('message', (message: FromThread) => thread === this.#thread && this.#onMessage(message));
    thread.on(
      'error',
      (error: Error) => thread === this.#thread && this.#onWorkerLost(`it cannot be started: ${error.message}`),
    );
    return thread;
  }

  #startTimeout({ name }: Task): void {
    this.#after(TASK_MS[name] + GRACE_MS, () => this.#onWorkerLost('it did not respond'));
  }

  #onMessage(message: FromThread): void {
    if (message.kind === 'ended') return this.#onWorkerLost(message.why);
    const task = this.#running;
    if (task === undefined) return;
    if (message.kind === 'alive') return this.#startTimeout(task);
    if (message.kind === 'done') task.resolve(message.output as never);
    else if (message.kind === 'failed')
      task.reject(new Error(`a task failed in the console's worker process: ${message.stack}`));
    else {
      const { code, what, why, do: remedy } = message.failure;
      task.reject(new HttpError(message.status, code, what, why, remedy));
    }
    this.#next();
  }

  #onWorkerLost(why: string): void {
    this.#end();
    const remedy = 'request fewer records, or use a simpler filter or schema';
    this.#running?.reject(
      new HttpError(422, 'WORKER_ENDED', "the console's worker process exited during this request", why, remedy),
    );
    if (this.#running !== undefined) this.#next();
  }

  #end(): void {
    clearTimeout(this.#timer);
    this.#thread?.postMessage('end' satisfies ToThread);
    this.#thread = undefined;
  }

  #after(ms: number, then: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(then, ms).unref();
  }
}
