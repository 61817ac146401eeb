import type { Logger, Random } from '@moldau/core';
import { VirtualTime } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { Lifetime } from '../lifetime.ts';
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

  for (const key of ['gone 1', 'gone 2', 'gone 3']) expect(poll(key, () => {})).toBeInstanceOf(Miss);
  let received: string | undefined;
  void downloads
    .until((wake) => poll('waiting', wake))
    .then((value) => {
      received = value;
    });
  for (const ms of [0, 30_000, 10, 10, 10, 0]) {
    clock.advance(ms);
    await new Promise(setImmediate);
  }
  expect([downloaded, received]).toEqual([['gone 1', 'waiting'], 'waiting']);
});
