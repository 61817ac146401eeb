import { Errors, type TopicId } from '@moldau/core';
import { expect, test, vi } from 'vitest';
import { BrokerCluster } from './testing/broker-cluster.ts';
import { produceRequest } from './testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;

test('a follower that keeps failing to append is named, until it has caught up', () => {
  const cluster = new BrokerCluster({ brokers: 2 });
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1, 2] });
  cluster.run(100);
  const follower = cluster.broker(2);
  const append = vi.spyOn(follower.log(WEB), 'appendAsFollower').mockReturnValue({ error: Errors.CORRUPT_MESSAGE });
  cluster
    .broker(1)
    .connect()
    .call('produce', { ...produceRequest(WEB, ['a']), acks: 1 });
  cluster.run(2000);
  expect(follower.stoppedParts.list()).toEqual([]);
  cluster.run(15_000);
  expect(follower.stoppedParts.list()).toMatchObject([{ part: 'replica fetcher', subject: 'web-0' }]);
  append.mockRestore();
  cluster.run(1000);
  expect([follower.log(WEB).endOffset, follower.stoppedParts.list()]).toEqual([1, []]);
});
