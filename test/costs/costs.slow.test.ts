// Counts the work of the nodes instead of timing it; see docs/development/cost-tests.md. A limit may only be lowered.
import { type Cluster, connect } from '@moldau/client';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { Peer } from '../kit/protocol/peer.ts';
import { CountedCluster, type Resources, type Spent } from './counted-cluster.ts';
import { CountedTopic } from './counted-topic.ts';
import { EverydayTopic } from './everyday-topic.ts';
import { type Counts, Tally } from './inside/tally.ts';
import { type Limits, offLimits } from './limits.ts';
import { markedValue, marksOf } from './marked-value.ts';

const KiB = 1024;
/** Small enough to arrive in one read. */
const SMALL = KiB;
/** Large enough for a region, and small enough for any socket to take it at once. */
const MEDIUM = 48 * KiB;
const LARGE = 900 * KiB;
/** The measured rounds. One warm-up round comes first, which opens connections and files. */
const ROUNDS = 3;
/** More partitions than replication sends messages in an idle second. */
const IDLE = 27;

/** The partitions of a request with many. */
const MANY = 20;
/** One record of an everyday size. */
const RECORD = Buffer.alloc(300);
/** The rounds over which small requests are averaged. The cache allocates memory for them only now and then. */
const AVERAGED_ROUNDS = 16;

let nodes: CountedCluster;
let sdk: Cluster;
let peer: Peer;
let topics = 0;

