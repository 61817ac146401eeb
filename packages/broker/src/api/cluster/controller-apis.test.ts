import { type ErrorCode, Errors, ZERO_UUID } from '@moldau/core';
import { apis, decodeRequest, encodeResponse } from '@moldau/kafka-protocol';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';

const deletion = { topics: [{ name: 'web', topicId: ZERO_UUID }], timeoutMs: 500 };

describe('requests that change the cluster', () => {
  test('are forwarded to the controller with their principal, and its response is returned', () => {
    const cluster = new BrokerCluster();
    const forwarded: unknown[] = [];
    cluster.forward = ({ apiKey, apiVersion, request, principal, clientHost }) => {
      forwarded.push({ apiKey, principal, clientHost, ...decodeRequest(apis.deleteTopics, apiVersion, request) });
      const responses = [{ name: 'web', errorCode: Errors.TOPIC_DELETION_DISABLED, errorMessage: 'not here' }];
      return {
        error: 0,
        leaderId: 0,
        response: encodeResponse(apis.deleteTopics, apiVersion, { responses, throttleTimeMs: 0 }),
      };
    };
    const client = cluster.broker().connect();
    expect(client.call('deleteTopics', deletion).responses).toMatchObject([
      { name: 'web', errorCode: Errors.TOPIC_DELETION_DISABLED, errorMessage: 'not here' },
    ]);
    expect(forwarded).toMatchObject([
      { apiKey: 20, principal: 'User:ANONYMOUS', clientHost: 'client.example:40000', topics: [{ name: 'web' }] },
    ]);
  });

  test('keep the topic names of old versions, and get a result for each', () => {
    const cluster = new BrokerCluster();
    const reject = cluster.forward;
    const seen: string[] = [];
    cluster.forward = (request) => {
      seen.push(...decodeRequest(apis.deleteTopics, request.apiVersion, request.request).topicNames);
      return reject(request);
    };
    const { responses } = cluster
      .broker()
      .connect()
      .call('deleteTopics', { topicNames: ['a', 'b'], timeoutMs: 9 }, 1);
    expect(seen).toEqual(['a', 'b']);
    expect(responses.map(({ name, errorCode }) => [name, errorCode])).toEqual([
      ['a', Errors.INVALID_REQUEST],
      ['b', Errors.INVALID_REQUEST],
    ]);
  });

  test('reach a controller of the previous release, and are not sent to it twice', () => {
    const cluster = new BrokerCluster({ knowsForwardOnce: false });
    let request = 0;
    cluster.forward = () => {
      request++;
      return { error: Errors.REQUEST_TIMED_OUT, leaderId: 0, response: Buffer.alloc(0) };
    };
    const { responses } = cluster.broker().connect().call('deleteTopics', deletion);
    expect([request, responses[0]!.errorCode]).toEqual([1, Errors.REQUEST_TIMED_OUT]);
  });

  test('time out with an explanation when there is no controller', () => {
    const cluster = new BrokerCluster();
    cluster.hasController = false;
    const [topic] = cluster.broker().connect().call('deleteTopics', deletion).responses;
    expect(topic).toMatchObject({
      errorCode: Errors.NOT_CONTROLLER,
      errorMessage: 'this node is not the active controller',
    });
  });

  test('fail without harming the broker if the response of the controller cannot be decoded', () => {
    const cluster = new BrokerCluster();
    cluster.forward = () => ({ error: 0, leaderId: 0, response: Buffer.from([1]) });
    const client = cluster.broker().connect();
    expect(client.call('deleteTopics', deletion).responses[0]!.errorCode).toBe(Errors.UNKNOWN_SERVER_ERROR);
    expect(cluster.log.at(-1)).toBe("cannot decode the controller's response to DeleteTopics v6");
  });

  test('a failed election reports its error for each partition in version 0', () => {
    const cluster = new BrokerCluster();
    const request = { topicPartitions: [{ topic: 'web', partitions: [0, 1] }], timeoutMs: 100 };
    const errorCode: ErrorCode = Errors.INVALID_REQUEST;
    const client = cluster.broker().connect();
    expect(client.call('electLeaders', request, 0).replicaElectionResults).toMatchObject([
      {
        topic: 'web',
        partitionResult: [
          { partitionId: 0, errorCode },
          { partitionId: 1, errorCode },
        ],
      },
    ]);
    expect(client.call('electLeaders', request, 2)).toMatchObject({ errorCode, replicaElectionResults: [] });
  });
});

test('a controller without the APIs for users, ACLs and quotas is reported as an earlier version', () => {
  const client = new BrokerCluster().broker().connect();
  const { results } = client.call('alterUserScramCredentials', {
    deletions: [{ name: 'a', mechanism: 1 }],
    upsertions: [],
  });
  const errorMessage = expect.stringContaining('an earlier version on node 0');
  expect(results).toEqual([{ user: 'a', errorCode: Errors.UNSUPPORTED_VERSION, errorMessage }]);
});
