import { Errors, type FileRegion, type IoError, isRegion, type Offset, type TopicConfiguration } from '@moldau/core';
import { encodeBatch, nextOffset, stampBatch } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import type { LogManagerOptions } from '../directory/log-manager.ts';
import type { Log } from '../log/log.ts';
import { FakeMachine, type Survival } from '../testing/fake-machine.ts';
import { batchOf, offsetsOf } from '../testing/sample-batches.ts';
import { appendBatches, at, createRiver, inEpoch, load, RIVER, RIVER_PATH, readAll } from '../testing/sample-log.ts';
import { TransactionHistory } from '../testing/transaction-history.ts';

const FIRST = `${RIVER_PATH}/00000000000000000000.log`;
const VALUE = { bytes: 1000 };
const BATCH = batchOf(1, VALUE).length;
/** Four batches make a run, and three a region. */
const REGION_BYTES_MIN = 2 * BATCH + 1;
const RUN = 4 * BATCH;
const ALL = 2 ** 30;

interface Setup {
  readonly topic?: Partial<TopicConfiguration>;
  readonly options?: Partial<LogManagerOptions>;
  readonly reportsPages?: boolean;
  readonly seed?: number;
}

/** A log with this many committed batches, of which at most the last is cached. */
async function river(batches: number, { topic, options, reportsPages = true, seed }: Setup = {}) {
  const machine = new FakeMachine(topic, seed);
  machine.reportsPages = reportsPages;
  const manager = await machine.open({ regionBytesMin: REGION_BYTES_MIN, cacheBytesMax: 1, ...options });
  const log = createRiver(manager, machine);
  for (let i = 0; i < batches; i++) {
    appendBatches(log, machine, 1, VALUE);
    if (i % 32 === 31 || i >= batches - 2) await machine.run();
  }
  log.setHighWatermark(log.endOffset);
  return { machine, manager, log };
}

function served(log: Log, from: number, bytesMax = ALL, atLeastOne = true) {
  const read = log.reader.readParts(at(from), bytesMax, atLeastOne, false);
  if (read.kind !== 'served') throw new Error(`${from} is not served: ${JSON.stringify(read)}`);
  return read;
}

/** `region 0-4` for a region of the first four batches of its file, `buffer` for anything else. */
function shapeOf(log: Log, from: number, bytesMax = ALL): string {
  const name = ({ position, length }: FileRegion) => `region ${position / BATCH}-${(position + length) / BATCH}`;
  const names = served(log, from, bytesMax).batches.map((part) => (isRegion(part) ? name(part) : 'buffer'));
  return names.filter((each, i) => each !== names[i - 1]).join(', ');
}

function heldRegion(log: Log, from: number): FileRegion {
  const region = served(log, from).batches.find(isRegion)!;
  region.hold();
  return region;
}

/** What `sendfile` would send. */
function unread({ file, position, length }: FileRegion): Buffer {
  const bytes = Buffer.alloc(length);
  file.pages!.read(bytes, position);
  return bytes;
}

/** The bytes that the sender would copy instead of using `sendfile`. Rejects with an IoError. */
async function copied(machine: FakeMachine, region: FileRegion, skipped = 0): Promise<Buffer> {
  const pieces: Buffer[] = [];
  for (let done = skipped; done < region.length; done += pieces.at(-1)!.length) {
    const piece = new Promise<Buffer>((resolve, reject) =>
      region.copy(done, Buffer.alloc, (error, bytes) => (error ? reject(error) : resolve(bytes!))),
    );
    pieces.push(await machine.run(piece));
  }
  return Buffer.concat(pieces);
}

/** Reads as a consumer does, until the log end or an error. */
async function consume(machine: FakeMachine, log: Log, from = 0, bytesMax = 50 * BATCH) {
  const pieces: Buffer[] = [];
  let inRegions = 0;
  let error: IoError | null = null;
  for (let next = at(from), reads = 0; next < log.highWatermark && error === null;) {
    if (++reads > 1000) throw new Error(`no progress at ${next}`);
    const read = log.reader.readParts(next, bytesMax, true, false);
    if (read.kind === 'cold') error = await load(machine, log, next);
    if (read.kind === 'error') throw new Error(`error ${read.error}`);
    if (read.kind !== 'served') continue;
    for (const part of read.batches) {
      if (isRegion(part)) inRegions += part.length;
      pieces.push(!isRegion(part) ? part : part.isSound(0) ? unread(part) : await copied(machine, part));
    }
    next = read.next;
  }
  return { bytes: Buffer.concat(pieces), inRegions, error };
}

