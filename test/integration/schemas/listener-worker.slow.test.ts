import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { schemaWorker } from '../../../packages/server/src/io/registry/schema-worker.ts';
import { WorkerProcess } from '../../../packages/server/src/io/worker/worker-process.ts';

const DONE = { differences: [] };

function startWorker(limitMs: number, program = 'scripted-worker.ts') {
  const closing = new AbortController();
  onTestFinished(() => closing.abort());
  const thread = join(import.meta.dirname, '../../../packages/server/src/io/worker/worker-thread.ts');
  const programs = { thread, worker: join(import.meta.dirname, program) };
  const worker = schemaWorker(new WorkerProcess(programs, closing.signal), limitMs);
  const run = (schema: string, signal = new AbortController().signal) =>
    worker.run({ source: { schemaType: 'AVRO', schema, dependencies: [] } }, signal);
  return { run, closing };
}

test.each([
  ['spin', 100, 'takes longer than 0.1 s'],
  ['grow', 600_000, 'needs more than 256 MiB'],
])("%s: an exceeded limit is the schema's failure, and the next task runs", async (behavior, limitMs, cause) => {
  const { run } = startWorker(limitMs);
  await expect
    .poll(() => Promise.all([run(behavior), run('good')]))
    .toEqual([{ failure: expect.stringContaining(cause) }, DONE]);
});

test.each(['starve', 'pause', 'die'])('%s: a task whose worker was hindered runs again', async (behavior) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'moldau-worker-'));
  expect(await startWorker(300).run(`${behavior} ${join(folder.path, 'tried')}`)).toEqual(DONE);
});

test("a task is rejected for a reason that is not its schema's", async () => {
  await expect(startWorker(100, 'missing.ts').run('good')).rejects.toThrow('cannot be started');
  const { run, closing } = startWorker(100);
  await expect(run('die')).rejects.toThrow('too little CPU time or memory');
  await expect(run('good', AbortSignal.abort(new Error('canceled')))).rejects.toThrow('canceled');
  const running = run('good');
  closing.abort();
  await expect(running).rejects.toThrow('shutting down');
  await expect(run('good')).rejects.toThrow('shutting down');
});
