import { Errors, OWN_PRODUCER_IDS_FROM } from '@moldau/core';
import { VirtualTime } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import type { ControllerChannel } from '../../lifecycle/controller-channel.ts';
import { ProducerIds } from './producer-ids.ts';

function take(ids: ProducerIds): number | undefined {
  let taken: number | undefined;
  ids.take((_, id) => (taken = id));
  return taken;
}

test.each([
  ['a producer', take],
  ['the transaction coordinator', (ids: ProducerIds) => ids.tryTake() ?? ids.tryTake()],
])("%s gets no id from an older controller's block after ten seconds", (_, next) => {
  const clock = new VirtualTime();
  const blocks = [0, OWN_PRODUCER_IDS_FROM];
  const call = (_method: unknown, _request: unknown, _options: unknown, done: (...result: unknown[]) => void) =>
    done(undefined, { error: Errors.NONE, first: blocks.shift(), count: 1000 });
  const controller = { call } as unknown as ControllerChannel;
  const ids = new ProducerIds({ brokerId: 1, brokerEpoch: () => 1, controller, clock });
  expect([next(ids), next(ids)]).toEqual([0, 1]);
  clock.advance(10_001);
  expect(next(ids)).toBe(OWN_PRODUCER_IDS_FROM);
  clock.advance(10_001);
  expect(next(ids)).toBe(OWN_PRODUCER_IDS_FROM + 1);
});
