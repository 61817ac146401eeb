import { Errors, type Logger, noMetrics, type Random, StoppedParts, silentLogger } from '@moldau/core';
import { VirtualTime } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { Lifetime } from '../lifetime.ts';
import { MissingObject, RemoteError } from '../remote-error.ts';
import { Downloads, Miss } from './downloads.ts';

function portsOf(clock: VirtualTime, logger = silentLogger) {
  const ports = { clock, timers: clock, logger, metrics: noMetrics, random: { next: () => 0 } as Random };
  return { ...ports, stoppedParts: new StoppedParts(ports) };
}

test('queued downloads whose readers have gone are dropped, and a reader that still waits keeps its place', async () => {
  const clock = new VirtualTime();
  const ports = portsOf(clock);
  const downloads = new Downloads(ports, new Lifetime(ports), 100);
  const downloaded: string[] = [];
  const download = (key: string) => {
    const read = async () => {
      downloaded.push(key);
      return [key];
    };
    downloads.run([{ key, reservedBytes: 100 }], read, () => 100);
  };
  const poll = (key: string, wake: () => void) =>
    downloads.poll<string>(key, wake, () => downloads.reserve(key, 100, () => download(key)));

  const gone = Array.from({ length: 8 }, (_, index) => `gone ${index}`);
  for (const key of gone) expect(poll(key, () => {})).toBeInstanceOf(Miss);
  let received: string | undefined;
  void downloads
    .until((wake) => poll('waiting', wake))
    .then((value) => {
      received = value;
    });
  for (const ms of [0, 2000, 2000, 2000, 2000, 2000, 10, 10, 10, 10, 0]) {
    clock.advance(ms);
    await new Promise(setImmediate);
  }
  expect([downloaded, received]).toEqual([[...gone.slice(0, 5), 'waiting'], 'waiting']);
});

test('a reader gets an error after 30 s of an outage, although the next attempt is not due yet', async () => {
  const clock = new VirtualTime();
  const logged: string[] = [];
  const logger = { error: (message: string) => logged.push(message) } as unknown as Logger;
  const ports = portsOf(clock, logger);
  const downloads = new Downloads(ports, new Lifetime(ports), 100);
  const read = () => Promise.reject<string>(new RemoteError('the store is unreachable'));
  const wake = () => {};
  const poll = () => downloads.pollObject('index', wake, read, () => 1) as Miss;

  let waitedMs = 0;
  for (; poll().error === Errors.OFFSET_NOT_AVAILABLE && waitedMs < 90_000; waitedMs += 100) {
    await new Promise(setImmediate);
    clock.advance(100);
    await new Promise(setImmediate);
  }
  expect([waitedMs, poll().error]).toEqual([30_000, Errors.KAFKA_STORAGE_ERROR]);
  expect(logged).toEqual(['consumers cannot read from the object store']);
});

test('a slow store gets 64 requests for indexes at a time, however many readers wait', async () => {
  const ports = portsOf(new VirtualTime());
  const downloads = new Downloads(ports, new Lifetime(ports), 10_000);
  const store = Promise.withResolvers<string>();
  let requests = 0;
  const read = () => {
    requests++;
    return store.promise;
  };
  const readers = Array.from({ length: 300 }, (_, index) =>
    downloads.until((wake) => downloads.pollObject(`index ${index}`, wake, read, () => 1)),
  );
  await new Promise(setImmediate);
  expect(requests).toBe(64);
  store.resolve('index');
  expect(await Promise.all(readers)).toEqual(Array(300).fill('index'));
});

test.each(['is put back', 'loses its readers'])('a missing object is a stopped part until it %s', async (end) => {
  const clock = new VirtualTime();
  const ports = portsOf(clock);
  const downloads = new Downloads(ports, new Lifetime(ports), 100);
  let isMissing = true;
  const read = () => (isMissing ? Promise.reject(new MissingObject('web.index')) : Promise.resolve('index'));
  const wake = () => {};
  const pass = async (seconds: number, isPolled: boolean) => {
    for (let left = seconds; left > 0; left--) {
      if (isPolled) downloads.pollObject('index', wake, read, () => 1);
      await new Promise(setImmediate);
      clock.advance(1000);
      downloads.forgetOldFailures();
    }
  };
  await pass(40, true);
  expect(ports.stoppedParts.list()).toMatchObject([{ part: 'download', subject: 'web.index' }]);
  isMissing = false;
  await pass(100, end === 'is put back');
  expect(ports.stoppedParts.list()).toEqual([]);
});
