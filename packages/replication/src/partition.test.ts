import type { LeaderEpoch, NodeId, Offset } from '@moldau/core';
import { expect, test } from 'vitest';
import { ScenarioCluster } from './testing/scenario-cluster.ts';

test("a consumer beyond a new leader's log end gets the diverging epoch, not OFFSET_OUT_OF_RANGE", () => {
  const cluster = new ScenarioCluster({ minInsyncReplicas: 1 });
  cluster.elect(1);
  cluster.broker(1).send('a');
  cluster.run(20);
  cluster.broker(3).kill();
  cluster.change({ isr: [1, 2] as NodeId[] });
  for (const value of ['b', 'c']) cluster.broker(1).send(value);
  cluster.run(20);
  expect(cluster.broker(1).consume()).toEqual(['a@1', 'b@1', 'c@1']);

  cluster.broker(3).start();
  cluster.broker(1).kill();
  cluster.run(10);
  cluster.elect(3, [3]); // an unclean election
  const { partition } = cluster.broker(3);
  const read = (fetchOffset: number, lastFetchedEpoch: number) =>
    partition.read({
      fetchOffset: fetchOffset as Offset,
      lastFetchedEpoch: lastFetchedEpoch as LeaderEpoch,
      leaderEpoch: partition.leaderEpoch,
      maxBytes: 1000,
      atLeastOne: true,
    });
  expect(read(3, 1)).toEqual({ kind: 'diverging', end: { epoch: 1, endOffset: 1 } });
  expect(read(3, -1)).toMatchObject({ kind: 'error' }); // The consumer sends no last fetched epoch.
});
