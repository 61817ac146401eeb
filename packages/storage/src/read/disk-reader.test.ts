import type { IoError } from '@moldau/core';
import { expect, test, vi } from 'vitest';
import { FakeMachine } from '../testing/fake-machine.ts';
import { appendBatches, at, createRiver, load } from '../testing/sample-log.ts';

test('a slow disk has only as many reads in progress as the cache can take, and the others wait', async () => {
  const machine = new FakeMachine();
  const manager = await machine.open({ cacheBytesMax: 8 * 1024 * 1024, journal: false });
  const log = createRiver(manager, machine);
  appendBatches(log, machine, 300);
  await machine.run();
  await load(machine, log, 0);
  log.reader.evictAll();
  const count = vi.spyOn(log.directory.metrics, 'count');
  const before = machine.calls.read!;
  machine.held.add('read');
  const loads = Array.from(
    { length: 300 },
    (_, offset) => new Promise<IoError | null>((resolve) => log.reader.load(at(offset), 1, resolve)),
  );
  await machine.run();
  expect(count).toHaveBeenCalledWith('bound_reached_total', 1, { bound: 'disk-reads' });
  machine.release('read');
  await machine.run();
  expect(machine.calls.read! - before).toBeLessThanOrEqual(2 * 4);
  machine.held.clear();
  machine.release('read');
  expect(new Set(await machine.run(Promise.all(loads)))).toEqual(new Set([null]));
});
