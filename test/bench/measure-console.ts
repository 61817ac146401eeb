import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@moldau/client';
import { createManyTopics } from '../kit/browser/many-topics.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { mean, percentile } from '../kit/statistics.ts';
import { ConsoleProfiler } from './console-profiler.ts';
import { Load, type Stream } from './load/load.ts';
import { BATCHING } from './measure.ts';

/** The p99 of each run, in ms. */
type Pair = Readonly<Record<'without' | 'beside', number[]>>;

/** Every live view refreshes within this time. */
const SLICE_SECONDS = 2;
/** Excludes the cost of opening and closing the streams. */
const SETTLE_MS = 250;
const STREAMS = 64;
const SEARCHES = 2;
const PARTITIONS = 6;
/** Idle topics, so that the console's lists are not empty. */
const TOPICS = 200;
const VIEWS = 'cluster,brokers,figures,topics,groups';
const REQUESTS: readonly (readonly [line: string, body?: string])[] = [
  ['GET session'],
  ['GET topics'],
  ['GET cluster'],
  ['GET events?limit=1000'],
  ['GET quorum'],
  ['PUT users/alice', '{"password":"for a benchmark"}'],
  ['GET topics/load/records'],
  ['GET groups/behind'],
];

/** Measures how console users on one node slow down the producers of three flushing nodes at half of peak load. */
export async function measureConsole(seconds: number, pairs = 5): Promise<string> {
  const load = await Load.kafka();
  const lines: string[] = [];
  const rate = await withCluster({}, async (stream, http) => {
    const peak = await load.produce({ ...stream, settings: { acks: 'all', ...BATCHING } }, seconds);
    const half = Math.round(peak.records / peak.seconds / 2);
    // One producer serves all runs, because a new producer's first records would be the slowest of a short run.
    using producing = await load.keepProducing(stream, half);
    const p99 = async (streams: number, length = SLICE_SECONDS) => {
      using _ = await simulateUsers(http, streams, 0);
      await sleep(SETTLE_MS);
      await producing.lap();
      await sleep(length * 1000);
      return (await producing.lap()).p99Ms;
    };
    await p99(STREAMS, seconds); // warms up, and lets the disk write the backlog of the peak
    const measured: Pair[] = [];
    for (let pair = 0; pair < pairs; pair++) measured.push(await measurePair(p99, seconds));
    lines.push(
      `${half} records of 1 kB a second, produce p99 without → with ${STREAMS} streams:`,
      ...describe(measured),
    );
    await producing.finish();
    return half;
  });
  return [...lines, await profileSearches(load, seconds, rate)].join('\n');
}

/** Alternates short runs in ABBA order, so that drift of the machine affects both sides alike. */
async function measurePair(p99: (streams: number) => Promise<number>, seconds: number): Promise<Pair> {
  const pair: Pair = { without: [], beside: [] };
  for (let run = 0; run < 4 * Math.ceil(seconds / SLICE_SECONDS / 2); run++) {
    if (run % 4 === 0 || run % 4 === 3) pair.without.push(await p99(0));
    else pair.beside.push(await p99(STREAMS));
  }
  return pair;
}

/** The result of a side is the geometric mean of all its runs. */
function describe(pairs: readonly Pair[]): string[] {
  const side = (runs: readonly number[]) => Math.exp(mean(runs.map(Math.log)));
  const rise = (from: readonly number[], to: readonly number[]) => 100 * (side(to) / side(from) - 1);
  const percents = (rises: readonly number[]) =>
    `${rises.map((each) => each.toFixed(1)).join(', ')} %; median ${percentile(rises, 0.5).toFixed(1)} %`;
  const everyOther = (runs: readonly number[], first: number) => runs.filter((_, run) => run % 2 === first);
  return [
    `  ${pairs.map(({ without, beside }) => `${side(without).toFixed(1)} → ${side(beside).toFixed(1)}`).join(', ')} ms`,
    `  rise: ${percents(pairs.map(({ without, beside }) => rise(without, beside)))}`,
    `  noise, from half of the runs without streams to the others: ${percents(pairs.map(({ without }) => rise(everyOther(without, 0), everyOther(without, 1))))}`,
  ];
}

