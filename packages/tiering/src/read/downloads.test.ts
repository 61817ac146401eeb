import { Errors, type Logger, type Random } from '@moldau/core';
import { VirtualTime } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { Lifetime } from '../lifetime.ts';
import { RemoteError } from '../remote-error.ts';
import { Downloads, Miss } from './downloads.ts';

test('queued downloads whose readers have gone are dropped, and a reader that still waits keeps its place', async () => {
  const clock = new VirtualTime();
  // No download fails, so nothing is logged and no back-off is drawn.
  const ports = { clock, timers: clock, logger: {} as Logger, random: {} as Random };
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
  const ports = { clock, timers: clock, logger, random: { next: () => 0 } as Random };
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
