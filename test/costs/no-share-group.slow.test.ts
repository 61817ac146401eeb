import { methods } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { Ack, ShareCluster } from '../../packages/broker/src/testing/share-cluster.ts';
import { intercept } from './inside/intercept.ts';

const SHARE_CODE = /\/packages\/share\/src\//;

test('a broker has no timer and no stream for share groups before its first fetch, and a while after its last', () => {
  const cluster = new ShareCluster();
  const { broker, node } = cluster.broker(1);
  const used = { timers: 0, streams: 0 };
  let openStreams = 0;
  for (const owner of [broker.scheduler, node.timers])
    intercept(owner, 'at', (call) => {
      if (SHARE_CODE.test(new Error().stack!)) used.timers++;
      return call();
    });
  intercept(node.transport, 'open', (call, [, path]) => {
    const stream = call();
    if (path !== methods.Shares.State.path) return stream;
    used.streams++;
    openStreams++;
    intercept(stream, 'cancel', (cancel) => {
      openStreams--;
      return cancel();
    });
    return stream;
  });
  cluster.produce(1);
  cluster.run(65_000);
  expect(used).toEqual({ timers: 0, streams: 0 });

  const consumer = cluster.consumer('a');
  consumer.fetch();
  consumer.fetch({ shareSessionEpoch: -1 }, [[0, 0, Ack.ACCEPT]]);
  expect([used.timers > 0, openStreams]).toEqual([true, 1]);

  cluster.run(125_000);
  const before = { ...used };
  cluster.run(125_000);
  expect([used, openStreams]).toEqual([before, 0]);
});