describe.runIf(process.platform === 'linux' && ['x64', 'arm64'].includes(process.arch))('the cost', () => {
  beforeAll(async () => {
    nodes = await CountedCluster.start();
    const bootstrap = await nodes.command('bootstrap');
    await nodes.command('advance', 6000); // lets the startup work finish, of which the last seed check takes 5 s
    sdk = await connect({ bootstrap, lingerMs: 0 });
    peer = new Peer('node 1', bootstrap);
  });

  afterAll(async () => {
    peer?.close();
    await sdk?.close({ timeoutMs: 0 });
    await nodes?.stop();
  });

  describe.each(["Kafka's protocol", 'the SDK'] as const)('of produce through %s', (protocol) => {
    const produced = (bytes: number) => rounds(protocol === 'the SDK' ? sdkProduce(bytes) : kafkaProduce(bytes, [1]));

    test('in system calls', async () => {
      expectAll(await produced(SMALL), calls, {
        'socket read': [1, 'the request'],
        writevSync: [1, 'the batch; indexes stay in memory'],
        fdatasync: [1, 'what the acknowledgement promises'],
        'socket write': [1, 'the response'],
      });
      expectAll(await produced(LARGE), callsButReads, {
        writevSync: [1, 'the batch, written inline because the event loop is idle'],
        fdatasync: [1, 'what the acknowledgement promises'],
        'socket write': [1, 'the response'],
      });
    });

    test('in copies', async () => {
      expectAll(await produced(LARGE), copies(LARGE), {
        'to a file': [1, 'from the memory that the socket read it into'],
      });
      expectAll(await produced(SMALL), copies(SMALL), {
        'in memory': [2, 'out of the shared read buffer, and into a slab of the cache'],
        'to a file': [1, 'it is stored'],
      });
    });
  });

  describe.each(["Kafka's protocol", 'the SDK'] as const)('of fetch through %s', (protocol) => {
    const fetched = (bytes: number) => rounds(protocol === 'the SDK' ? sdkFetch(bytes) : kafkaFetch(bytes));

    test('in system calls', async () => {
      expectAll(await fetched(SMALL), calls, {
        'socket read': [1, 'the request'],
        'socket write': [1, 'the response, from the cache'],
      });
      expectAll(await fetched(MEDIUM), calls, {
        'socket read': [1, 'the request'],
        'page cache query': [
          2,
          'one to create the region, since data from disk must be verified; one to send it without blocking',
        ],
        'socket write':
          protocol === 'the SDK'
            ? [1, 'the bytes before the records']
            : [2, 'the bytes before the records, and those after them'],
        sendfile: [1, 'the records'],
      });
    });

    test('in copies', async () => {
      expectAll(await fetched(MEDIUM), copies(MEDIUM), {}); // sendfile passes the file's pages to the socket
      expectAll(await fetched(SMALL), copies(SMALL), {
        ...(protocol === 'the SDK' && {
          'in memory': [1, 'below 2 KiB a copy into the message costs less than one more part'],
        }),
        'to a socket': [1, 'from the cache: for so little, sendfile would cost more'],
      });
    });
  });

  describe('of replication to two followers, with the produce that causes it', () => {
    const replicated = (bytes: number) => rounds(kafkaProduce(bytes, [1, 2, 3]));

    test('in system calls', async () => {
      expectAll(await replicated(SMALL), calls, {
        'socket read': [
          7,
          'the request; for each follower the batch with the last commit, its acknowledgement, and the flush',
        ],
        writevSync: [3, 'one on each replica'],
        fdatasync: [3, 'one on each replica'],
        'socket write': [7, 'the response, and the same six'],
      });
    });

    test('in copies', async () => {
      expectAll(await replicated(LARGE), copies(LARGE), {
        'to a socket': [2, 'to each follower, from the memory that the request was read into'],
        'to a file': [3, 'on each replica'],
      });
      expectAll(await replicated(SMALL), copies(SMALL), {
        'in memory': [8, 'on each replica as for produce, and into the message to each follower'],
        'to a socket': [2, 'to each follower'],
        'to a file': [3, 'on each replica'],
      });
    });

    test('in memory, once the caches are full', async () => {
      const topic = await newTopic([1, 2, 3]);
      const value = Buffer.alloc(LARGE);
      for (let sent = 0; sent < 40 * KiB * KiB; sent += LARGE) await topic.produce(value);
      const spent = await rounds(Promise.resolve(() => nodes.spentOn(() => topic.produce(value))));
      expectAll(spent, ({ memory }) => memory, {}); // each request is read into memory that the cache has released
    });
  });

  describe('of small batches', () => {
    test('in a request for one partition', async () => {
      const { produce, fetch } = await averageRound(1);
      expectAll([produce], calls, {
        'socket read': [1, 'the request'],
        writevSync: [1, 'the batch'],
        'socket write': [1, 'the response'],
      });
      expectAll([produce], allocations, {
        buffers: [2, 'the request and the response'],
        views: [3, 'the batch in the request, its copy in the cache, and the response'],
      });
      expectAll([fetch], allocations, {
        buffers: [2, 'the request and the response'],
        views: [1, 'the response, and in most rounds the batch'],
      });
    });

    test('in a request for many partitions', async () => {
      const { produce, fetch } = await averageRound(MANY);
      expectAll([produce], calls, {
        'socket read': [1, 'the request'],
        writevSync: [MANY, 'one for each segment'],
        'socket write': [1, 'the response'],
      });
      expectAll([fetch], calls, {
        'socket read': [1, 'the request'],
        'socket write': [1, 'the response'],
      });
      expectAll([produce], allocationsForEach(MANY), {
        views: [2, 'the batch in the request, and its copy in the cache'],
      });
      expectAll([fetch], allocationsForEach(MANY), {}); // one view, unless the batch fills its chunk
    });

    test('in objects that outlive the request', async () => {
      const topic = await newEverydayTopic(MANY);
      const liveAfter = async (requests: number) => {
        for (let sent = 0; sent < requests; sent++) await topic.produce(RECORD).then(() => topic.fetch());
        return await nodes.command('liveObjects');
      };
      const [before, after] = [await liveAfter(40), await liveAfter(40)];
      // Truncated, because the cache needs a few objects for every 16 KiB.
      expectAll(
        [{ 'objects for each batch': Math.trunc(Math.max(after - before, 0) / (40 * MANY)) }],
        (counts) => counts,
        {},
      );
    });

    test('in memory, when a consumer reads them from the full cache', async () => {
      const topic = await newEverydayTopic(3 * MANY); // the frame size of LARGE, with which the pool may be full
      const value = Buffer.alloc(16 * KiB);
      const round = () => topic.produce(value).then(() => topic.fetch());
      for (let sent = 0; sent < 40 * KiB * KiB; sent += 3 * MANY * value.length) await round();
      const spent = await rounds(Promise.resolve(() => nodes.spentOn(round)));
      expectAll(spent, ({ memory }) => memory, {}); // the responses have released the frames that they sent
    });
  });

  test('of idle partitions, in messages, timers and descriptors', async () => {
    await nodes.command('advance', 20_000); // the timers of earlier tests must not end between two samples
    await nodes.propagated(sdk.admin.createTopic({ name: 'few', partitions: 3 })); // each node follows both others
    const few = await idleSecond();
    expectAll([few], ({ messages }) => messages, {
      'Controller/Heartbeat': [12, 'three brokers, twice a second, and the responses'],
      'Broker/Ping': [12, 'for each heartbeat the controller checks that it can reach the broker'],
      'Quorum/Fetch': [
        24,
        'two followers; twice a second an empty record, its commit and an expired wait; and the responses',
      ],
      'Replication/Fetch': [
        24,
        'six pairs of leader and follower, twice a second an empty response and its acknowledgement',
      ],
    });

    await nodes.propagated(sdk.admin.createTopic({ name: 'many', partitions: IDLE }));
    expectAll([await idleSecond()], perPartition(IDLE, few), {}); // a partition without records costs only memory

    const producer = sdk.producer({ acks: 'all' });
    await producer.sendMany(Array.from({ length: IDLE }, (_, partition) => ({ topic: 'many', partition, value: '' })));
    await producer.close();
    expectAll([await idleSecond()], perPartition(IDLE, few), {
      descriptors: [3, 'on each replica the segment stays open, until a node has 500 that are not in use'],
    });
  });
});

