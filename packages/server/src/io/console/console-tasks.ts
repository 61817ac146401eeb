// The node's side of the console's worker.
import { type ConsoleWorker, HttpError, TASK_MS, type TaskName, type Tasks } from '@moldau/console/node';
import type { RegistryApi, RegistryRequest } from '@moldau/registry';
import { WorkerLost, type WorkerProcess } from '../worker/worker-process.ts';
import { announce, piecesOf } from './batch-pipe.ts';

/** An external registry, or the built-in one. Tasks with the same `scope` may see the same schemas. */
export type RegistrySource = { readonly url: string } | { readonly scope: string };

export interface TaskMessage {
  readonly name: TaskName;
  readonly input: unknown;
  readonly registry: RegistrySource | undefined;
}

export type TaskResult =
  | { readonly output: unknown }
  | { readonly status: number; readonly failure: Record<'code' | 'what' | 'why' | 'do', string> };

/** A GET request of the worker to the built-in registry. */
export interface Lookup {
  readonly id: number;
  readonly path: string;
}

export interface LookupResponse {
  readonly id: number;
  readonly status: number;
  readonly text: string;
}

/** The worker enforces the task timeout itself. This margin covers registry lookups, and a worker that hangs. */
const GRACE_MS = 15_000;

export function consoleWorker(
  worker: WorkerProcess,
  url: string | undefined,
  builtIn: () => Promise<RegistryApi>,
): ConsoleWorker {
  return {
    async run(name, input, signal, reader) {
      const sifting = name === 'sift' ? (input as Tasks['sift']['input']) : undefined;
      const registry = url ? { url } : reader && { scope: reader.scope };
      const result = await worker
        .run<TaskResult>({
          message: { name, input: sifting ? announce(sifting) : input, registry } satisfies TaskMessage,
          pieces: sifting && piecesOf(sifting),
          killAfterMs: TASK_MS[name] + GRACE_MS,
          signal,
          ...(reader && { respond: (lookup: Lookup) => lookUp(builtIn, lookup, reader.client) }),
        })
        .catch(explainLoss);
      if ('output' in result) return result.output as never;
      const { code, what, why, do: remedy } = result.failure;
      throw new HttpError(result.status, code, what, why, remedy);
    },
  };
}

async function lookUp(
  builtIn: () => Promise<RegistryApi>,
  { id, path }: Lookup,
  client: RegistryRequest['client'],
): Promise<LookupResponse> {
  try {
    // The worker caches the response for later searches, so the end of this search must not cancel the lookup.
    const signal = AbortSignal.timeout(GRACE_MS);
    const api = await builtIn();
    const { status, body } = await api.handle({
      method: 'GET',
      url: `/${path}`,
      client,
      body: Buffer.alloc(0),
      signal,
    });
    return { id, status, text: typeof body === 'string' ? body : [...body].join('') };
  } catch (error) {
    return { id, status: 500, text: JSON.stringify({ message: (error as Error).message }) };
  }
}

function explainLoss(error: unknown): never {
  if (!(error instanceof WorkerLost)) throw error;
  const { kind, message } = error;
  if (kind === 'closed') throw new HttpError(503, 'BROKER_NOT_AVAILABLE', message, '', 'use another node');
  const remedy = 'request fewer records, or use a simpler filter or schema';
  throw new HttpError(422, 'WORKER_ENDED', "the console's worker process exited during this request", message, remedy);
}
