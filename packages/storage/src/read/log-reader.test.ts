import { expect, test } from 'vitest';
import { FakeMachine } from '../testing/fake-machine.ts';
import { appendBatches, at, createRiver, load, RIVER } from '../testing/sample-log.ts';

test('a sequential reader keeps one chunk in the cache, and a reader elsewhere evicts none', async () => {
  const machine = new FakeMachine();
  const first = await machine.open();
  appendBatches(createRiver(first, machine), machine, 200, { bytes: 10_000 });
  await machine.run();
  await machine.run(first.close());
  const log = (await machine.open()).get(RIVER.topicId, 0)!;
  const read = (from: number) => log.reader.read(at(from), log.endOffset, 2 ** 30, true);
  await load(machine, log, at(0));
  const { next } = read(0) as { next: number };
  await load(machine, log, at(next));
  expect([read(0).kind, read(next).kind]).toEqual(['cold', 'served']);
  await load(machine, log, at(150));
  expect([read(next).kind, read(150).kind]).toEqual(['served', 'served']);
});
