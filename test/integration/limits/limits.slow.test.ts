// Checks docs/reference/limits.md against real node processes. All measurements are CPU time of the node, so other
// load on the machine does not affect them.

import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Timestamp, TopicId } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { methods, openStream } from '@moldau/rpc';
import { NetworkTransport } from '@moldau/rpc/grpc';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { systemClock } from '../../../packages/server/src/io/process/clock.ts';
import { SystemTimers } from '../../../packages/server/src/io/process/timers.ts';
import type { NodeProcess } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { errorsOf, measureNode, type ProcessLimits, startWatched } from '../../kit/clusters/watched-node.ts';
import { KafkaConversation } from '../../kit/protocol/kafka-conversation.ts';
import { until } from '../../kit/until.ts';
import { freePortRange } from './free-port-range.ts';
import { requestLimits, type Target } from './request-limits.ts';
import { grpc, http, kafka, open, responseTo } from './requests.ts';

const MiB = 1024 * 1024;
const MEMORY_CAP_BYTES = 512 * 1000 * 1000;
const REJECTION_MS_MAX = 1000;
/** The longest that another client may wait for the event loop. */
const STALL_MS_MAX = 500;
const COST_RATIO_MAX = 15;
/** Garbage collection or JIT compilation can inflate any single measurement, so the best attempt counts. */
const ATTEMPTS = 5;

const SETTINGS = [
  'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users=User:ANONYMOUS',
  // These timeouts use wall-clock time, and a busy machine can stretch an event-loop iteration tenfold.
  // STALL_MS_MAX bounds the iteration in CPU time instead.
  'broker.session.timeout.ms=60000',
  'controller.quorum.fetch.timeout.ms=60000',
  'log.cleaner.enable=false', // The cleaner's CPU time would be attributed to a request.
];

interface Started extends Target {
  readonly node: NodeProcess;
  readonly others: TopicId;
}

/** Starts a node for the tests of the enclosing `describe`. */
function useNode(limits: ProcessLimits): () => Started {
  let started: Started;
  beforeAll(async () => {
    const cluster = new ProcessCluster();
    const node = await startWatched(cluster, await freePortRange(3), SETTINGS, limits);
    const { port } = node;
    const compacted = await createTopic(port, 'compacted', 1, [{ name: 'cleanup.policy', value: 'compact' }]);
    const [plain, others] = [await createTopic(port, 'plain', 1), await createTopic(port, 'others', 1)];
    started = { node, port, plain, compacted, others };
    await http(port + 2, '/api/v1/cluster'); // The first request loads the console.
    return () => cluster.close();
  });
  afterAll(() => expect(errorsOf(started.node)).toEqual([]));
  return () => started;
}

async function createTopic(
  port: number,
  name: string,
  numPartitions: number,
  configs: { name: string; value: string }[] = [],
): Promise<TopicId> {
  const topics = [{ name, numPartitions, replicationFactor: 1, assignments: [], configs }];
  return (await responseTo(port, 'createTopics', { topics })).topics[0]!.topicId as TopicId;
}

function produceRequest(topicId: TopicId, partitions = 1, bytes = 10) {
  const records = encodeBatch({ records: [{ timestamp: Date.now() as Timestamp, value: Buffer.alloc(bytes) }] });
  const partitionData = Array.from({ length: partitions }, (_, index) => ({ index, records }));
  return { acks: -1, timeoutMs: 60_000, topicData: [{ topicId, partitionData }] };
}

async function measure(node: NodeProcess, send: () => Promise<string>) {
  const before = await measureNode(node, 'reset');
  const outcome = await send();
  const { cpuMs, iteration, peakBytes } = await measureNode(node, 'peek');
  return { outcome, cpuMs: cpuMs - before.cpuMs, stallMs: iteration.ms, peakBytes };
}

/** Runs `work` while another client produces. Every Produce request must succeed. */
async function withConcurrentProducer<Result>({ port, others }: Started, work: () => Promise<Result>): Promise<Result> {
  let isOver = false;
  const write = async () => {
    do {
      expect(await kafka(port, 'produce', produceRequest(others))).toBe('NONE');
      await sleep(100);
    } while (!isOver);
  };
  const [result] = await Promise.all([work().finally(() => (isOver = true)), write()]);
  return result;
}

describe('beyond a limit, the request is rejected within a second and 512 MB while another client is served', () => {
  const started = useNode({ heapMegabytes: 256 });
  const rows = requestLimits.flatMap((limit) => limit.beyond.map((size) => [limit.name, size, limit] as const));

  test.each(rows)('%s: %i', async (_name, size, { prepare, rejected }) => {
    const send = prepare(size);
    const attempt = async (work: () => Promise<string>) => {
      const run = await measure(started().node, work);
      if (typeof rejected === 'string') expect(run.outcome).toBe(rejected);
      else expect(run.outcome).toMatch(rejected);
      expect(run.peakBytes).toBeLessThan(MEMORY_CAP_BYTES);
      return run;
    };
    let { cpuMs, stallMs } = await attempt(() => withConcurrentProducer(started(), () => send(started())));
    // On a busy machine the other client writes for longer, and its cost counts too.
    for (let left = ATTEMPTS; left > 0 && (cpuMs >= REJECTION_MS_MAX || stallMs >= STALL_MS_MAX); left--) {
      const alone = await attempt(() => send(started()));
      [cpuMs, stallMs] = [Math.min(cpuMs, alone.cpuMs), Math.min(stallMs, alone.stallMs)];
    }
    expect(cpuMs).toBeLessThan(REJECTION_MS_MAX);
    expect(stallMs).toBeLessThan(STALL_MS_MAX);
  });
});

