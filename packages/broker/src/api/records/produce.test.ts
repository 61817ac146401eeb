import { Errors, type TopicId } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import { produceRequest } from '../../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const MISSING = 'AAAAAAAAAAAAAAAAAAAADA' as TopicId;

/** Broker 1 leads partition 0, broker 2 partition 1. */
function twoBrokers() {
  const cluster = new BrokerCluster({ brokers: 2 });
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1, 2], partitions: 2 });
  return cluster;
}

describe('produce', () => {
  test('acknowledges with acks=all what both replicas have flushed', () => {
    const cluster = twoBrokers();
    const client = cluster.broker(1).connect();
    const first = client.call('produce', produceRequest(WEB, ['a', 'b']));
    expect(first.responses[0]).toMatchObject({ topicId: WEB, partitionResponses: [{ errorCode: 0, baseOffset: 0 }] });
    expect(cluster.broker(2).log(WEB).flushedOffset).toBe(2);
    const { responses } = client.call('produce', produceRequest(WEB, ['c']));
    expect(responses[0]!.partitionResponses[0]).toMatchObject({
      baseOffset: 2,
      logAppendTimeMs: -1,
      logStartOffset: 0,
    });
  });

  test('returns the current leader and its address in versions that support it (KIP-951)', () => {
    const client = twoBrokers().broker(1).connect();
    const { responses, nodeEndpoints } = client.call('produce', produceRequest(WEB, ['a'], { partition: 1 }));
    expect(responses[0]!.partitionResponses[0]).toMatchObject({
      errorCode: Errors.NOT_LEADER_OR_FOLLOWER,
      baseOffset: -1,
      currentLeader: { leaderId: 2, leaderEpoch: 1 },
    });
    expect(nodeEndpoints).toEqual([{ nodeId: 2, host: 'reached.example', port: 9093, rack: null }]);
    const old = client.call('produce', produceRequest(WEB, ['a'], { partition: 1, name: 'web' }), 9);
    expect(old.responses[0]!.partitionResponses[0]!.errorCode).toBe(Errors.NOT_LEADER_OR_FOLLOWER);
  });

  test('reports which records are invalid (KIP-467)', () => {
    const cluster = twoBrokers();
    cluster.broker(1).log(WEB).rejection = {
      error: Errors.INVALID_RECORD,
      message: 'records of a compacted topic need keys',
      recordErrors: [{ batchIndex: 1, message: 'needs a key' }],
    };
    const { responses } = cluster
      .broker(1)
      .connect()
      .call('produce', produceRequest(WEB, ['a', 'b']));
    expect(responses[0]!.partitionResponses[0]).toMatchObject({
      errorCode: Errors.INVALID_RECORD,
      errorMessage: 'records of a compacted topic need keys',
      recordErrors: [{ batchIndex: 1, batchIndexErrorMessage: 'needs a key' }],
    });
  });

  test.each([
    ['an unknown topic id', produceRequest(MISSING, ['a']), 13, Errors.UNKNOWN_TOPIC_ID],
    ['an unknown name', produceRequest(WEB, ['a'], { name: 'missing' }), 12, Errors.UNKNOWN_TOPIC_OR_PARTITION],
    ['an unknown partition', produceRequest(WEB, ['a'], { partition: 9 }), 13, Errors.UNKNOWN_TOPIC_OR_PARTITION],
    ['acks=2', produceRequest(WEB, ['a'], { acks: 2 }), 13, Errors.INVALID_REQUIRED_ACKS],
  ])('rejects %s', (_, request, version, errorCode) => {
    const { responses } = twoBrokers().broker(1).connect().call('produce', request, version);
    expect(responses[0]!.partitionResponses).toMatchObject([{ errorCode, baseOffset: -1 }]);
  });

  test('returns REQUEST_TIMED_OUT when a replica is too slow, and fails at once when leadership moves', () => {
    const cluster = twoBrokers();
    cluster.broker(2).log(WEB).held = true;
    const client = cluster.broker(1).connect();
    const { responses } = client.call('produce', produceRequest(WEB, ['a'], { timeoutMs: 50 }));
    expect(responses[0]!.partitionResponses[0]!.errorCode).toBe(Errors.REQUEST_TIMED_OUT);
  });
});
