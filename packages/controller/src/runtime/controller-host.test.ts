import { Errors, type NodeId, ZERO_UUID } from '@moldau/core';
import {
  type ApiName,
  apis,
  decodeResponse,
  encodeRequest,
  type RequestInputOf,
  type ResponseOf,
} from '@moldau/kafka-protocol';
import { messages } from '@moldau/rpc';
import { describe, expect, test, vi } from 'vitest';
import { QuorumController } from '../quorum-controller.ts';
import { LoneQuorum } from '../testing/lone-quorum.ts';
import { forward } from './forward.ts';

type Forwarded<Name extends ApiName> = { error?: number; leaderId?: number; response?: ResponseOf<Name> };

/** What a broker gets for a client's request; filled in when the answer comes. */
function ask<Name extends ApiName>(
  quorum: LoneQuorum,
  name: Name,
  request: RequestInputOf<Name>,
  apiVersion = apis[name].versions.max,
  requestId = Buffer.alloc(0),
): Forwarded<Name> {
  const answer: Forwarded<Name> = {};
  const bytes = encodeRequest(apis[name] as never, apiVersion, request as never);
  const forwarded = messages.peer.ForwardRequest.create({
    apiKey: apis[name].key,
    apiVersion,
    request: bytes,
    requestId,
  });
  forward(quorum.host, forwarded, ({ error, leaderId, response }) => {
    Object.assign(answer, { error, leaderId });
    if (error === Errors.NONE) answer.response = decodeResponse(apis[name] as never, apiVersion, response) as never;
  });
  return answer;
}

/** A quorum that commits on request, with one broker in use. */
function withBroker(): LoneQuorum {
  const quorum = new LoneQuorum();
  quorum.lead();
  quorum.commit();
  beat(quorum, 1, register(quorum, 1));
  return quorum;
}

/** Answers its epoch. */
function register(quorum: LoneQuorum, brokerId: number): number {
  const registration = messages.peer.RegisterBrokerRequest.create({
    clusterId: ZERO_UUID,
    brokerId,
    incarnationId: Buffer.alloc(16, brokerId),
    directoryId: Buffer.alloc(16, brokerId),
    endpoints: [{ name: 'PEER', host: 'node', port: brokerId, securityProtocol: 'PLAINTEXT' }],
  });
  let brokerEpoch = -1;
  quorum.host.submit({ type: 'registerBroker', request: registration }, (response) => {
    brokerEpoch = response?.brokerEpoch ?? -1;
  });
  quorum.commit();
  return brokerEpoch;
}

function beat(quorum: LoneQuorum, brokerId: number, brokerEpoch: number): void {
  const request = messages.peer.HeartbeatRequest.create({ brokerId, brokerEpoch, metadataOffset: brokerEpoch + 1 });
  quorum.host.submit({ type: 'heartbeat', request: { ...request, stream: brokerId } });
  quorum.host.ping(request);
  quorum.commit();
}

const topic = (name: string, numPartitions: number) => ({
  topics: [{ name, numPartitions, replicationFactor: 1, assignments: [], configs: [] }],
  timeoutMs: 1_000,
  validateOnly: false,
});

/** The same request each time, whichever controller takes it. */
function asking<Name extends ApiName>(quorum: LoneQuorum, number: number, name: Name, request: RequestInputOf<Name>) {
  return () => {
    const answer = ask(quorum, name, request, apis[name].versions.max, Buffer.alloc(16, number));
    quorum.commit();
    quorum.tellApplied(1, quorum.loader.loadedOffset);
    return answer;
  };
}

const quorumTopic = { topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }] };

