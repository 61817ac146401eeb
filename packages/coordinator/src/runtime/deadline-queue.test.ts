import type { Instant } from '@moldau/core';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { DeadlineQueue } from './deadline-queue.ts';

test('alarms ring in the order of their time, and the earliest of one id counts', () => {
  const deadline = fc.record({ id: fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f'), at: fc.nat(20) });
  fc.assert(
    fc.property(fc.array(deadline, { maxLength: 40 }), (given) => {
      const queue = new DeadlineQueue();
      for (const { id, at } of given) queue.schedule(id, at as Instant);
      const rung: { id: string; at: number }[] = [];
      for (let at = queue.next; at !== undefined; at = queue.next) {
        expect(queue.nextDue((at - 1) as Instant)).toBeUndefined();
        const id = queue.nextDue(at)!;
        rung.push({ id, at });
        queue.cancel(id);
      }
      const earliest = Map.groupBy(given, ({ id }) => id);
      expect(rung.map(({ at }) => at)).toEqual(rung.map(({ at }) => at).sort((a, b) => a - b));
      expect(new Map(rung.map(({ id, at }) => [id, at]))).toEqual(
        new Map([...earliest].map(([id, all]) => [id, Math.min(...all.map(({ at }) => at))])),
      );
    }),
  );
});
