// The console's worker process. Only this process loads filters, schemas and their libraries, and decompresses batches.
import { Socket } from 'node:net';
import { HttpError, planTask, sift, TASK_MS, type TaskName, type Tasks, toHttpError } from '@moldau/console/worker';
import { runWithin, send, serveNode, TIMED_OUT } from '../worker/in-worker.ts';
import { BYTES_FD } from '../worker/worker-messages.ts';
import { type Announced, receiveBatches } from './batch-pipe.ts';
import type { LookupResponse, TaskMessage, TaskResult } from './console-tasks.ts';
import { prepareEncoding } from './encode-task.ts';
import { readersOf } from './record-readers.ts';
import { onLookupResponse, topicSchemas } from './registry-lookups.ts';
import { SchemaRegistry } from './schema-registry.ts';
import { describeSubject, listSubjects } from './subject-tasks.ts';

/**
 * The timeout of a scan that runs no filter or schema of the user. It may have to decompress one very large batch on a
 * busy machine. It is shorter than the time after which the node gives up on this process.
 */
const PLAIN_SCAN_MS = 12_000;

const batches = new Socket({ fd: BYTES_FD, writable: false });
const schemas = new SchemaRegistry();

serveNode((message: TaskMessage | LookupResponse) =>
  'name' in message ? runTask(message) : onLookupResponse(message),
);

async function runTask(task: TaskMessage): Promise<void> {
  const done = (output: TaskResult) => send({ kind: 'done', output });
  try {
    done({ output: await outputOf(task) });
  } catch (error) {
    const httpError = toHttpError(error);
    if (httpError === undefined) send({ kind: 'failed', stack: (error as Error).stack ?? String(error) });
    else done({ status: httpError.status, failure: httpError.failure });
  }
}

async function outputOf({ name, input, registry }: TaskMessage): Promise<unknown> {
  if (name === 'plan') return withTimeout(name, () => planTask(input as Tasks['plan']['input']));
  if (name === 'schemas') return await topicSchemas(registry!, input as Tasks['schemas']['input']);
  if (name === 'subjects') return await listSubjects(registry!);
  if (name === 'subject') return await describeSubject(registry!, input as Tasks['subject']['input']);
  if (name === 'encode') return withTimeout(name, await prepareEncoding(registry!, input as Tasks['encode']['input']));
  return await siftTask(await receiveBatches(batches, input as Announced), registry && schemas.use(registry));
}

/**
 * The schema ids are known only after the records have been read, so the scan repeats until it meets no new id. A repeat
 * can meet more of them, because a value is decoded only after its key has matched.
 */
async function siftTask(
  sifting: Tasks['sift']['input'],
  registry: SchemaRegistry | undefined,
): Promise<Tasks['sift']['output']> {
  const { where, schema, keySchema } = sifting.sieve;
  const timeout = (where ?? schema ?? keySchema) === undefined ? PLAIN_SCAN_MS : TASK_MS.sift;
  for (;;) {
    const sifted = withTimeout('sift', () => sift(sifting, readersOf(sifting.sieve, registry)), timeout);
    if (!(await registry?.fetchMissing())) return sifted;
    send({ kind: 'alive' });
  }
}

function withTimeout<Result>(name: TaskName, work: () => Result, timeout = TASK_MS[name]): Result {
  const result = runWithin(timeout, work);
  if (result !== TIMED_OUT) return result;
  const why = `it was aborted after ${timeout / 1000} s`;
  if (name === 'plan')
    throw new HttpError(
      422,
      'TOO_SLOW',
      'computing the reassignment plan takes too long',
      why,
      'use moldau reassign, which has no time limit',
    );
  const remedy = 'make it simpler: a pattern with a repetition within a repetition may never end';
  throw new HttpError(422, 'TOO_SLOW', 'the filter or the schema takes too long', why, remedy);
}
