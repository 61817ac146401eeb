import { expect, test } from 'vitest';
import { PartitionWatchers } from './partition-watchers.ts';

function watched(count: number, onChange: (id: number) => void = () => {}) {
  const watchers = new PartitionWatchers<string>();
  let notified: number[] = [];
  let visits = 0;
  const finished = new Set<number>();
  const all = Array.from({ length: count }, (_, id) => ({
    get isFinished() {
      visits++;
      return finished.has(id);
    },
    partitionChanged() {
      notified.push(id);
      onChange(id);
    },
  }));
  for (const watcher of all) watchers.add(watcher);
  const notify = () => {
    notified = [];
    watchers.notify('web-0', 'high-watermark');
    return notified;
  };
  const finish = (id: number) => {
    finished.add(id);
    watchers.remove(all[id]!);
  };
  return { watchers, all, notify, finish, visits: () => visits };
}

test('watchers are notified in order until they leave or finish', () => {
  const { watchers, all, notify, finish } = watched(6);
  finish(1);
  expect(notify()).toEqual([0, 2, 3, 4, 5]);
  watchers.remove(all[3]!);
  watchers.remove(all[3]!);
  expect(notify()).toEqual([0, 2, 4, 5]);
  watchers.add(all[3]!);
  expect(notify()).toEqual([0, 2, 4, 5, 3]);
});

test('a watcher that leaves during a notification makes no other miss it', () => {
  const { watchers, all, notify } = watched(4, (id) => id < 2 && watchers.remove(all[id]!));
  expect([notify(), notify()]).toEqual([
    [0, 1, 2, 3],
    [2, 3],
  ]);
});

test('the work for a finished watcher does not grow with their number', () => {
  const { notify, finish, visits } = watched(10_000);
  for (let id = 0; id < 10_000; id++) finish(id);
  expect(notify()).toEqual([]);
  expect(visits()).toBeLessThan(4 * 10_000);
});