const openFiles = ({ calls }: FakeMachine) => calls.open! - (calls.close ?? 0);

describe('the parts of a response', () => {
  test('batches that this process appended are served as a region without a read', async () => {
    const { machine, log } = await river(40);
    const reads = machine.calls.read;
    expect(shapeOf(log, 0)).toBe('region 0-40');
    expect(served(log, 0)).toMatchObject({ bytes: 40 * BATCH, next: 40 });
    expect(offsetsOf([unread(heldRegion(log, 8))])).toEqual(Array.from({ length: 32 }, (_, i) => [8 + i, 9 + i]));
    expect(machine.calls.read).toBe(reads);
  });

  test('batches before the first whole run and after the last come from the cache', async () => {
    const { machine, log } = await river(40, { options: { cacheBytesMax: ALL } });
    appendBatches(log, machine, 6, VALUE);
    await machine.run();
    log.setHighWatermark(at(42));
    expect(shapeOf(log, 2)).toBe('buffer, region 4-40, buffer');
    expect(served(log, 2)).toMatchObject({ bytes: 40 * BATCH, next: 42 });
    expect(shapeOf(log, 39)).toBe('buffer');
  });

  test('a full response ends at a run boundary, so that the next needs no cache', async () => {
    const { log } = await river(40, { options: { cacheBytesMax: ALL } });
    expect(shapeOf(log, 2, 12 * BATCH)).toBe('buffer, region 4-12');
    expect(shapeOf(log, 12, 10 * BATCH)).toBe('region 12-20');
    expect(served(log, 12, 3 * BATCH, false)).toMatchObject({ bytes: 3 * BATCH, next: 15 });
  });

  test('only the first batch may exceed the size limit', async () => {
    const { machine, log } = await river(0);
    appendBatches(log, machine, 3, { bytes: 10 * RUN });
    await machine.run();
    log.setHighWatermark(log.endOffset);
    expect(served(log, 0, 1)).toMatchObject({ next: 1, batches: [{ position: 0 }] });
    expect(served(log, 0, 1, false)).toMatchObject({ next: 0, batches: [] });
  });

  test('nothing at or above the high watermark is in a region', async () => {
    const { machine, log } = await river(8);
    appendBatches(log, machine, 32, VALUE);
    await machine.run();
    for (let end = 8; end <= 40; end++) {
      log.setHighWatermark(at(end));
      expect((await consume(machine, log)).bytes.equals(machine.file(FIRST).subarray(0, end * BATCH))).toBe(true);
    }
  });

  test('an offset out of range or a failed log returns an error', async () => {
    const { log } = await river(40);
    log.raiseStartOffset(at(8));
    expect(log.reader.readParts(at(4), ALL, true, false)).toEqual({ kind: 'error', error: Errors.OFFSET_OUT_OF_RANGE });
    log.fail({ code: 'EIO', message: 'a flush failed' });
    expect(log.reader.readParts(at(8), ALL, true, false)).toEqual({ kind: 'error', error: Errors.KAFKA_STORAGE_ERROR });
  });

  test('after startup each batch is read and verified once, and then served as a region', async () => {
    const { machine, manager } = await river(600);
    await machine.run(manager.close());
    const again = await machine.open({ regionBytesMin: REGION_BYTES_MIN, cacheBytesMax: 1 });
    const log = again.get(RIVER.topicId, 0)!;
    log.setHighWatermark(log.endOffset);
    expect(log.reader.readParts(at(0), ALL, true, false).kind).toBe('cold');
    expect((await consume(machine, log)).bytes.equals(machine.file(FIRST))).toBe(true);
    const reads = machine.calls.read;
    expect((await consume(machine, log)).inRegions).toBe(600 * BATCH);
    expect(machine.calls.read).toBe(reads);
  });

  test('a reader crosses a compaction gap in which another reader has started', async () => {
    const { machine, manager, log } = await river(0);
    log.expectGaps(at(100), at(0));
    for (const base of [0, 50, 51, 52, 53]) {
      const batch = batchOf(1, VALUE);
      stampBatch(batch, 0, at(base), inEpoch(1));
      expect(log.appendAsFollower(batch).error).toBe(Errors.NONE);
    }
    await machine.run();
    await machine.run(manager.close());
    const again = (await machine.open({ regionBytesMin: REGION_BYTES_MIN })).get(RIVER.topicId, 0)!;
    again.setHighWatermark(again.endOffset);
    await load(machine, again, 20);
    expect(shapeOf(again, 20)).toBe('region 1-5');
    for (const from of [10, 0, 30])
      expect((await consume(machine, again, from)).bytes.length).toBe((from ? 4 : 5) * BATCH);
  });

  test('without sendfile, the cache is preferred and regions are copied', async () => {
    const cached = await river(40, { reportsPages: false, options: { cacheBytesMax: ALL } });
    expect(shapeOf(cached.log, 0)).toBe('buffer');
    const { machine, log } = await river(600, { reportsPages: false });
    const region = heldRegion(log, 0);
    expect(region.isSound(0)).toBe(false);
    expect((await copied(machine, region, 4321)).equals(machine.file(FIRST).subarray(4321))).toBe(true);
  });

  test('without a minimum size there are no regions', async () => {
    const { machine, log } = await river(40, { options: { regionBytesMin: undefined } });
    expect(await consume(machine, log)).toMatchObject({ inRegions: 0, error: null });
  });

  test('the page cache is not queried until a fetch qualifies for a region', async () => {
    const { machine, log } = await river(40);
    await machine.advance(5000);
    appendBatches(log, machine, 1, VALUE);
    await readAll(machine, log);
    expect(machine.pages(FIRST).queries).toBe(0);
  });

  test('verified runs stay within their memory budget, and the newest are kept', async () => {
    const topic = { 'segment.bytes': 16 * BATCH };
    const { log } = await river(160, { topic, options: { verifiedRunsBytesMax: 3 * 4 * 20 } });
    const kinds = log.segments.map(({ baseOffset }) => log.reader.readParts(baseOffset, ALL, true, false).kind);
    expect(kinds).toEqual([...Array(7).fill('cold'), ...Array(3).fill('served')]);
  });

  test.each([1, 2, 3, 4, 5])(
    'readers of committed transactions get what they get without regions (%i)',
    async (seed) => {
      const setup = { seed, topic: { 'segment.bytes': 3000 }, options: { regionBytesMin: 150, cacheBytesMax: ALL } };
      const { machine, log } = await river(0, setup);
      const history = new TransactionHistory(machine);
      let withAborted = 0;
      for (let round = 0; round < 10; round++) {
        for (let i = 0; i < 20; i++) history.write(log);
        await machine.run();
        log.setHighWatermark(log.endOffset);
        for (const from of [at(0), ...history.batches.map((batch) => nextOffset(batch))]) {
          const read = log.reader.readParts(from, 100 + machine.random(3000), true, true);
          if (read.kind !== 'served') throw new Error(read.kind);
          const plain = log.reader.readCommitted(from, read.bytes, false);
          if (plain.kind !== 'served') throw new Error(plain.kind);
          const bytes = Buffer.concat(read.batches.map((part) => (isRegion(part) ? unread(part) : part)));
          expect(bytes.equals(Buffer.concat(plain.batches))).toBe(true);
          expect([read.next, read.aborted]).toEqual([plain.next, plain.aborted]);
          if (read.batches.some(isRegion) && read.aborted?.length) withAborted++;
        }
      }
      expect(withAborted).toBeGreaterThan(10);
    },
  );
});