/** The profiler has its own overhead, so this uses a separate cluster. */
async function profileSearches(load: Load, seconds: number, rate: number): Promise<string> {
  using profiler = new ConsoleProfiler();
  const lines = await withCluster(profiler.env, async (stream, http, pid) => {
    await load.produce(stream, 1, rate);
    using users = await simulateUsers(http, STREAMS, SEARCHES);
    while (users.read() === 0) await sleep(50); // the worker has started
    return await profiler.record(pid, async () => {
      await load.produce(stream, 1, rate);
      await profiler.span(`with ${SEARCHES} searches too`, async () => {
        const before = users.read();
        await load.produce(stream, seconds, rate);
        return `${users.read() - before} records read`;
      });
    });
  });
  return lines.join('\n');
}

/**
 * Measures the longest event-loop iterations of single requests to a node with many topics. Each request is the first
 * of its kind.
 */
export async function measureConsoleRequests(topics: number): Promise<string> {
  using profiler = new ConsoleProfiler();
  const cluster = await ProcessCluster.up(['--nodes', '1'], { env: profiler.env });
  try {
    const { http, pid } = cluster.nodes[0]!;
    await using client = await connect({ bootstrap: cluster.bootstrap });
    await createManyTopics(client, topics);
    await client.admin.createTopic({ name: 'load', partitions: PARTITIONS });
    const producer = client.producer({ compressionType: 'gzip', batchSize: 1_000_000, lingerMs: 100 });
    await Promise.all(Array.from({ length: 60_000 }, (_, n) => producer.send({ topic: 'load', value: `record ${n}` })));
    const offsets = Array.from({ length: PARTITIONS }, (_, partition) => ({ topic: 'load', partition, offset: 1 }));
    await client.admin.alterGroupOffsets('behind', offsets);
    const send = async (line: string, body?: string) => {
      const [method, path] = line.split(' ') as [string, string];
      const content = body === undefined ? {} : { body, headers: { 'content-type': 'application/json' } };
      const response = await fetch(`http://${http}/api/v1/${path}`, { method, ...content });
      const text = await response.text();
      if (!response.ok) throw new Error(`${line}: ${text}`);
      return undefined;
    };
    const lines = await profiler.record(pid!, async () => {
      for (const [line, body] of REQUESTS) await profiler.span(line, () => send(line, body));
      await profiler.span(`${STREAMS} streams open at once`, async () => {
        using _ = await simulateUsers(http, STREAMS, 0);
        return await send('GET topics');
      });
    });
    return [`one node with ${topics} topics; the first request loads the console`, ...lines].join('\n');
  } finally {
    await cluster.close();
  }
}

async function withCluster<Result>(
  env: NodeJS.ProcessEnv,
  use: (stream: Stream, http: string, pid: number) => Promise<Result>,
): Promise<Result> {
  const cluster = await ProcessCluster.up(['--set', 'log.retention.check.interval.ms=1000'], { env });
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
    return await use(stream, nodes[0]!.http, nodes[0]!.pid!);
  } finally {
    await cluster.close();
  }
}

/**
 * Opens live streams as browsers do, and repeats searches that match nothing. Disposing of the result throws any
 * failure.
 */
async function simulateUsers(http: string, streams: number, searches: number) {
  const stopping = new AbortController();
  let failure: unknown;
  let read = 0;
  const open = async (path: string) => {
    const response = await fetch(`http://${http}/api/v1/${path}`, { signal: stopping.signal });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return response;
  };
  const failed = (error: unknown) => {
    if (!stopping.signal.aborted) failure ??= error;
  };
  const search = async () => {
    while (!stopping.signal.aborted) {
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
    read() {
      if (failure !== undefined) throw failure;
      return read;
    },
    [Symbol.dispose]() {
      stopping.abort();
      if (failure !== undefined) throw failure;
    },
  };
}
