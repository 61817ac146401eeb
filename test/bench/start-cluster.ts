import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { newProject } from '../kit/package/new-project.ts';
import pack from '../kit/package/tarballs.ts';
import { percentile } from '../kit/statistics.ts';

interface Run {
  /** For each cluster, the time from calling `startCluster` to the first acknowledged record. */
  readonly acks: readonly number[];
  readonly stops: readonly number[];
  /** From the start of the process to its first acknowledged record. */
  readonly firstAckMs: number;
  /** When the program finished. The parent measures from here to the exit of the process. */
  readonly endedAt: number;
  readonly residentBytes: number;
  readonly handles: number;
}

/** Starts consecutive clusters, as a test suite does. */
const program = `
  import { startCluster } from 'moldau/testing';
  const [acks, stops] = [[], []];
  const before = process.memoryUsage.rss();
  let [residentBytes, firstAckMs] = [0, 0];
  for (let left = Number(process.argv[1]); left > 0; left--) {
    const start = performance.now();
    const cluster = await startCluster({ brokers: 3 });
    const client = await cluster.client();
    await client.admin.createTopic({ name: 'orders' });
    await client.producer().send({ topic: 'orders', value: 'tea' });
    acks.push(performance.now() - start);
    firstAckMs ||= performance.now();
    residentBytes ||= process.memoryUsage.rss() - before;
    const stop = performance.now();
    await cluster.stop();
    stops.push(performance.now() - stop);
  }
  const handles = process.getActiveResourcesInfo().length;
  console.log(JSON.stringify({ acks, stops, firstAckMs, residentBytes, handles, endedAt: Date.now() }));
`;

/** Times three-broker clusters from the installed package: many in one process, and one in each of many processes. */
export function measureStartCluster(clusters: number, processes: number): string {
  pack();
  const project = newProject();
  try {
    const run = (count: number) => {
      const args = ['--input-type=module', '--eval', program, String(count)];
      const result = JSON.parse(execFileSync(process.execPath, args, { cwd: project, encoding: 'utf8' })) as Run;
      return { ...result, endMs: Date.now() - result.endedAt };
    };
    const many = run(clusters);
    const single = Array.from({ length: processes }, () => run(1));
    const one = describe(`${clusters} clusters in one process`, many.acks, many.stops);
    const each = describe(
      `${processes} processes with one each`,
      single.flatMap(({ acks }) => acks),
      single.flatMap(({ stops }) => stops),
    );
    const endMs = Math.max(...single.map(({ endMs }) => endMs));
    const megabytes = (many.residentBytes / 1e6).toFixed(0);
    const sinceStart = single.map(({ firstAckMs }) => firstAckMs);
    return [
      `${one}, RSS +${megabytes} MB, ${many.handles} handles left`,
      `${each}, ended within ${endMs} ms`,
      `from the start of those processes: first ack median ${percentile(sinceStart, 0.5).toFixed(0)} ms`,
      `the first process after the install: first ack ${many.acks[0]!.toFixed(0)} ms, ${many.firstAckMs.toFixed(0)} ms from its start`,
    ].join('\n');
  } finally {
    rmSync(project, { recursive: true, force: true });
  }
}

function describe(what: string, acks: readonly number[], stops: readonly number[]): string {
  const of = (times: readonly number[]) => `${percentile(times, 0.5).toFixed(0)} ms (${Math.max(...times).toFixed(0)})`;
  return `${what}: first ack median ${of(acks)}, stop ${of(stops)}`;
}