describe('corruption on disk reaches no consumer (S3)', () => {
  /** A log whose records have all been read once, and that no other replica has. */
  async function onlyCopy(batches: number, setup?: Setup) {
    const { machine, log } = await river(batches, setup);
    log.owner = { ...log.owner, hasOtherCopy: () => false };
    const { bytes: sound } = await consume(machine, log);
    /** Expects a consumer to get the batches before this one, and then an error. */
    const expectEndAt = async (batch: number) => {
      const { bytes, error } = await consume(machine, log);
      expect(bytes.length).toBe(batch * BATCH);
      expect(bytes.equals(sound.subarray(0, bytes.length))).toBe(true);
      expect(error?.code).toBe('EBADMSG');
    };
    return { machine, log, pages: machine.pages(FIRST), sound, expectEndAt };
  }

  test('in a page that has left the page cache', async () => {
    const { pages, expectEndAt } = await onlyCopy(100);
    pages.corrupt(70 * BATCH + 500);
    await expectEndAt(70);
    await expectEndAt(70);
  });

  test('in a page that the kernel has read ahead, far from the requested range', async () => {
    const { machine, log, pages, expectEndAt } = await onlyCopy(800);
    pages.corrupt(780 * BATCH + 500);
    await load(machine, log, 0); // as for a follower
    expect(pages.has(0, ALL)).toBe(true);
    await expectEndAt(780);
  });

  test('in the page that a later append brings back', async () => {
    const { machine, log, pages, expectEndAt } = await onlyCopy(99);
    await machine.advance(1000);
    pages.corrupt(99 * BATCH - 10);
    appendBatches(log, machine, 1, { bytes: 20 * BATCH }); // too large to keep the one before it in the cache
    await machine.run();
    log.setHighWatermark(log.endOffset);
    expect(pages.has(0, ALL)).toBe(true);
    await expectEndAt(98);
  });

  test('in a page that another program has brought back, once any read has met it', async () => {
    const { machine, log, pages, expectEndAt } = await onlyCopy(100);
    pages.corrupt(70 * BATCH + 500);
    pages.bringIn(0, ALL);
    await expect(readAll(machine, log)).rejects.toThrow('EBADMSG'); // as the scrubber does
    await expectEndAt(70);
  });

  test.each([
    ['a record', 500],
    ['a base offset', 7],
    ['the high half of a base offset', 3],
    ['a length', 11],
    ['a leader epoch', 15],
  ])('in %s of a region that waits for its client', async (_, byte) => {
    const { machine, log, pages, expectEndAt } = await onlyCopy(100);
    const region = heldRegion(log, 0);
    expect(region.isSound(0)).toBe(true);
    pages.corrupt(70 * BATCH + byte, 1);
    expect(region.isSound(0)).toBe(false);
    await expect(copied(machine, region, 70 * BATCH + 600)).rejects.toMatchObject({ code: 'EBADMSG' });
    expect(region.isSound(0)).toBe(false); // though the page is back
    await expectEndAt(70);
  });

  test('if the system cannot report which pages are cached', async () => {
    const { machine, log, pages, expectEndAt } = await onlyCopy(100, { reportsPages: false });
    pages.corrupt(70 * BATCH + 500);
    await expect(consume(machine, log)).rejects.toMatchObject({ code: 'EBADMSG' });
    await expectEndAt(70);
  });

  test('an evicted but intact page costs one read, and the rest stays a region', async () => {
    const { machine, log, pages, sound } = await onlyCopy(1000);
    const reads = machine.calls.read ?? 0;
    pages.evict(500 * BATCH);
    const { bytes, inRegions } = await consume(machine, log);
    expect(bytes.equals(sound)).toBe(true);
    expect(machine.calls.read).toBe(reads + 1);
    expect(inRegions).toBe(sound.length);
  });
});

