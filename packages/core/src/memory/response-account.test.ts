import { noMetrics, VirtualTime } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { KiB, MiB } from '../configuration/setting.ts';
import { ClientPools } from './client-pools.ts';
import { ResponseAccount } from './response-account.ts';

function startNode() {
  const time = new VirtualTime();
  const pools = new ClientPools('responses', 32 * MiB, { clock: time, timers: time, metrics: noMetrics });
  const evicted: ResponseAccount[] = [];
  const connect = () => {
    const account: ResponseAccount = new ResponseAccount(pools, () => {
      evicted.push(account);
      account.close();
    });
    return account;
  };
  /** Connects clients that take their allowance and read nothing, until only the free bytes are left. */
  const fill = () => {
    const sizes: number[] = [];
    for (let account = connect(); account.allowanceBytes > account.freeBytes; account = connect())
      sizes.push(account.charge([Buffer.allocUnsafeSlow(account.allowanceBytes)]));
    return sizes;
  };
  return { time, pools, evicted, connect, fill };
}

test('responses shrink as unread ones fill the pool, and together they stay within it', () => {
  const { pools, fill } = startNode();
  expect(fill().map((bytes) => bytes / MiB)).toEqual([4, 2, ...Array(10).fill(1)]);
  expect(pools.slow.usedBytes).toBe(pools.slow.limitBytes);
});

test('a client that has read quickly does not wait for slow ones, until it is slow itself', () => {
  const { time, connect, fill } = startNode();
  const client = connect();
  client.charge([Buffer.allocUnsafeSlow(MiB)]);
  client.sent();
  fill();
  expect(client.allowanceBytes).toBe(4 * MiB);
  client.charge([Buffer.allocUnsafeSlow(MiB)]);
  time.advance(1000);
  client.sent();
  expect(client.allowanceBytes).toBe(64 * KiB);
});

test('slices are charged with their whole buffer, once, and a small response is free', () => {
  const account = startNode().connect();
  const frame = Buffer.allocUnsafeSlow(2 * MiB);
  expect(account.charge([frame.subarray(0, 64 * KiB)])).toBe(0);
  expect(account.charge([frame.subarray(0, 64 * KiB), frame.subarray(MiB, MiB + 1)])).toBe(2 * MiB);
});

test('a client that does not read is disconnected only when another waits, and a larger response has more time', () => {
  const { time, evicted, connect, fill } = startNode();
  fill();
  time.advance(27_000);
  expect(evicted).toEqual([]);
  let isGranted = false;
  connect().reserve(MiB, () => (isGranted = true));
  time.advance(250);
  expect([isGranted, evicted.length]).toEqual([true, 10]);
});

test('a response that waits behind an earlier one stays charged', () => {
  const { pools, connect } = startNode();
  const account = connect();
  account.charge([Buffer.allocUnsafeSlow(MiB)]);
  account.sent(account.charge([Buffer.allocUnsafeSlow(2 * MiB)]));
  expect(pools.slow.usedBytes).toBe(2 * MiB);
  account.close();
  expect(pools.slow.usedBytes).toBe(0);
});

test("the client's time begins when its response is written", () => {
  const { time, evicted, connect, fill } = startNode();
  const account = connect();
  account.sent(account.charge([Buffer.allocUnsafeSlow(MiB)]));
  fill();
  connect().reserve(16 * MiB, () => {});
  time.advance(60_000);
  account.written();
  time.advance(25_000);
  expect(evicted).not.toContain(account);
  time.advance(2000);
  expect(evicted).toContain(account);
});

test.each([
  [14, 0],
  [300, 6250],
])('when %d fast clients stop reading, another waits %d ms', (count, waitMs) => {
  const { time, connect } = startNode();
  const [healthy, ...stalled] = Array.from({ length: count + 1 }, connect);
  for (const account of [healthy!, ...stalled]) {
    account.charge([Buffer.allocUnsafeSlow(MiB)]);
    account.sent();
  }
  for (const account of stalled) account.charge([Buffer.allocUnsafeSlow(account.allowanceBytes)]);
  let isGranted = false;
  healthy!.reserve(MiB, () => (isGranted = true));
  time.advance(waitMs);
  expect(isGranted).toBe(true);
});

test('a fetch that gives up waiting keeps the place of its connection for the next one', () => {
  const { time, pools, connect } = startNode();
  pools.slow.charge(16 * MiB);
  const [large, other] = [connect(), connect()];
  const granted: string[] = [];
  large.reserve(8 * MiB, () => granted.push('first')).release();
  other.reserve(MiB, () => granted.push('other'));
  pools.slow.release(8 * MiB);
  time.advance(100);
  const second = large.reserve(8 * MiB, () => granted.push('second'));
  time.advance(0);
  expect(granted).toEqual(['second']);
  second.release();
  large.reserve(16 * MiB, () => granted.push('abandoned')).release();
  time.advance(2000);
  expect([granted, pools.slow.usedBytes, pools.slow.hasWaiters]).toEqual([['second', 'other'], 9 * MiB, false]);
});

test('the pieces of a response always have the time of a slow client', () => {
  const { time, pools } = startNode();
  const account = new ResponseAccount(pools, () => {}, { countsPieces: true });
  account.charge([Buffer.allocUnsafeSlow(MiB)]);
  account.sent();
  account.charge([Buffer.allocUnsafeSlow(MiB)]);
  expect([account.pool, account.deadline - time.now()]).toEqual([pools.fast, 26_000]);
});
