import { Errors } from '@moldau/core';
import { apis, decodeRequest, encodeResponse } from '@moldau/kafka-protocol';
import { messages, methods } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';

const { alterPartitionReassignments, listPartitionReassignments } = apis;
const fine = { throttleTimeMs: 0, errorCode: Errors.NONE, errorMessage: null };

test('reassignments are started and canceled individually, each with its own result', () => {
  const cluster = new BrokerCluster({ brokers: 2 });
  const forwarded: unknown[] = [];
  cluster.forward = ({ apiVersion, request }) => {
    forwarded.push(...decodeRequest(alterPartitionReassignments, apiVersion, request).topics);
    const partitions = [
      { partitionIndex: 0, errorCode: Errors.NONE, errorMessage: null },
      { partitionIndex: 1, errorCode: Errors.NO_REASSIGNMENT_IN_PROGRESS, errorMessage: 'it stands still' },
    ];
    const response = { ...fine, allowReplicationFactorChange: true, responses: [{ name: 'web', partitions }] };
    return { error: 0, leaderId: 0, response: encodeResponse(alterPartitionReassignments, apiVersion, response) };
  };
  const partitions = [
    messages.client.NewReplicas.create({ topic: 'web', partition: 0, replicas: [2] }),
    messages.client.NewReplicas.create({ topic: 'web', partition: 1, cancel: true }),
  ];
  const altered = cluster
    .broker()
    .call(methods.Admin.AlterPartitionReassignments, { partitions, timeoutMs: 0, withoutPin: false });
  expect(forwarded).toEqual([
    {
      name: 'web',
      partitions: [
        { partitionIndex: 0, replicas: [2] },
        { partitionIndex: 1, replicas: null },
      ],
    },
  ]);
  expect(altered.partitions).toMatchObject([
    { topic: 'web', partition: 0, error: Errors.NONE },
    { topic: 'web', partition: 1, error: Errors.NO_REASSIGNMENT_IN_PROGRESS, message: 'it stands still' },
  ]);
});

test('ongoing reassignments are listed with their adding and removing replicas', () => {
  const cluster = new BrokerCluster({ brokers: 2 });
  cluster.forward = ({ apiVersion }) => {
    const moving = { partitionIndex: 0, replicas: [2, 1], addingReplicas: [2], removingReplicas: [1] };
    const response = { ...fine, topics: [{ name: 'web', partitions: [moving] }] };
    return { error: 0, leaderId: 0, response: encodeResponse(listPartitionReassignments, apiVersion, response) };
  };
  expect(cluster.broker().call(methods.Admin.ListPartitionReassignments, { timeoutMs: 0 })).toMatchObject({
    error: Errors.NONE,
    partitions: [{ topic: 'web', partition: 0, replicas: [2, 1], adding: [2], removing: [1] }],
  });
});
