import { type ErrorCode, Errors, type TopicId } from '@moldau/core';
import { apis, encodeResponse } from '@moldau/kafka-protocol';
import { expect, test, vi } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import { fetchRequest, produceRequest } from '../../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const { INVALID_REQUEST, KAFKA_STORAGE_ERROR, NOT_LEADER_OR_FOLLOWER, TOPIC_DELETION_DISABLED } = Errors;

/** Sets up a log that fails and a controller that has topic deletion disabled. */
function client() {
  const cluster = new BrokerCluster();
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1] });
  const log = cluster.broker().log(WEB);
  log.rejection = { error: KAFKA_STORAGE_ERROR };
  vi.spyOn(log.reader, 'read').mockReturnValue({ kind: 'error', error: KAFKA_STORAGE_ERROR });
  log.highWatermark = 1 as typeof log.highWatermark;
  cluster.forward = ({ apiVersion }) => {
    const response = { responses: [{ name: 'web', errorCode: TOPIC_DELETION_DISABLED }], throttleTimeMs: 0 };
    return { error: 0, leaderId: 0, response: encodeResponse(apis.deleteTopics, apiVersion, response) };
  };
  return cluster.broker().connect();
}

type Send = (version: number) => ErrorCode;
const senders: Record<string, Send> = {
  produce: (version) =>
    client().call('produce', produceRequest(WEB, ['a'], { name: 'web' }), version).responses[0]!.partitionResponses[0]!
      .errorCode as ErrorCode,
  fetch: (version) =>
    client().call('fetch', fetchRequest(WEB, 0, { name: 'web' }), version).responses[0]!.partitions[0]!
      .errorCode as ErrorCode,
  deleteTopics: (version) =>
    client().call('deleteTopics', { topicNames: ['web'], timeoutMs: 500 }, version).responses[0]!
      .errorCode as ErrorCode,
};

test.each([
  ['produce', 3, NOT_LEADER_OR_FOLLOWER],
  ['produce', 4, KAFKA_STORAGE_ERROR],
  ['fetch', 5, NOT_LEADER_OR_FOLLOWER],
  ['fetch', 6, KAFKA_STORAGE_ERROR],
  ['deleteTopics', 2, INVALID_REQUEST],
  ['deleteTopics', 3, TOPIC_DELETION_DISABLED],
])('%s %i returns an error that its clients know', (api, version, error) => {
  expect(senders[api]!(version)).toBe(error);
});