describe('within a limit, ten times the input costs at most 15 times the CPU', () => {
  const started = useNode({ reusesMemory: true });

  test.each(requestLimits)('$name', async ({ prepare, within, accepted }) => {
    const [small, large] = [prepare(Math.ceil(within / 10)), prepare(within)];
    const cpuOf = async (send: typeof small, count: number) => {
      const { cpuMs } = await measure(started().node, async () => {
        for (let i = 0; i < count; i++) expect(await send(started())).toBe(accepted);
        return accepted;
      });
      return cpuMs / count;
    };
    await small(started()); // Warm up the JIT, which would otherwise inflate the cost of the small request.
    let ratio = Number.POSITIVE_INFINITY;
    for (let left = ATTEMPTS; left > 0 && ratio > COST_RATIO_MAX; left--) {
      // Ten small requests create as much garbage as the large one.
      const smallMs = await cpuOf(small, 10);
      ratio = (await cpuOf(large, 1)) / smallMs;
    }
    expect(ratio).toBeLessThanOrEqual(COST_RATIO_MAX);
  });

  test('a Fetch response ends at fetch.max.bytes, whatever the client allows', async () => {
    const { port } = started();
    const topicId = await createTopic(port, 'large', 60);
    await until(
      'it is written',
      async () => (await kafka(port, 'produce', produceRequest(topicId, 60, MiB - 100))) === 'NONE',
    );
    const partitions = Array.from({ length: 60 }, (_, partition) => ({
      partition,
      fetchOffset: 0,
      partitionMaxBytes: MiB,
    }));
    const request = { maxWaitMs: 1000, minBytes: 100 * MiB, maxBytes: 100 * MiB, forgottenTopicsData: [] };
    const { responses } = await responseTo(port, 'fetch', { ...request, topics: [{ topicId, partitions }] });
    const bytes = responses[0]!.partitions.reduce((sum, { records }) => sum + (records?.length ?? 0), 0);
    expect(bytes).toBeGreaterThan(0);
    expect(bytes).toBeLessThanOrEqual(55 * MiB);
  });
});

describe('with ulimit -n 512', () => {
  const started = useNode({ descriptors: 512 });
  const countOpen = (sockets: readonly Socket[]) => sockets.filter(({ destroyed }) => !destroyed).length;

  test.each([
    { port: 'client', offset: 0, sends: '', kept: 287 }, // The writer holds one more connection.
    { port: 'peer', offset: 1, sends: '', kept: 64 },
    { port: 'peer', offset: 1, sends: 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n', kept: 64 },
    { port: 'HTTP', offset: 2, sends: 'GET /livez HTTP/1.1\r\n', kept: 32 },
    { port: 'HTTP', offset: 2, sends: unfinishedBody(), kept: 32 },
  ])(
    '600 idle connections to the $port port stop neither writes nor peers nor health checks (%#)',
    async ({ offset, sends, kept }) => {
      const { node, port } = started();
      const topicId = await createTopic(port, `unused-${offset}-${sends.length}`, 20);
      const writer = await KafkaConversation.open(port);
      const peer = await connectAsPeer(port + 1);
      const idleSockets: Socket[] = [];
      onTestFinished(async () => {
        writer.close();
        peer.close();
        for (const socket of idleSockets) socket.destroy();
        await until(
          'clients are accepted again',
          async () => (await kafka(port, 'metadata', { topics: [] })) === 'NONE',
        );
      });
      for (let i = 0; i < 600; i++) {
        idleSockets.push((await open(port + offset)).resume());
        idleSockets[i]!.write(sends);
      }
      // The wait is shorter than the idle timeouts, so only the connection limit can close them.
      await until('the surplus connections are closed', () => countOpen(idleSockets) <= kept, 9000);
      const { responses } = await writer.request('produce', produceRequest(topicId, 20));
      expect(responses[0]!.partitionResponses.filter(({ errorCode }) => errorCode !== 0)).toEqual([]);
      expect(await http(port + 2, '/readyz')).toBe('200');
      expect(await grpc(port + 1, methods.Broker.Ping.path, Buffer.alloc(0))).toBe('OK');
      expect(peer.ends).toEqual([]);
      expect(node.log).not.toContain('EMFILE');
    },
  );

  test('an HTTP request whose head takes more than 10 s gets status 408', async () => {
    const socket = await open(started().port + 2);
    let response = '';
    socket.on('data', (chunk) => (response += chunk)).write('GET /livez HTTP/1.1\r\nX-Slow: ');
    const timer = setInterval(() => response || socket.write('x'), 3000);
    onTestFinished(() => clearInterval(timer));
    // The wait is shorter than Node's own limit of 60 s.
    await until('the connection is closed', () => socket.destroyed, 50_000);
    expect(response).toMatch(/^HTTP\/1.1 408/);
  });
});

function unfinishedBody(): string {
  return 'POST /api/v1/topics HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 9\r\n\r\n';
}

/** Keeps a gRPC stream and a lane open, as a follower does. `ends` records why the stream closed. */
async function connectAsPeer(port: number): Promise<{ readonly ends: unknown[]; close(): void }> {
  const transport = new NetworkTransport({ clock: systemClock, timers: new SystemTimers(systemClock) });
  const ends: unknown[] = [];
  const { Fetch } = methods.Replication;
  await new Promise((message) => {
    const stream = openStream(transport, `127.0.0.1:${port}`, Fetch, 'data', {
      message,
      closed: (end) => message(ends.push(end)),
    });
    stream.send(Fetch.request.create({ replicaId: 2, brokerEpoch: 1 }));
  });
  return { ends, close: () => transport.close() };
}
