import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from '@moldau/client';
import { ScratchCluster } from '../conformance/scratch-cluster.ts';
import { Load, type Stream } from './load/load.ts';
import { BATCHING } from './measure.ts';
import { percentile } from './statistics.ts';

const STREAMS = 64;
const SEARCHES = 2;
const PARTITIONS = 6;
/** Beside that of the load, so that lists are not empty. */
const TOPICS = 200;
const VIEWS = 'cluster,brokers,figures,topics,groups';
const TURN_MS_MAX = 5;

/** What visitors of one node's console cost the producers of three nodes that flush, at half of their peak. */
export async function measureConsole(seconds: number, pairs = 5): Promise<string> {
  const load = await Load.kafka();
  const lines: string[] = [];
  const rate = await withCluster({}, async (stream, http) => {
    const peak = await load.produce({ ...stream, settings: { acks: 'all', ...BATCHING } }, seconds);
    const half = Math.round(peak.records / peak.seconds / 2);
    const p99 = async (streams: number) => {
      using _ = await visit(http, streams, 0);
      return (await load.produce(stream, seconds, half)).p99Ms!;
    };
    await p99(1); // the console is loaded before anything counts
    const measured: [without: number, beside: number][] = [];
    for (let pair = 0; pair < pairs; pair++) {
      const early = await p99(pair % 2 === 0 ? 0 : STREAMS);
      const late = await p99(pair % 2 === 0 ? STREAMS : 0);
      measured.push(pair % 2 === 0 ? [early, late] : [late, early]);
    }
    const rise = percentile(
      measured.map(([without, beside]) => 100 * (beside / without - 1)),
      0.5,
    );
    lines.push(`${half} records of 1 kB a second, produce p99 without → with ${STREAMS} streams:`);
    lines.push(
      `  ${measured.map((pair) => pair.map((ms) => ms.toFixed(1)).join(' → ')).join(', ')} ms; median ${rise.toFixed(1)} %`,
    );
    return half;
  });
  return [...lines, await profileSearches(load, seconds, rate)].join('\n');
}

/** V8's profiler says whose code has held the loop. It costs time itself, so this is a cluster of its own. */
async function profileSearches(load: Load, seconds: number, rate: number): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'moldau-profile-'));
  const micros = () => Number(process.hrtime.bigint() / 1000n);
  try {
    const run = await withCluster(
      { NODE_OPTIONS: `--cpu-prof --cpu-prof-dir=${folder}` },
      async (stream, http, pid) => {
        await load.produce(stream, 1, rate);
        using visitors = await visit(http, STREAMS, SEARCHES);
        await load.produce(stream, 1, rate);
        const from = micros();
        await load.produce(stream, seconds, rate);
        return { from, to: micros(), pid, read: visitors.read() };
      },
    );
    const [file] = globSync(`CPU.*.${run.pid}.0.*.cpuprofile`, { cwd: folder });
    const held = heldByConsole(JSON.parse(readFileSync(join(folder, file!), 'utf8')), run.from, run.to);
    const share = (100 * held.reduce((sum, ms) => sum + ms, 0)) / ((run.to - run.from) / 1000);
    return (
      `with ${SEARCHES} searches too (${run.read} records read): the console has ${share.toFixed(1)} % of the loop, ` +
      `${Math.max(0, ...held).toFixed(1)} ms at most, ${held.filter((ms) => ms > TURN_MS_MAX).length} of ${held.length} times over ${TURN_MS_MAX} ms`
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The ms of each stretch of samples that have the console's bundle on their stack. Time in which the system ran others counts too. */
function heldByConsole(
  { nodes, samples = [], timeDeltas = [], startTime }: Profiler.Profile,
  from: number,
  to: number,
): number[] {
  const ofConsole = new Set<number>();
  const byId = new Map(nodes.map((node) => [node.id, node]));
  for (const { id, callFrame } of nodes) if (callFrame.url.includes('serve-console')) ofConsole.add(id);
  for (const id of ofConsole) for (const child of byId.get(id)!.children ?? []) ofConsole.add(child);
  const stretches: number[] = [];
  let at = startTime;
  for (const [index, id] of samples.entries()) {
    at += timeDeltas[index]!;
    if (at < from || at > to || !ofConsole.has(id)) continue;
    const before = ofConsole.has(samples[index - 1]!) ? (stretches.pop() ?? 0) : 0;
    stretches.push(before + (timeDeltas[index + 1] ?? 0) / 1000);
  }
  return stretches;
}

async function withCluster<Result>(
  env: NodeJS.ProcessEnv,
  use: (stream: Stream, http: string, pid: number) => Promise<Result>,
): Promise<Result> {
  const cluster = await ScratchCluster.start(['--set', 'log.retention.check.interval.ms=1000'], undefined, { env });
  try {
    const { bootstrap, nodes } = cluster;
    await using client = await connect({ bootstrap });
    const configs = { 'retention.bytes': '100000000', 'segment.bytes': '50000000', 'file.delete.delay.ms': '100' };
    await client.admin.createTopic({ name: 'load', partitions: PARTITIONS, configs });
    await client.admin.createTopics(Array.from({ length: TOPICS }, (_, n) => ({ name: `idle-${n}`, partitions: 1 })));
    const stream = {
      bootstrap,
      topic: 'load',
      partitions: PARTITIONS,
      bytes: 1000,
      settings: { acks: 'all', 'linger.ms': 5 },
    };
    return await use(stream, nodes[0]!.http, nodes[0]!.pid);
  } finally {
    await cluster.stop();
  }
}

/** Streams as browsers have them, and searches that find nothing and begin again. Disposing of it throws what went wrong. */
async function visit(http: string, streams: number, searches: number) {
  const leaving = new AbortController();
  let failure: unknown;
  let read = 0;
  const open = async (path: string) => {
    const response = await fetch(`http://${http}/api/v1/${path}`, { signal: leaving.signal });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return response;
  };
  const failed = (error: unknown) => {
    if (!leaving.signal.aborted) failure ??= error;
  };
  const search = async () => {
    while (!leaving.signal.aborted) {
      let before = 0;
      const { body } = await open('topics/load/records?from=beginning&as=text&where=value.contains("nowhere")');
      for await (const text of body!.pipeThrough(new TextDecoderStream())) {
        if (text.includes('"error"')) throw new Error(text);
        const now = Number(/.*"read":(\d+)/s.exec(text)?.[1] ?? before);
        [read, before] = [read + now - before, now];
      }
    }
  };
  const opened = await Promise.all(Array.from({ length: streams }, () => open(`live?views=${VIEWS}`)));
  for (const { body } of opened)
    body!.pipeTo(new WritableStream()).then(() => failed(new Error('a stream has ended')), failed);
  for (let count = 0; count < searches; count++) search().catch(failed);
  return {
    read: () => read,
    [Symbol.dispose]() {
      leaving.abort();
      if (failure !== undefined) throw failure;
    },
  };
}
