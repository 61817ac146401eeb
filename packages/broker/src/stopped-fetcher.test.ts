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

/** `failFor` makes the leader of an idle partition reject fetches, and returns what its follower reports by then. */
function failingFollower(values: string[]) {
  const cluster = new BrokerCluster({ brokers: 2 });
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1, 2] });
  const [leader, follower] = [cluster.broker(1), cluster.broker(2)];
  if (values.length > 0) leader.connect().call('produce', produceRequest(WEB, values));
  cluster.run(100);
  const failFor = (ms: number) => {
    const partition = leader.broker.replicas.partition(WEB, 0)!;
    const check = vi.spyOn(partition, 'checkLeader').mockReturnValue(Errors.NOT_LEADER_OR_FOLLOWER);
    cluster.elect(WEB, 0, 1);
    cluster.run(ms);
    const stopped = follower.stoppedParts.list();
    check.mockRestore();
    cluster.run(1000);
    return stopped;
  };
  return { follower, failFor };
}

test.each([[[]], [['a']]])(
  'a follower is no longer named once its leader accepts the fetch of an idle log %j',
  (values) => {
    const { follower, failFor } = failingFollower(values);
    expect(failFor(15_000)).toMatchObject([{ part: 'replica fetcher', subject: 'web-0' }]);
    expect([follower.log(WEB).endOffset, follower.stoppedParts.list()]).toEqual([values.length, []]);
  },
);

test('the errors of separate leader changes of an idle partition do not add up', () => {
  const { failFor } = failingFollower([]);
  for (let change = 0; change < 5; change++) expect(failFor(4000)).toEqual([]);
});
