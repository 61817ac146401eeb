/** The file descriptor of the pipe on which a worker receives the bytes of a task. */
export const BYTES_FD = 4;

export const HEAP_MIB = 256;

export type FromWorker =
  /** Sent when the worker has started, or when it runs its task again. The task's time limit restarts. */
  | { readonly kind: 'alive' }
  /** A request to the node on behalf of the running task. */
  | { readonly kind: 'request'; readonly request: unknown }
  /** With `mustEnd`, the next task gets a new process. */
  | { readonly kind: 'done'; readonly output: unknown; readonly mustEnd?: boolean }
  | { readonly kind: 'failed'; readonly stack: string };

/** A byte array goes into the pipe, and any other object is a message for the worker. */
export type ToThread = object | Uint8Array | 'end';

/** `wasKilled` means that another process ended the worker. */
export type FromThread = FromWorker | { readonly kind: 'ended'; readonly wasKilled: boolean };
