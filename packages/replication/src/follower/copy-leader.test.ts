import type { Offset } from '@moldau/core';
import { expect, test, vi } from 'vitest';
import { ScenarioCluster } from '../testing/scenario-cluster.ts';

test.each([
  { goneTo: 2, resets: 0, what: 'goes on where it has all deletions that went' },
  { goneTo: 3, resets: 1, what: 'begins again where it has missed one, for what it deleted would live on' },
])('a replica that was away while the log of its leader was compacted $what', ({ goneTo, resets }) => {
  const cluster = new ScenarioCluster();
  cluster.elect(1);
  for (const value of ['a', 'b']) cluster.one.send(value);
  cluster.run(20);
  const away = cluster.broker(3);
  away.kill();
  cluster.run(2000);
  for (const value of ['c', 'd']) cluster.one.send(value);
  cluster.run(20);
  cluster.one.log.cleaned = { gapsBelow: 4 as Offset, goneTo: goneTo as Offset };
  const reset = vi.spyOn(away.log, 'resetTo');
  away.start();
  cluster.run(200);
  expect(reset).toHaveBeenCalledTimes(resets);
  expect(away.log.values).toEqual(cluster.one.log.values);
});
