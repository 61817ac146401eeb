import type { TaskName } from '@moldau/console/worker';

/** The first message configures the worker. All others are tasks. */
export type ToWorker =
  | { readonly registryUrl: string | undefined }
  | { readonly name: TaskName; readonly input: unknown };

export type FromWorker =
  /** Sent when the worker has started, or when it runs its task again after fetching schemas. */
  | { readonly kind: 'alive' }
  | { readonly kind: 'done'; readonly output: unknown }
  | {
      readonly kind: 'rejected';
      readonly status: number;
      readonly failure: Record<'code' | 'what' | 'why' | 'do', string>;
    }
  | { readonly kind: 'failed'; readonly stack: string };

export interface ThreadData {
  readonly program: string;
  readonly registryUrl: string | undefined;
}

/** A byte array holds batches for the next task. */
export type ToThread = ToWorker | Uint8Array | 'end';

export type FromThread = FromWorker | { readonly kind: 'ended'; readonly why: string };
