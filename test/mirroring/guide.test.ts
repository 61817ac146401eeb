// Runs the commands of docs/operations/migrating.md in a shell, while a transactional Java application moves to Moldau and back.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { expect, onTestFinished, test } from 'vitest';
import { guideSteps } from '../kit/mirroring/guide-steps.ts';
import { committedValues, createTopics, WORKLOAD } from '../kit/mirroring/kafka-source.ts';
import { startScenario } from '../kit/mirroring/scenario.ts';
import { until } from '../kit/until.ts';

function startApplication(classPath: string, bootstrap: string) {
  const words = ['-XX:TieredStopAtLevel=1', '-cp', classPath, WORKLOAD, 'process', bootstrap, 'input', 'output'];
  const child = spawn('java', words, { stdio: 'pipe' });
  onTestFinished(() => void child.kill('SIGKILL'));
  const exited = once(child, 'close');
  const state = { processed: 0, stderr: '' };
  createInterface({ input: child.stdout }).on('line', (line) => (state.processed = Number(line) || state.processed));
  child.stderr.on('data', (text) => (state.stderr += text));
  /** Stops the application once it has processed `count` records, and returns how many it has processed. */
  return async (count: number) => {
    await until(`${count} records are processed`, () => state.processed >= count || child.exitCode !== null, 300_000);
    child.stdin.on('error', () => {}).end('stop');
    expect((await exited)[0], state.stderr).toBe(0);
    return state.processed;
  };
}

test('an application moves by the guide, and back, and processes each record once', async () => {
  const { kafka, cluster } = await startScenario();
  const { step, blocks } = guideSteps(kafka, cluster);
  const feed = ({ bootstrap }: { bootstrap: string }, from: number, to: number) =>
    kafka.java([WORKLOAD, 'number', bootstrap, 'input', String(from), String(to)]);
  await createTopics(
    kafka.bootstrap,
    ['input', 'output'].map((name) => ({ name, partitions: 3 })),
  );

  await feed(kafka, 0, 2000);
  const stopOnKafka = startApplication(kafka.classPath, kafka.bootstrap);
  expect(await step('--dry-run')).toMatch(/^input +3 +create/m);
  const [copied] = await Promise.all([step('verify'), feed(kafka, 2000, 4000)]);
  expect(copied).toContain('no differences');
  await step('acls');
  let processed = await stopOnKafka(2500);
  await feed(kafka, 4000, 5000);
  expect(await step('promote')).toBe('promoted input, output\n');

  const stopOnMoldau = startApplication(kafka.classPath, cluster.bootstrap);
  await feed(cluster, 5000, 8000);
  await step('doctor');
  processed += await stopOnMoldau(6000 - processed);
  await feed(cluster, 8000, 9000);
  await step('moldau copy');

  const stopAgain = startApplication(kafka.classPath, kafka.bootstrap);
  await feed(kafka, 9000, 10_000);
  expect(processed + (await stopAgain(10_000 - processed))).toBe(10_000);
  const output = (await committedValues(kafka.bootstrap, 'output')).map(Number).sort((one, other) => one - other);
  expect(output).toEqual(Array.from({ length: 10_000 }, (_, index) => index));
  await step('delete');
  expect(blocks).toEqual([]);
});