describe('a region that is held', () => {
  const SMALL = { 'segment.bytes': 16 * BATCH, 'file.delete.delay.ms': 0 };

  async function expectToOutlast(machine: FakeMachine, region: FileRegion, change: () => unknown): Promise<void> {
    const before = unread(region);
    await change();
    await machine.advance(5000);
    expect(unread(region).equals(before)).toBe(true);
    expect((await copied(machine, region)).equals(before)).toBe(true);
    const open = openFiles(machine);
    region.release();
    await machine.run();
    expect(openFiles(machine)).toBe(open - 1);
  }

  test('outlasts its segment', async () => {
    const { machine, log } = await river(40, { topic: SMALL });
    await expectToOutlast(machine, heldRegion(log, 0), () => log.raiseStartOffset(at(32)));
    expect(machine.names(RIVER_PATH).filter((name) => name.includes('.log'))).toHaveLength(1);
  });

  test('outlasts its log', async () => {
    const { machine, manager, log } = await river(40);
    await expectToOutlast(machine, heldRegion(log, 0), () => manager.delete(log));
  });

  test('outlasts the limit of open files', async () => {
    const { machine, log } = await river(16, { topic: SMALL, options: { idleFilesMax: 1 } });
    const region = heldRegion(log, 0);
    appendBatches(log, machine, 64, VALUE);
    await machine.run();
    await expectToOutlast(machine, region, () => {});
  });

  test('outlasts compaction, and the next one is of the cleaned segment', async () => {
    const cleaner = { 'log.cleaner.enable': true, 'log.cleaner.threads': 1, 'log.cleaner.backoff.ms': 1000 };
    const cleanerSetting = ((name: keyof typeof cleaner) => cleaner[name] ?? 1 << 20) as never;
    const topic = { ...SMALL, 'cleanup.policy': ['compact'] } as const;
    const { machine, log } = await river(40, { topic, options: { cleanerSetting } });
    await expectToOutlast(machine, heldRegion(log, 0), () => {
      log.allHave = log.flushedOffset;
    });
    const names = machine.names(RIVER_PATH).filter((name) => name.endsWith('.log'));
    const cleaned = Buffer.concat(names.map((name) => machine.file(`${RIVER_PATH}/${name}`)));
    expect(cleaned.length).toBeLessThan(12 * BATCH);
    for (let pass = 0; pass < 2; pass++) expect((await consume(machine, log)).bytes.equals(cleaned)).toBe(true);
  });

  test('outlasts the truncation of its records, and what is written in their place', async () => {
    const { machine, log } = await river(40);
    const front = Buffer.from(machine.file(FIRST).subarray(0, 10 * BATCH));
    await expectToOutlast(machine, heldRegion(log, 0), () => {
      log.truncateTo(at(10));
      for (let i = 0; i < 30; i++) log.appendAsLeader(batchOf(1, VALUE), inEpoch(2), machine.clock.wall());
      log.setHighWatermark(log.endOffset);
      expect(shapeOf(log, 0)).toBe('region 0-8'); // the file is still the old one
    });
    const { bytes } = await consume(machine, log);
    expect(bytes.equals(machine.file(FIRST))).toBe(true);
    expect([bytes.length, bytes.subarray(0, front.length).equals(front)]).toEqual([40 * BATCH, true]);
  });
});

