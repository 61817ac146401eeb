import { Worker } from 'node:worker_threads';
import { nextIteration } from '../process/next-iteration.ts';
import { type FromThread, HEAP_MIB, type ToThread } from './worker-messages.ts';

export interface WorkerTask {
  readonly message: object;
  /** Bytes that go through the pipe before the message. */
  readonly pieces?: Iterable<Uint8Array<ArrayBuffer>> | undefined;
  /** A worker that is silent for this long is killed. Its startup does not count. */
  readonly killAfterMs: number;
  /** Cancels the task unless it has started. */
  readonly signal: AbortSignal;
  /** Returns the message that responds to a request of the worker. Never rejects. */
  readonly respond?: (request: never) => Promise<object>;
}

interface Task extends WorkerTask {
  readonly resolve: (output: never) => void;
  readonly reject: (error: unknown) => void;
}

/** The paths of the worker process's program, and of the thread that forks it. */
export type WorkerPrograms = Readonly<Record<'thread' | 'worker', string>>;

const IDLE_MS = 60_000;
const START_MS = 60_000;

const LOSSES = {
  closed: 'the node is shutting down',
  unstarted: 'the worker process cannot be started',
  silent: 'the worker process did not respond',
  killed: 'the worker process was killed',
  crashed: `the worker process may have needed more than ${HEAP_MIB} MiB of memory`,
};

/** A task has no result, because its worker is gone. */
export class WorkerLost extends Error {
  readonly kind: keyof typeof LOSSES;

  constructor(kind: WorkerLost['kind'], cause?: Error) {
    super(cause === undefined ? LOSSES[kind] : `${LOSSES[kind]}: ${cause.message}`);
    this.kind = kind;
  }
}

/**
 * Runs tasks one at a time. The worker is a process rather than a thread, because V8 kills the whole process when one
 * thread allocates too much at once, which a filter or a schema can cause. It starts with the first task and exits a
 * minute after the last.
 */
export class WorkerProcess {
  readonly #programs: WorkerPrograms;
  readonly #closing: AbortSignal;
  readonly #waiting: Task[] = [];
  #thread: Worker | undefined;
  #hasStarted = false;
  #running: Task | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(programs: WorkerPrograms, closing: AbortSignal) {
    this.#programs = programs;
    this.#closing = closing;
    closing.addEventListener('abort', () => {
      for (const task of [this.#running, ...this.#waiting.splice(0)]) task?.reject(new WorkerLost('closed'));
      this.#running = undefined;
      this.#end();
    });
  }

  run<Output>(task: WorkerTask): Promise<Output> {
    return new Promise((resolve, reject) => {
      if (this.#closing.aborted) return reject(new WorkerLost('closed'));
      this.#waiting.push({ ...task, resolve, reject });
      if (this.#running === undefined) this.#next();
    });
  }

  #next(): void {
    let task = this.#waiting.shift();
    for (; task?.signal.aborted; task = this.#waiting.shift()) task.reject(task.signal.reason);
    this.#running = task;
    if (task === undefined) return this.#after(IDLE_MS, () => this.#end());
    this.#startTimeout(task);
    void this.#send(task).catch((error: Error) => task === this.#running && this.#onWorkerLost('unstarted', error));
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
    for (const piece of task.pieces ?? []) {
      thread.postMessage(piece satisfies ToThread, [piece.buffer]);
      if (!(await isStillRunning())) return;
    }
    thread.postMessage(task.message satisfies ToThread);
  }

  /** The worker inherits neither the node's environment, which may hold secrets, nor its output. */
  #start(): Worker {
    const { NODE_EXTRA_CA_CERTS, SystemRoot } = process.env;
    const thread = new Worker(this.#programs.thread, {
      workerData: this.#programs.worker,
      env: { ...(NODE_EXTRA_CA_CERTS && { NODE_EXTRA_CA_CERTS }), ...(SystemRoot && { SystemRoot }) },
      execArgv: [],
      stdout: true,
      stderr: true,
    });
    thread.on('message', (message: FromThread) => thread === this.#thread && this.#onMessage(thread, message));
    thread.on('error', (error: Error) => thread === this.#thread && this.#onWorkerLost('unstarted', error));
    return thread;
  }

  #startTimeout({ killAfterMs }: Task): void {
    this.#after(this.#hasStarted ? killAfterMs : START_MS, () => this.#onWorkerLost('silent'));
  }

  #onMessage(thread: Worker, message: FromThread): void {
    if (message.kind === 'ended')
      return this.#onWorkerLost(message.wasKilled ? 'killed' : this.#hasStarted ? 'crashed' : 'unstarted');
    this.#hasStarted = true;
    const task = this.#running;
    if (task === undefined) return;
    if (message.kind === 'alive') return this.#startTimeout(task);
    if (message.kind === 'request')
      return void task.respond?.(message.request as never).then((response) => thread.postMessage(response));
    if (message.kind === 'failed') task.reject(new Error(`a task failed in the worker process: ${message.stack}`));
    else {
      task.resolve(message.output as never);
      if (message.mustEnd) this.#end();
    }
    this.#next();
  }

  #onWorkerLost(kind: WorkerLost['kind'], cause?: Error): void {
    this.#end();
    this.#running?.reject(new WorkerLost(kind, cause));
    if (this.#running !== undefined) this.#next();
  }

  #end(): void {
    clearTimeout(this.#timer);
    this.#thread?.postMessage('end' satisfies ToThread);
    this.#thread = undefined;
    this.#hasStarted = false;
  }

  #after(ms: number, then: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(then, ms).unref();
  }
}
