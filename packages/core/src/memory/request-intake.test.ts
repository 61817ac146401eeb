import { noMetrics, VirtualTime } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { KiB, MiB } from '../configuration/setting.ts';
import { FrameReader } from '../frame-reader.ts';
import type { Reservation } from '../ports.ts';
import { MemoryBudget, memoryShares } from './memory-budget.ts';
import { RequestIntake } from './request-intake.ts';

/** Each half of the share of Produce requests holds three of them. */
const REQUEST_BYTES = MiB - 4;

function startNode() {
  const time = new VirtualTime();
  const shares = memoryShares({ 'memory.budget.bytes': 32 * MiB, 'queued.max.request.bytes': -1 });
  const memory = new MemoryBudget({ clock: time, timers: time, metrics: noMetrics }, shares);
  const usedBytes = () => memory.pools.reduce((sum, pool) => sum + pool.usedBytes, 0);
  return { time, usedBytes, connect: (isProduce = true) => new Connection(memory, isProduce) };
}

/** A client whose bytes wait in a socket until the node reads them. */
class Connection {
  readonly intake: RequestIntake;
  readonly reader: FrameReader;
  readonly requests: { size: number; reservation: Reservation | undefined }[] = [];
  evicted: string | undefined;
  windowBytes: number | undefined;
  #socket = Buffer.alloc(0);

