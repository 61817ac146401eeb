// Runs the program and the commands of docs/processing/tutorial.md on a real access log.
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { codeOf } from '../../kit/package/pages.ts';
import { ChildProgram } from '../../kit/programs/child-program.ts';
import { normalize, root, startShell, stepsOf } from './page-commands.ts';

const PAGE = join(root, 'docs/processing/tutorial.md');
const LOG = join(root, '../shared/data/apache_access.log');

/** Computes the values of each topic without the library. */
function expectedResults(): Record<string, string[]> {
  const lines = readFileSync(LOG, 'utf8').trimEnd().split('\n');
  const requests = lines.map((line) => {
    const [address, , , date, zone, , , , status] = line.split(' ');
    const time = new Date(`${date!.slice(1).replace(':', ' ')} ${zone!.slice(0, -1)}`);
    return { address, status, seconds: Number(time) / 1000, minute: time.toISOString().slice(0, 16) };
  });
  requests.sort((a, b) => a.seconds - b.seconds);
  const sessions: (typeof requests)[] = [];
  for (const own of Map.groupBy(requests, ({ address }) => address).values())
    for (const [index, request] of own.entries())
      if (index > 0 && request.seconds - own[index - 1]!.seconds <= 1800) sessions.at(-1)!.push(request);
      else sessions.push([request]);
  const missing = requests.filter(({ status }) => status === '404');
  const origin = ({ address, minute }: (typeof requests)[number]) => `from ${address} at ${minute}`;
  return {
    minutes: [...Map.groupBy(requests, ({ minute }) => minute)].map(([at, all]) => `${all.length} requests at ${at}`),
    sessions: sessions.map(
      (all) => `${all.length} requests ${origin(all[0]!)} in ${all.at(-1)!.seconds - all[0]!.seconds} s`,
    ),
    alerts: [...Map.groupBy(missing, origin)]
      .filter(([, all]) => all.length >= 8)
      .map(([from, all]) => `${all.length} missing pages ${from}`),
    unreadable: [],
    'traffic.late': [],
  };
}

/** Only the imports and the cluster's address differ from the page. */
function writeProgram(folder: string, bootstrap: string): URL {
  const sourceOf = (name: string) => JSON.stringify(pathToFileURL(join(root, 'packages', name, 'src/index.ts')));
  const program = pathToFileURL(join(folder, 'traffic.mts'));
  const code = codeOf(PAGE, 'ts')
    .join('\n')
    .replace("'moldau'", sourceOf('client'))
    .replace("'moldau/processing'", sourceOf('processing'))
    .replace('127.0.0.1:9092', bootstrap);
  expect(code).toContain(bootstrap);
  writeFileSync(program, code);
  return program;
}

test('the tutorial gives the results of a plain computation, and prints what the page shows', async (context) => {
  if (!existsSync(LOG)) {
    process.stderr.write(`SKIPPED: the stream processing tutorial is not tested, because ${LOG} is missing\n`);
    context.skip(`${LOG} is missing`);
  }
  const folder = mkdtempSync(join(tmpdir(), 'moldau-tutorial-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  copyFileSync(LOG, join(folder, 'access.log'));
  await using cluster = await startCluster({ brokers: 1 });
  const shell = (command: string) =>
    startShell(`set -e; export MOLDAU_BOOTSTRAP=${cluster.bootstrap}; ${command}`, folder).result;
  // On a slow machine the clock closes the minute of the request that the tutorial adds.
  const startedAt = Date.now();
  const values = async (topic: string) =>
    (await cluster.records(topic))
      .filter(({ timestamp }) => topic !== 'minutes' || timestamp < startedAt)
      .map(({ value }) => String(value))
      .sort();
  const [, load, addRequest] = codeOf(PAGE, 'sh');
  expect(await shell(load!)).toMatchObject({ code: 0 });

  const [program, state] = [writeProgram(folder, cluster.bootstrap), join(folder, 'state')];
  await using first = new ChildProgram(program, state);
  await expect.poll(() => values('minutes'), { interval: 1000 }).not.toEqual([]);
  expect(await first.end('SIGINT')).toBe(0);
  rmSync(state, { recursive: true });
  await using second = new ChildProgram(program, state);
  expect(await shell(addRequest!)).toMatchObject({ code: 0 });
  for (const [topic, expected] of Object.entries(expectedResults()))
    await expect.poll(() => values(topic), { interval: 1000 }).toEqual(expected.sort());
  expect(await second.end('SIGINT')).toBe(0);

  const steps = stepsOf(PAGE);
  expect(steps).toHaveLength(3);
  for (const { command, output } of steps)
    await expect.poll(() => shell(command)).toMatchObject({ code: 0, output: normalize(output) });
});
