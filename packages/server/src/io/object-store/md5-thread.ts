import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { inSteps } from './in-steps.ts';

/**
 * The thread reads from one shared buffer of this size. Filling it takes the event loop a small fraction of the time of
 * hashing. A message with the bytes would allocate a copy, and a transfer would take them from a request that may be repeated.
 */
const WINDOW_BYTES = 1024 * 1024;

/** It is text, so that no bundle needs another file. Each response is the digest of the object so far. */
const PROGRAM = `
const { createHash } = require('node:crypto');
const { parentPort, workerData: window } = require('node:worker_threads');
let hash;
parentPort.on('message', ({ isFirst, length }) => {
  if (isFirst) hash = createHash('md5');
  parentPort.postMessage(hash.update(window.subarray(0, length)).copy().digest('base64'));
});`;

interface Running {
  readonly worker: Worker;
  readonly window: Buffer;
  readonly ended: AbortSignal;
}

/** Hashes one object at a time beside the event loop, because Node's thread pool offers no MD5. It starts on first use. */
export class Md5Thread {
  #running: Running | undefined;
  #queue: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  /** Resolves to the digest in base64. The object must not be empty. */
  digest(pieces: readonly Buffer[], signal: AbortSignal): Promise<string> {
    const digest = this.#queue.then(() => this.#hash(pieces, signal));
    this.#queue = digest.catch(() => {});
    return digest;
  }

  close(): void {
    this.#isClosed = true;
    void this.#running?.worker.terminate();
  }

  async #hash(pieces: readonly Buffer[], signal: AbortSignal): Promise<string> {
    if (this.#isClosed) throw new Error('the store is closed');
    this.#running ??= this.#start();
    const { worker, window, ended } = this.#running;
    let digest = '';
    for await (const step of inSteps(pieces, WINDOW_BYTES)) {
      // An abort never interrupts a step, whose response the next object would take for its own.
      signal.throwIfAborted();
      // `set` and `copy` are several times slower into shared memory.
      window.fill(step, 0, step.length);
      worker.postMessage({ isFirst: digest === '', length: step.length });
      [digest] = await once(worker, 'message', { signal: ended }).catch((cause: Error) => {
        throw new Error(`the thread that computes MD5 checksums has ended (${cause.message})`);
      });
    }
    return digest;
  }

  #start(): Running {
    const window = Buffer.from(new SharedArrayBuffer(WINDOW_BYTES));
    // The thread must not load the modules that flags or NODE_OPTIONS preload into the process.
    const worker = new Worker(PROGRAM, { eval: true, workerData: window, execArgv: [], env: {} });
    const ending = new AbortController();
    const end = () => {
      if (this.#running?.worker === worker) this.#running = undefined;
      ending.abort();
    };
    worker.on('error', end).on('exit', end).unref();
    return { worker, window, ended: ending.signal };
  }
}
