// What the nodes spend, counted and not timed: docs/development/cost-tests.md. A limit is only ever lowered.
import { type Cluster, connect } from '@moldau/client';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { Peer } from '../differential/peer.ts';
import { CountedCluster, type Spent, type Standing } from './counted-cluster.ts';
import { CountedTopic } from './counted-topic.ts';
import type { Counts } from './inside/tally.ts';
import { type Limits, offLimits } from './limits.ts';
import { markedValue, marksOf } from './marked-value.ts';

const KiB = 1024;
/** Arrives in one piece. */
const SMALL = KiB;
/** Large enough for a region, and small enough for any socket to take it at once. */
const MEDIUM = 48 * KiB;
const LARGE = 900 * KiB;
/** Of those that count; one more comes first, which opens what stays open. */
const ROUNDS = 3;
/** More partitions than replication sends messages in an idle second. */
const IDLE = 27;

let nodes: CountedCluster;
let sdk: Cluster;
let peer: Peer;
let topics = 0;

describe.runIf(process.platform === 'linux' && ['x64', 'arm64'].includes(process.arch))('the cost', () => {
  beforeAll(async () => {
    nodes = await CountedCluster.start();
    const bootstrap = await nodes.order('bootstrap');
    await nodes.order('pass', 2000); // whatever the start has left to do
    sdk = await connect({ bootstrap, lingerMs: 0 });
    peer = new Peer('node 1', bootstrap);
  }, 60_000);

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
        'socket write': [1, 'the answer'],
      });
      expectAll(await produced(LARGE), callsButReads, {
        writevSync: [1, 'the batch, on a loop that has time'],
        fdatasync: [1, 'what the acknowledgement promises'],
        'socket write': [1, 'the answer'],
      });
    });

    test('in copies', async () => {
      expectAll(await produced(LARGE), copies(LARGE), {
        'to a file': [1, 'from the memory that the socket read it into'],
      });
      expectAll(await produced(SMALL), copies(SMALL), {
        'in memory': [2, 'out of the room that all sockets read into, and into a slab of the cache'],
        'to a file': [1, 'it is stored'],
      });
    });
  });

  describe.each(["Kafka's protocol", 'the SDK'] as const)('of fetch through %s', (protocol) => {
    const fetched = (bytes: number) => rounds(protocol === 'the SDK' ? sdkFetch(bytes) : kafkaFetch(bytes));

    test('in system calls', async () => {
      expectAll(await fetched(SMALL), calls, {
        'socket read': [1, 'the request'],
        'socket write': [1, 'the answer, from the cache'],
      });
      expectAll(await fetched(MEDIUM), calls, {
        'socket read': [1, 'the request'],
        'page cache query': [
          2,
          'to make the region, for what comes from the disk is checked; to send it without waiting',
        ],
        'socket write':
          protocol === 'the SDK'
            ? [1, 'what stands before the records']
            : [2, 'what stands before the records, and behind them'],
        sendfile: [1, 'the records'],
      });
    });

    test('in copies', async () => {
      expectAll(await fetched(MEDIUM), copies(MEDIUM), {}); // the kernel lends the pages of the file to the socket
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
        'socket read': [9, 'the request; for each follower the batch, its receipt, the flush, and the commit'],
        writevSync: [3, 'one on each replica'],
        fdatasync: [3, 'one on each replica'],
        'socket write': [9, 'the answer, and the same eight'],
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
      expectAll(spent, ({ memory }) => memory, {}); // each request is read into what the cache has let go
    });
  });

  test('of idle partitions, in messages, timers and descriptors', async () => {
    await sdk.admin.createTopic({ name: 'few', partitions: 3 }); // each node follows both others
    const few = await idleSecond();
    expectAll([few], ({ messages }) => messages, {
      'Controller/Heartbeat': [12, 'three brokers, twice a second, and the answers'],
      'Broker/Ping': [12, 'the controller proves for each heartbeat that it reaches the broker, too'],
      'Quorum/Fetch': [
        24,
        'two followers; twice a second an empty record, its commit and a wait that ends; and the answers',
      ],
      'Replication/Fetch': [24, 'six pairs of leader and follower, twice a second an empty answer and its receipt'],
    });

    await sdk.admin.createTopic({ name: 'many', partitions: IDLE });
    expectAll([await idleSecond()], forEachOf(IDLE, few), {}); // one that was never written to is memory, and nothing else

    const producer = sdk.producer({ acks: 'all' });
    await producer.sendMany(Array.from({ length: IDLE }, (_, partition) => ({ topic: 'many', partition, value: '' })));
    await producer.close();
    expectAll([await idleSecond()], forEachOf(IDLE, few), {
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

/** The kernel decides in how many pieces a large request arrives. */
const callsButReads = ({ calls: { 'socket read': _, ...others } }: Spent): Counts => others;

/** For each byte of a value. A read may cut off a few marks, which nobody knows for marks any more: hence hundredths. */
function copies(bytes: number): (spent: Spent) => Counts {
  const forEach = (marks: number) => Math.round((100 * marks) / marksOf(bytes)) / 100;
  return (spent) => Object.fromEntries(Object.entries(spent.copies).map(([where, marks]) => [where, forEach(marks)]));
}

function newTopic(replicas: number[]): Promise<CountedTopic> {
  return CountedTopic.create(sdk, peer, `topic-${++topics}`, replicas);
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
 * A consumer has always asked already. So it waits for more than the value, a small record lets the answer go, and what that
 * record costs alone is taken off. The request that is counted is its next one.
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

type Idle = Spent & Standing;

async function idleSecond(): Promise<Idle> {
  await nodes.order('pass', 1000); // until what happened last is told
  return { ...(await nodes.spentOn(() => nodes.order('pass', 1000))), ...(await nodes.order('standing')) };
}

/** What so many more partitions have added, for each of them. */
function forEachOf(partitions: number, before: Idle): (after: Idle) => Counts {
  const sum = ({ messages }: Idle) => Object.values(messages).reduce((all, count) => all + count, 0);
  const bytes = ({ messageBytes }: Idle) => messageBytes['Replication/Fetch']!;
  return (after) => ({
    messages: (sum(after) - sum(before)) / partitions,
    // Whole ones: the counter in each message grows by a byte now and then.
    'bytes of replication': Math.trunc((bytes(after) - bytes(before)) / partitions),
    timers: (after.timers - before.timers) / partitions,
    descriptors: (after.descriptors - before.descriptors) / partitions,
  });
}