  constructor(memory: MemoryBudget, isProduce: boolean) {
    const evict = (reason: string) => {
      this.evicted = reason;
      this.reader.close();
    };
    const limitReceiveWindow = (bytes: number | undefined) => {
      this.windowBytes = bytes;
    };
    this.intake = new RequestIntake(memory, { pause() {}, resume: () => this.#read(), limitReceiveWindow, evict });
    this.reader = new FrameReader(100 * MiB, undefined, { intake: this.intake, isProduce: () => isProduce });
  }

  /** Begins a request, and sends `sentBytes` of its body. */
  send(size = REQUEST_BYTES, sentBytes = size): this {
    const prefix = Buffer.alloc(4);
    prefix.writeInt32BE(size);
    this.#socket = Buffer.concat([this.#socket, prefix]);
    return this.more(sentBytes);
  }

  more(bytes: number): this {
    this.#socket = Buffer.concat([this.#socket, Buffer.alloc(bytes)]);
    this.#read();
    return this;
  }

  handle(): void {
    for (const { reservation } of this.requests.splice(0)) {
      reservation?.started();
      reservation?.release();
    }
  }

  #read(): void {
    while (this.#socket.length > 0 && this.intake.isReading && this.evicted === undefined) {
      const bytes = this.#socket.copy(this.reader.room);
      this.#socket = this.#socket.subarray(bytes);
      this.reader.arrived(bytes, (frame, _, reservation) => this.requests.push({ size: frame.length, reservation }));
    }
  }
}

test('a burst is read a few requests at a time, and a waiting connection keeps only its first read', () => {
  const { time, connect, usedBytes } = startNode();
  const producers = Array.from({ length: 200 }, () => connect());
  for (const producer of producers) producer.send();
  expect(Math.max(...producers.map(({ reader }) => reader.heldBytes))).toBeLessThan(20 * KiB);
  let handled = 0;
  while (handled < producers.length) {
    const ready = producers.filter(({ requests }) => requests.length > 0);
    expect(ready.map(({ requests }) => requests[0]!.size)).toEqual(
      Array(Math.min(3, 200 - handled)).fill(REQUEST_BYTES),
    );
    for (const producer of ready) producer.handle();
    handled += ready.length;
    time.advance(0);
  }
  expect(usedBytes()).toBe(0);
});

test('small requests, and large ones of other APIs, do not wait behind producers', () => {
  const { connect } = startNode();
  for (let count = 0; count < 10; count++) connect().send();
  expect(connect().send(60 * KiB).requests).toHaveLength(1);
  expect(connect(false).send(400 * KiB).requests).toHaveLength(1);
});

test('a size alone reserves nothing', () => {
  const { connect, usedBytes } = startNode();
  connect().send(REQUEST_BYTES, 100);
  expect(usedBytes()).toBe(0);
});

test('a stalled client is disconnected only when another waits', () => {
  const { time, connect } = startNode();
  const stalled = [connect(), connect(), connect()].map((client) => client.send(REQUEST_BYTES, 500 * KiB));
  time.advance(600_000);
  expect(stalled.map(({ evicted }) => evicted)).toEqual([undefined, undefined, undefined]);
  const waiting = connect().send();
  time.advance(250);
  expect(stalled[0]!.evicted).toBe('stalled in a request of 1048576 bytes while other clients waited for memory');
  expect(waiting.requests).toHaveLength(1);
});

test('a lone client may take its time with a request that is larger than its share', () => {
  const { time, connect } = startNode();
  const client = connect().send(10 * MiB, MiB);
  time.advance(600_000);
  expect(client.more(9 * MiB).requests).toHaveLength(1);
});

test('a slow client keeps its memory, and one that only trickles loses it', () => {
  const { time, connect } = startNode();
  const [slow, trickling] = [connect(), connect(), connect()].map((client) => client.send(REQUEST_BYTES, 100 * KiB));
  for (let count = 0; count < 20; count++) connect().send(REQUEST_BYTES, 100 * KiB);
  for (let second = 0; second < 20; second++) {
    slow!.more(30 * KiB);
    trickling!.more(1);
    time.advance(1000);
  }
  expect([slow!.evicted, trickling!.evicted]).toEqual([undefined, expect.any(String)]);
});

test.each([REQUEST_BYTES, 1.5 * MiB - 4, 90 * MiB])(
  '100 half requests of %d bytes do not block a known client, and a new one briefly',
  (size) => {
    const { time, connect } = startNode();
    const known = connect().send();
    known.handle();
    for (let count = 0; count < 100; count++) connect().send(size, 300 * KiB);
    expect(known.send().requests).toHaveLength(1);
    const newcomer = connect().send();
    time.advance(5250);
    expect(newcomer.requests).toHaveLength(1);
  },
);

test('requests that are larger than their share are read one at a time', () => {
  const { time, connect } = startNode();
  const [first, second] = [connect().send(10 * MiB), connect().send(10 * MiB)];
  expect([first.requests.length, second.requests.length]).toEqual([1, 0]);
  first.handle();
  time.advance(0);
  expect(second.requests).toHaveLength(1);
});

test('a slow client with a large request blocks neither a fast one, nor a large request of another API', () => {
  const { connect } = startNode();
  const known = connect().send();
  known.handle();
  for (const size of [2 * MiB, 2 * MiB, 10 * MiB]) connect().send(size, 100 * KiB);
  expect(known.send(2 * MiB).requests).toHaveLength(1);
  expect(connect(false).send(10 * MiB).requests).toHaveLength(1);
});

test('a decompressed request that exceeds the pool holds up the next decompression', () => {
  const { connect, usedBytes } = startNode();
  const continued: string[] = [];
  const [first, second] = [connect(), connect()];
  first.intake.charge(2 * MiB, () => continued.push('first'));
  second.intake.charge(2 * MiB, () => continued.push('second'));
  expect([continued, usedBytes()]).toEqual([['first'], 4 * MiB]);
  second.reader.close();
  expect([continued, usedBytes()]).toEqual([['first', 'second'], 2 * MiB]);
});

test('a connection that its owner has paused reserves nothing, and a closed one returns everything', () => {
  const { time, connect, usedBytes } = startNode();
  const throttled = connect();
  throttled.intake.pause();
  throttled.send();
  expect(usedBytes()).toBe(0);
  const clients = Array.from({ length: 5 }, () =>
    connect()
      .send()
      .send(REQUEST_BYTES, 500 * KiB),
  );
  for (const { reader } of clients) reader.close();
  time.advance(0);
  expect(usedBytes()).toBe(0);
});

test('receive windows are limited only while many requests wait for memory', () => {
  const { time, connect } = startNode();
  const producers = Array.from({ length: 300 }, () => connect().send());
  const windows = producers.map(({ windowBytes }) => windowBytes);
  expect(windows.findIndex((bytes) => bytes !== undefined)).toBe(3 + 64);
  expect(windows[3 + 95]).toBe(256 * KiB);
  expect(windows.at(-1)).toBe(128 * KiB);
  for (let round = 0; round < 100; round++) {
    for (const producer of producers) producer.handle();
    time.advance(0);
  }
  expect(producers.at(-1)!.windowBytes).toBe(128 * KiB);
  for (const producer of producers) producer.send(32 * KiB, KiB);
  expect(new Set(producers.map(({ windowBytes }) => windowBytes))).toEqual(new Set([undefined]));
});