describe('a controller in its quorum', () => {
  test('decides nothing before the first record of its epoch is committed', () => {
    const quorum = new LoneQuorum();
    quorum.lead();
    expect(quorum.host.isActive).toBe(false);
    quorum.commit(1);
    expect(quorum.host.isActive).toBe(true);
    quorum.follow();
    expect(quorum.host.isActive).toBe(false);
  });

  test('answers once the decision is committed, and does not know when it lost its leadership before', () => {
    const quorum = new LoneQuorum();
    quorum.lead();
    quorum.commit();
    const level = { feature: 'group.version', maxVersionLevel: 0, upgradeType: 2 };
    const committed = ask(quorum, 'updateFeatures', { featureUpdates: [level], validateOnly: false });
    expect(committed).toEqual({});
    quorum.commit();
    expect(committed).toMatchObject({ error: Errors.NONE, response: { errorCode: Errors.NONE } });

    const lost = ask(quorum, 'unregisterBroker', { brokerId: 7 });
    expect(lost.response?.errorCode).toBe(Errors.BROKER_ID_NOT_REGISTERED); // everything it rests on is committed
    const undone = ask(quorum, 'updateFeatures', {
      featureUpdates: [{ ...level, maxVersionLevel: 1 }],
      validateOnly: false,
    });
    quorum.follow();
    expect(undone).toEqual({ error: Errors.REQUEST_TIMED_OUT, leaderId: 2 });
    expect(ask(quorum, 'unregisterBroker', { brokerId: 7 }).error).toBe(Errors.NOT_CONTROLLER);
  });

  test('says that a topic exists once every broker in use knows it, but waits a second at most', () => {
    const quorum = withBroker();
    const known = ask(quorum, 'createTopics', topic('known', 1));
    quorum.commit();
    expect(known.response).toBeUndefined();
    quorum.tellApplied(1, quorum.loader.loadedOffset);
    expect(known.response?.topics[0]?.errorCode).toBe(Errors.NONE);
    const slow = ask(quorum, 'createTopics', topic('slow', 1));
    quorum.commit();
    quorum.pass(999);
    expect(slow.response).toBeUndefined();
    quorum.pass(1);
    expect(slow.response?.topics[0]?.errorCode).toBe(Errors.NONE);
  });

  test('asks each broker that beats for an answer on its peer port, one question at a time', () => {
    const quorum = new LoneQuorum();
    quorum.lead();
    quorum.commit();
    const epochs = [1, 2, 3].map((id) => register(quorum, id));
    const isFenced = () => quorum.loader.image.brokers.get(2 as NodeId)!.fenced;
    const beatFor = (ms: number, answer: (address: string) => void) => {
      for (let passed = 0; passed < ms; passed += 500) {
        for (const [index, brokerEpoch] of epochs.entries()) beat(quorum, index + 1, brokerEpoch);
        expect([...quorum.calls.keys()].sort()).toEqual(['node:1', 'node:2', 'node:3']);
        for (const address of quorum.calls.keys()) answer(address);
        quorum.pass(500);
      }
    };
    beatFor(5_000, (address) => quorum.answer(address));
    expect(isFenced()).toBe(false);
    beatFor(5_000, (address) => address !== 'node:2' && quorum.answer(address)); // packets get lost
    expect(isFenced()).toBe(true);
    beatFor(1_000, (address) => quorum.answer(address, { kind: 'unimplemented', message: 'an older version' }));
    expect(isFenced()).toBe(false);
    const refused = { kind: 'unavailable', message: 'nobody listens' } as const;
    beatFor(5_000, (address) => quorum.answer(address, address === 'node:2' ? refused : undefined));
    expect(isFenced()).toBe(true);
  });

  test('a decision too large for one batch is made whole or not at all', () => {
    const quorum = withBroker();
    ask(quorum, 'createTopics', topic('web', 1));
    quorum.commit();
    const configs = ['leader', 'follower'].map((side) => ({
      name: `${side}.replication.throttled.replicas`,
      configOperation: 0,
      value: '0:1'.padEnd(600_000, '0'),
    }));
    const change = { resources: [{ resourceType: 2, resourceName: 'web', configs }], validateOnly: false };
    const settings = () => quorum.loader.image.configs.of(2, 'web').size;
    const cut = ask(quorum, 'incrementalAlterConfigs', change);
    quorum.commit(); // the first of two parts
    expect([quorum.loader.inTransaction, settings()]).toEqual([true, 0]);
    quorum.follow();
    expect(cut.error).toBe(Errors.NOT_CONTROLLER);
    quorum.lead();
    quorum.commit();
    expect([quorum.loader.inTransaction, settings()]).toEqual([false, 0]);
    ask(quorum, 'incrementalAlterConfigs', change);
    quorum.pass(1); // the second has a turn of its own
    quorum.commit();
    expect(settings()).toBe(2);
  });

  test('carries out a request once, though its answer got lost with the former controller', () => {
    const quorum = withBroker();
    const create = asking(quorum, 1, 'createTopics', topic('web', 2));
    const byAnother = asking(quorum, 2, 'createTopics', topic('web', 2));
    const remove = asking(quorum, 3, 'deleteTopics', {
      topics: [{ name: 'web', topicId: ZERO_UUID }],
      timeoutMs: 1_000,
    });
    const takeOver = () => {
      quorum.follow();
      quorum.lead();
      quorum.commit();
    };
    const created = create();
    expect(created.response?.topics[0]).toMatchObject({ errorCode: Errors.NONE, numPartitions: 2 });
    takeOver();
    expect(create()).toEqual(created); // down to the settings of the topic
    expect(byAnother().response?.topics[0]?.errorCode).toBe(Errors.TOPIC_ALREADY_EXISTS);
    const removed = remove();
    expect(removed.response?.responses[0]?.errorCode).toBe(Errors.NONE);
    takeOver();
    const next = byAnother();
    expect(next.response?.topics[0]?.errorCode).toBe(Errors.NONE);
    expect(remove()).toEqual(removed);
    expect(quorum.loader.image.topicNamed('web')?.id).toBe(next.response?.topics[0]?.topicId);
  });

  test('carries out anew what was lost with the former controller', () => {
    const quorum = withBroker();
    const requestId = Buffer.alloc(16, 1);
    const lost = ask(quorum, 'createTopics', topic('web', 1), 7, requestId);
    quorum.follow();
    expect(lost.error).toBe(Errors.NOT_CONTROLLER); // so the broker asks the next one
    quorum.lead();
    quorum.commit();
    expect(asking(quorum, 1, 'createTopics', topic('web', 1))().response?.topics[0]?.errorCode).toBe(Errors.NONE);
  });

  test('describes the quorum while it leads it, even without a majority', () => {
    const quorum = new LoneQuorum();
    expect(ask(quorum, 'describeQuorum', quorumTopic)).toEqual({ error: Errors.NOT_CONTROLLER, leaderId: 2 });
    quorum.pass(5);
    quorum.lead();
    const { response } = ask(quorum, 'describeQuorum', quorumTopic);
    expect(response?.topics[0]?.partitions[0]).toMatchObject({
      errorCode: Errors.NONE,
      leaderId: 1,
      leaderEpoch: 1,
      highWatermark: 0,
      currentVoters: [
        {
          replicaId: 1,
          replicaDirectoryId: ZERO_UUID,
          logEndOffset: 1,
          lastFetchTimestamp: quorum.wall(),
          lastCaughtUpTimestamp: quorum.wall(),
        },
      ],
      observers: [{ replicaId: 2, logEndOffset: -1, lastFetchTimestamp: -1, lastCaughtUpTimestamp: -1 }],
    });
    const old = ask(quorum, 'describeQuorum', quorumTopic, 0).response;
    expect(old?.topics[0]?.partitions[0]?.currentVoters[0]?.logEndOffset).toBe(1);
    const web = { topics: [{ topicName: 'web', partitions: [{ partitionIndex: 0 }] }] };
    const other = ask(quorum, 'describeQuorum', web).response?.topics[0]?.partitions[0];
    expect(other?.errorCode).toBe(Errors.UNKNOWN_TOPIC_OR_PARTITION);
  });

  test('knows for whom a broker asks', () => {
    const inputs: unknown[] = [];
    const host = { submit: (input: unknown) => inputs.push(input) } as unknown as LoneQuorum['host'];
    const request = encodeRequest(apis.createTopics, 7, topic('web', 1));
    const by = { principal: 'User:alice', clientHost: '10.0.0.1:4000' };
    const forwarded = { apiKey: apis.createTopics.key, apiVersion: 7, request, ...by };
    forward(host, messages.peer.ForwardRequest.create(forwarded), () => {});
    expect(inputs).toMatchObject([{ by: { identity: { principal: 'User:alice' }, remoteAddress: '10.0.0.1:4000' } }]);
  });

  test('refuses what brokers answer themselves, and what cannot be read', () => {
    const quorum = new LoneQuorum();
    quorum.lead();
    quorum.commit();
    expect(ask(quorum, 'metadata', { topics: null } as never).error).toBe(Errors.INVALID_REQUEST);
    const replies: number[] = [];
    const broken = { apiKey: apis.createTopics.key, apiVersion: 7, request: Buffer.from([0xff]) };
    forward(quorum.host, messages.peer.ForwardRequest.create(broken), ({ error }) => replies.push(error));
    expect(replies).toHaveLength(1);
    expect(replies[0]).not.toBe(Errors.NONE);
  });
});