describe('a truncation', () => {
  test('above all regions truncates the file in place, together with its runs', async () => {
    const { machine, log } = await river(20);
    served(log, 0);
    appendBatches(log, machine, 20, VALUE);
    await machine.run();
    const renames = machine.calls.rename;
    log.truncateTo(at(22));
    appendBatches(log, machine, 20, { bytes: 777 });
    await machine.run();
    log.setHighWatermark(log.endOffset);
    expect(machine.calls.rename).toBe(renames);
    expect((await consume(machine, log)).bytes.equals(machine.file(FIRST))).toBe(true);
  });

  test('into a copied region happens in place, and the copy fails instead of returning other records', async () => {
    const { machine, log } = await river(40, { reportsPages: false });
    const region = heldRegion(log, 0);
    log.truncateTo(at(10));
    for (let i = 0; i < 30; i++) log.appendAsLeader(batchOf(1, VALUE), inEpoch(2), machine.clock.wall());
    await machine.run();
    await expect(copied(machine, region)).rejects.toMatchObject({ code: 'EBADMSG' });
  });

  test('into a region waits for disk space, and leaves no files behind', async () => {
    const { machine, log } = await river(40);
    served(log, 0);
    machine.freeBytes = BATCH;
    log.truncateTo(at(10));
    await machine.advance(3000);
    expect(machine.file(FIRST).length).toBe(40 * BATCH);
    machine.freeBytes = ALL;
    await machine.advance(3000);
    expect(machine.file(FIRST).length).toBe(10 * BATCH);
    expect(machine.names(RIVER_PATH).filter((name) => name.includes('.log'))).toHaveLength(1);
    expect(openFiles(machine)).toBe(1);
  });

  test.each<Survival>(['kept', 'lost', 'torn'])(
    'into a region keeps the earlier records after any crash: %s',
    async (survival) => {
      for (let calls = 0, isDone = false; !isDone; calls++) {
        const { machine, log } = await river(20);
        served(log, 0);
        machine.callsLeft = calls;
        log.truncateTo(at(10));
        await machine.run();
        isDone = machine.callsLeft > 0;
        machine.crash(() => survival);
        const found = (await machine.open()).get(RIVER.topicId, 0)!;
        expect(isDone ? [10] : [10, 20]).toContain(found.endOffset);
        expect(await readAll(machine, found, 0 as Offset)).toHaveLength(found.endOffset);
        expect(machine.names(RIVER_PATH).filter((name) => name.includes('.log'))).toHaveLength(1);
      }
    },
  );
});

test('a region never has an empty batch, so that a fetch can leave those out', async () => {
  const { machine, log } = await river(4, { options: { cacheBytesMax: ALL } });
  const empty = encodeBatch({ records: [], baseOffset: at(4), leaderEpoch: inEpoch(1), lastOffsetDelta: 0 });
  expect(log.appendAsFollower(empty).error).toBe(Errors.NONE);
  appendBatches(log, machine, 8, VALUE);
  await machine.run();
  log.setHighWatermark(log.endOffset);
  for (const from of [0, 4]) {
    const { batches } = served(log, from);
    expect(batches.some(isRegion)).toBe(true);
    expect(offsetsOf(batches.filter((part) => Buffer.isBuffer(part)))).toContainEqual([4, 5]);
  }
});