type Round = () => Promise<Spent>;

async function rounds(prepared: Promise<Round>): Promise<Spent[]> {
  const round = await prepared;
  const spent: Spent[] = [];
  for (let number = 0; number <= ROUNDS; number++) spent.push(await round());
  return spent.slice(1);
}

function expectAll<Round>(rounds: readonly Round[], count: (round: Round) => Counts, limits: Limits): void {
  const off = new Set(rounds.flatMap((round) => offLimits(count(round), limits)));
  expect.soft(off.size, [...off].join('\n')).toBe(0);
}

const calls = (spent: Spent): Counts => spent.calls;

const allocations = (spent: Spent): Counts => spent.allocations;

/** Allocations for each partition. Truncated, which leaves out those that a request needs only once. */
function allocationsForEach(partitions: number): (spent: Spent) => Counts {
  const forEach = ([name, count]: [string, number]) => [name, Math.trunc(count / partitions)];
  return (spent) => Object.fromEntries(Object.entries(spent.allocations).map(forEach));
}

/** Omits socket reads, because the kernel decides how a large request is split. */
const callsButReads = ({ calls: { 'socket read': _, ...others } }: Spent): Counts => others;

/**
 * Copies per byte of a value, rounded to hundredths because a read may split off a run of marks too short to recognize.
 */
function copies(bytes: number): (spent: Spent) => Counts {
  const forEach = (marks: number) => Math.round((100 * marks) / marksOf(bytes)) / 100;
  return (spent) => Object.fromEntries(Object.entries(spent.copies).map(([where, marks]) => [where, forEach(marks)]));
}

function newTopic(replicas: number[]): Promise<CountedTopic> {
  return nodes.propagated(CountedTopic.create(sdk, peer, `topic-${++topics}`, replicas));
}

async function newEverydayTopic(partitions: number): Promise<EverydayTopic> {
  const topic = await nodes.propagated(EverydayTopic.create(sdk, peer, `topic-${++topics}`, partitions));
  // The clock must not advance after this, because the first write after a pause queries the page cache.
  await topic.warmUp();
  return topic;
}