test('a request that breaks its decider is refused, and the controller goes on', () => {
  const quorum = withBroker();
  const planted = vi.spyOn(QuorumController.prototype, 'decide').mockImplementationOnce(() => {
    throw new Error('planted');
  });
  expect(ask(quorum, 'createTopics', topic('broken', 1))).toMatchObject({ error: Errors.UNKNOWN_SERVER_ERROR });
  planted.mockRestore();
  const answer = ask(quorum, 'createTopics', topic('sound', 1));
  quorum.commit();
  quorum.tellApplied(1, quorum.loader.loadedOffset);
  expect(answer.response?.topics[0]).toMatchObject({ name: 'sound', errorCode: Errors.NONE });
});

test('a node counts the unclean elections that it decided, beyond its leadership', () => {
  const quorum = withBroker();
  const epoch = register(quorum, 2);
  const assignments = [{ partitionIndex: 0, brokerIds: [1, 2] }];
  const topics = [{ name: 'web', numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
  asking(quorum, 1, 'createTopics', { ...topic('web', 1), topics })();
  for (let silentMs = 0; silentMs < 20_000; silentMs += 500) {
    quorum.pass(500);
    quorum.commit();
  }
  beat(quorum, 2, epoch);
  expect(quorum.host.uncleanElections).toBe(0);
  const topicPartitions = [{ topic: 'web', partitions: [0] }];
  asking(quorum, 3, 'electLeaders', { electionType: 1, topicPartitions, timeoutMs: 1_000 })();
  expect(quorum.loader.image.topicNamed('web')?.partitions[0]?.leader).toBe(2);
  quorum.follow();
  expect(quorum.host.uncleanElections).toBe(1);
});