/** The average cost of producing one record to each partition, and of fetching those records. */
async function averageRound(partitions: number): Promise<{ produce: Spent; fetch: Spent }> {
  const topic = await newEverydayTopic(partitions);
  const [produces, fetches]: [Spent[], Spent[]] = [[], []];
  for (let round = 0; round < AVERAGED_ROUNDS; round++) {
    produces.push(await nodes.spentOn(() => topic.produce(RECORD)));
    fetches.push(await nodes.spentOn(() => topic.fetch()));
  }
  return { produce: averageOf(produces), fetch: averageOf(fetches) };
}

/** Averages the calls and allocations. Truncated, which leaves out what happens in only some of the rounds. */
function averageOf(rounds: readonly Spent[]): Spent {
  const average = (kind: 'calls' | 'allocations') => {
    const sums = new Tally();
    for (const round of rounds) for (const [name, count] of Object.entries(round[kind])) sums.add(name, count);
    return Object.fromEntries(
      Object.entries(sums.take()).map(([name, sum]) => [name, Math.trunc(sum / rounds.length)]),
    );
  };
  return { ...rounds[0]!, calls: average('calls'), allocations: average('allocations') };
}

async function kafkaProduce(bytes: number, replicas: number[]): Promise<Round> {
  const topic = await newTopic(replicas);
  return () => nodes.spentOn(() => topic.produce(markedValue(bytes)));
}

async function sdkProduce(bytes: number): Promise<Round> {
  const { name } = await newTopic([1]);
  const producer = sdk.producer({ acks: 'all' });
  onTestFinished(() => producer.close());
  return () => nodes.spentOn(() => producer.send({ topic: name, value: markedValue(bytes) }));
}

async function kafkaFetch(bytes: number): Promise<Round> {
  const topic = await newTopic([1]);
  const value = markedValue(bytes);
  return async () => {
    const offset = await topic.produce(value);
    return await nodes.spentOn(async () => expect(value.compare((await topic.fetch(offset))[0] as Buffer)).toBe(0));
  };
}

/**
 * A consumer always has a fetch pending. So this one waits for more bytes than the value has, a small record completes
 * the response, and the cost of that record is subtracted. The counted request is the consumer's next fetch.
 */
async function sdkFetch(bytes: number): Promise<Round> {
  const topic = await newTopic([1]);
  const [value, last] = [markedValue(bytes), Buffer.alloc(200)];
  const alone = await nodes.spentOn(() => topic.produce(last));
  const waiting = { fetchMinBytes: bytes + last.length, fetchMaxWaitMs: 30_000 };
  const consumer = sdk.consumer({ topics: [topic.name], from: { offset: 2 }, ...waiting });
  onTestFinished(() => consumer.close());
  await nodes.spentOn(() => consumer.poll({ timeoutMs: 0 }), 'Fetch');
  return async () => {
    await topic.produce(value);
    const both = await nodes.spentOn(async () => {
      await topic.produce(last);
      const [first] = await consumer.poll({ timeoutMs: 30_000 });
      expect(value.compare(first!.value!)).toBe(0);
    }, 'Fetch');
    const calls = Object.entries(both.calls).map(([name, count]) => [name, count - (alone.calls[name] ?? 0)]);
    return { ...both, calls: Object.fromEntries(calls) };
  };
}

type Idle = Spent & Resources;

async function idleSecond(): Promise<Idle> {
  await nodes.command('advance', 1000); // lets earlier changes propagate
  return { ...(await nodes.spentOn(() => nodes.command('advance', 1000))), ...(await nodes.command('resources')) };
}

/** The cost that each of `partitions` additional partitions has added. */
function perPartition(partitions: number, before: Idle): (after: Idle) => Counts {
  const sum = ({ messages }: Idle) => Object.values(messages).reduce((all, count) => all + count, 0);
  const bytes = ({ messageBytes }: Idle) => messageBytes['Replication/Fetch']!;
  return (after) => ({
    messages: (sum(after) - sum(before)) / partitions,
    // Truncated, because the counter in each message occasionally grows by a byte.
    'bytes of replication': Math.trunc((bytes(after) - bytes(before)) / partitions),
    timers: (after.timers - before.timers) / partitions,
    descriptors: (after.descriptors - before.descriptors) / partitions,
  });
}
