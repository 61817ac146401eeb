import { clientConfiguration, Errors, Secret } from '@moldau/core';
import { apis, responseFrame } from '@moldau/kafka-protocol';
import { clientAuthenticator } from '@moldau/security';
import { describe, expect, it } from 'vitest';
import { committedOffsets, groupMemberCount, listGroups } from './groups.ts';
import { KafkaClient } from './kafka-client.ts';
import { LATEST, listOffsets } from './list-offsets.ts';
import type { KafkaClientSettings } from './settings.ts';
import { apiVersionsResponse, metadataResponse, type Script, ScriptedBrokers } from './testing/scripted-brokers.ts';

const ONE = 'broker1:9092';
const TWO = 'broker2:9092';
const sasl = { mechanism: 'PLAIN', username: 'alice', password: new Secret('hunter2') } as const;
const noGroups = { errorCode: Errors.NONE, groups: [] };

function setUp(script: Script = {}, settings: Partial<KafkaClientSettings> = {}) {
  const brokers = new ScriptedBrokers(script);
  const client = new KafkaClient(brokers.ports, { bootstrapServers: [ONE], ...settings });
  const failure = (call: Promise<unknown>) =>
    brokers.run(call).then(
      () => new Error('the call succeeded'),
      (error) => error,
    );
  return { brokers, client, failure };
}

describe('versions', () => {
  it('falls back to ApiVersions v0, and then uses the highest common version', async () => {
    const { brokers, client } = setUp({
      apiVersions: (_, { version, correlationId }) =>
        version === 0
          ? apiVersionsResponse({ metadata: 6 })
          : Buffer.concat(
              responseFrame(apis.apiVersions, 0, correlationId, { errorCode: Errors.UNSUPPORTED_VERSION, apiKeys: [] }),
            ),
    });
    await brokers.run(client.connect(ONE));
    expect(brokers.received.map(({ api, version }) => `${api} ${version}`)).toEqual([
      'apiVersions 3',
      'apiVersions 0',
      'metadata 6',
    ]);
  });

  it('never lets a Metadata request create a topic', async () => {
    const { brokers, client } = setUp();
    await brokers.run(client.metadata(['missing']));
    await brokers.run(client.request('metadata', { topics: [{ name: 'missing' }], allowAutoTopicCreation: true }));
    const requests = brokers.received.filter(({ api }) => api === 'metadata');
    expect(requests.map(({ request }) => request)).toMatchObject(Array(3).fill({ allowAutoTopicCreation: false }));
  });

  it('rejects a broker whose Metadata cannot forbid that', async () => {
    const { client, failure } = setUp({ apiVersions: () => apiVersionsResponse({ metadata: 3 }) });
    expect(await failure(client.metadata(null))).toMatchObject({
      kind: 'unsupported',
      retriable: false,
      message: expect.stringContaining('only versions 0 to 3 of Metadata'),
    });
  });
});

describe('a connection', () => {
  it.each([
    [{}, 'a'],
    [{ sharesRecords: true }, 'b'],
  ])('copies the batches of a request unless the caller shares them: %j', async (options, written) => {
    const { brokers, client } = setUp({ produce: () => ({ responses: [] }) });
    const connection = await brokers.run(client.connect(ONE));
    const records = Buffer.alloc(100_000, 'a');
    const topicData = [{ name: 'orders', partitionData: [{ index: 0, records }] }];
    const sent = connection.request('produce', { acks: 1, timeoutMs: 1, topicData }, { ...options, maxVersion: 11 });
    records.fill('b');
    await brokers.run(sent);
    const { topicData: received } = brokers.received.at(-1)!.request as { topicData: typeof topicData };
    expect(String(received[0]!.partitionData[0]!.records.subarray(-1))).toBe(written);
  });

  it('matches pipelined responses that arrive one byte at a time', async () => {
    const { brokers, client } = setUp({
      listGroups: ({ statesFilter }) => ({ errorCode: 0, groups: [{ groupId: statesFilter[0]!, protocolType: '' }] }),
    });
    brokers.deliver = (frame) => [...frame].map((byte) => Buffer.of(byte));
    const connection = await brokers.run(client.connect(ONE));
    const names = Array.from({ length: 12 }, (_, index) => `group ${index}`);
    const all = Promise.all(names.map((name) => connection.request('listGroups', { statesFilter: [name] })));
    expect((await brokers.run(all)).map(({ groups }) => groups[0]?.groupId)).toEqual(names);
    expect(brokers.time.pending).toBe(0);
  });

  it('closes at the deadline, and fails the requests behind the late one', async () => {
    const { brokers, client, failure } = setUp({ listGroups: () => 'silence' }, { requestTimeoutMs: 500 });
    const connection = await brokers.run(client.connect(ONE));
    const start = brokers.time.now();
    const errors = await failure(Promise.any([1, 2].map(() => connection.request('listGroups', {}))));
    expect(errors.errors).toMatchObject(Array(2).fill({ kind: 'timeout', retriable: true }));
    expect([brokers.time.now() - start, connection.isOpen, brokers.openConnections]).toEqual([500, false, 0]);
  });

  it('holds requests back for the throttle time, which does not count toward their timeout', async () => {
    const { brokers, client } = setUp(
      { listGroups: () => ({ ...noGroups, throttleTimeMs: 2000 }) },
      { requestTimeoutMs: 500 },
    );
    for (let count = 0; count < 2; count++) await brokers.run(client.request('listGroups', {}));
    const [first, second] = brokers.received.filter(({ api }) => api === 'listGroups');
    expect(second!.at - first!.at).toBe(2001);
  });

  const framed = (size: number, ...body: number[]) =>
    Buffer.concat([Buffer.of(size >> 24, size >> 16, size >> 8, size), Buffer.from(body)]);
  it.each([
    ['a frame above the limit', framed(5001), 'a response of 5001 bytes, but the limit is 5000'],
    ['a negative size', framed(-1), 'a response of -1 bytes'],
    ['another correlation id', framed(5, 0, 0, 0, 99, 0), 'its correlation id is 99, not 2'],
    ['a truncated body', framed(6, 0, 0, 0, 2, 0, 0), 'an invalid ListGroups response'],
  ])('closes after %s', async (_, bytes, message) => {
    const { brokers, client, failure } = setUp({ listGroups: () => bytes }, { maxResponseBytes: 5000 });
    expect(await failure(client.request('listGroups', {}))).toMatchObject({
      kind: 'malformed',
      message: expect.stringContaining(message),
    });
    expect(brokers.openConnections).toBe(0);
  });

  it('authenticates again before the session expires', async () => {
    const { brokers, client } = setUp(
      {
        saslHandshake: () => ({ errorCode: 0, mechanisms: [] }),
        saslAuthenticate: () => ({ errorCode: 0, errorMessage: null, authBytes: Buffer.of(), sessionLifetimeMs: 1000 }),
        listGroups: () => noGroups,
      },
      { sasl },
    );
    const connection = await brokers.run(client.connect(ONE));
    brokers.received.length = 0;
    await brokers.run(connection.request('listGroups', {}));
    brokers.time.advance(850);
    await brokers.run(Promise.all([1, 2].map(() => connection.request('listGroups', {}))));
    expect(brokers.received.map(({ api }) => api).join(' ')).toBe(
      'listGroups saslHandshake saslAuthenticate listGroups listGroups',
    );
    expect(brokers.dialed).toHaveLength(1);
  });

  /** A client with a token, whose broker rejects the exchanges for which `objection` returns a message. */
  function setUpWithToken(token: string, objection: (sent: string) => string | undefined) {
    const brokers = new ScriptedBrokers({
      saslHandshake: () => ({ errorCode: 0, mechanisms: [] }),
      saslAuthenticate: ({ authBytes }) => {
        const errorMessage = objection(String(authBytes)) ?? null;
        const errorCode = errorMessage === null ? Errors.NONE : Errors.SASL_AUTHENTICATION_FAILED;
        return { errorCode, errorMessage, authBytes: Buffer.of(), sessionLifetimeMs: 1000 };
      },
    });
    const options = { ...brokers.ports, token, readFile: () => Promise.reject() };
    const authenticator = clientAuthenticator(clientConfiguration({ securityProtocol: 'SASL_SSL' }), options);
    return { brokers, client: new KafkaClient(brokers.ports, { bootstrapServers: [ONE], authenticator }) };
  }

  it('loses only one connection if a reauthentication is rejected', async () => {
    const objections = [undefined, 'Cannot change principals'];
    const { brokers, client } = setUpWithToken('secret', () => objections.shift());
    const connection = await brokers.run(client.connect(ONE));
    brokers.time.advance(850);
    const failure = await brokers.run(connection.request('metadata', { topics: [] })).catch((error) => error);
    expect([connection.isOpen, (await brokers.run(client.connect(ONE))).isOpen]).toEqual([false, true]);
    expect(failure.message).toBe('broker1:9092 rejected the OAUTHBEARER reauthentication: Cannot change principals');
  });

  it.each<[string, (token: string) => string, string]>([
    ['a short token', () => 'Access denied for s3cret', 'Access denied for [token]'],
    ['a long token', (token) => `Access denied for ${token}`, 'Access denied for [token]'],
    ['a part of a long token', (token) => `claims '${token.slice(9, 30)}...' expired`, "claims '[token]' expired"],
  ])("shows the broker's reason without %s", async (what, reason, shown) => {
    const token = what === 'a short token' ? 's3cret' : `eyJhbGciOiJub25lIn0.${'eyJzdWIi'.repeat(90)}.`;
    const { brokers, client } = setUpWithToken(token, () => reason(token));
    await expect(brokers.run(client.connect(ONE))).rejects.toMatchObject({
      message: `broker1:9092 rejected the OAUTHBEARER authentication: ${shown}`,
    });
  });

  it('keeps the password out of the error, even if the broker repeats it', async () => {
    const { client, failure } = setUp(
      {
        saslHandshake: () => ({ errorCode: 0, mechanisms: [] }),
        saslAuthenticate: ({ authBytes }) => ({
          errorCode: Errors.SASL_AUTHENTICATION_FAILED,
          errorMessage: String(authBytes),
          authBytes: Buffer.of(),
        }),
      },
      { sasl },
    );
    expect((await failure(client.retrying(60_000, () => client.metadata([])))).message).toBe(
      "broker1:9092 rejected the PLAIN authentication of user 'alice': wrong user name or password",
    );
  });
});

describe('the client', () => {
  it('moves on to the next bootstrap server, and stays with the one that responded', async () => {
    const { brokers, client } = setUp({}, { bootstrapServers: [ONE, TWO] });
    brokers.unreachable.add(ONE);
    for (let count = 0; count < 2; count++) await brokers.run(client.metadata(null));
    expect(brokers.dialed.map(({ address }) => address)).toEqual([ONE, TWO]);
    expect(client.leaderOf('orders', 1)).toEqual({ id: 2, address: TWO, leaderEpoch: 7 });
  });

  it('doubles the delay between attempts to connect, up to a second', async () => {
    const { brokers, client, failure } = setUp();
    brokers.unreachable.add(ONE);
    for (let count = 0; count < 8; count++) await failure(client.connect(ONE));
    const delays = brokers.dialed.slice(1).map(({ at }, index) => at - brokers.dialed[index]!.at - 1);
    for (const [index, nominal] of [50, 100, 200, 400, 800, 1000, 1000].entries())
      expect(Math.abs(delays[index]! / nominal - 1)).toBeLessThanOrEqual(0.2);
  });

  it('names the broker that advertises an unreachable address', async () => {
    const { brokers, client, failure } = setUp();
    brokers.unreachable.add(TWO);
    expect((await failure(client.checkBrokers())).message).toMatch(
      /^cannot connect to broker2:9092; broker 2 advertises this address.*advertised\.listeners$/,
    );
  });

  it('rejects an address that leads to another cluster after a reconnect', async () => {
    const { brokers, client, failure } = setUp();
    (await brokers.run(client.connect(ONE))).close();
    brokers.script.metadata = () => metadataResponse('second');
    expect(await failure(client.connect(ONE))).toMatchObject({
      kind: 'cluster-id',
      message: 'broker1:9092 belongs to cluster second, not to cluster first',
    });
  });

  it('lists offsets at each leader, in the order of the call', async () => {
    const { brokers, client } = setUp({
      listOffsets: ({ topics }, { address }) => ({
        topics: topics.map(({ name, partitions }) => ({
          name,
          partitions: partitions.map(({ partitionIndex }) => ({
            partitionIndex,
            errorCode: 0,
            offset: address === ONE ? 10 : 20,
          })),
        })),
      }),
    });
    const partitions = [1, 0].map((partition) => ({ topic: 'orders', partition }));
    expect(await brokers.run(listOffsets(client, partitions, LATEST))).toEqual([20, 10]);
  });

  it.each([2, 6])('follows a coordinator that has moved, with FindCoordinator v%i', async (newest) => {
    let lookups = 0;
    const topics = [
      { name: 'orders', partitions: [{ partitionIndex: 0, committedOffset: 5, metadata: null, errorCode: 0 }] },
    ];
    const { brokers, client } = setUp({
      apiVersions: () => apiVersionsResponse({ findCoordinator: newest, offsetFetch: 5 }),
      findCoordinator() {
        const found = { nodeId: ++lookups, host: `broker${lookups}`, port: 9092, errorCode: 0, errorMessage: null };
        return newest < 4 ? found : { coordinators: [{ ...found, key: 'billing' }] };
      },
      offsetFetch: (_, { address }) => (address === ONE ? { errorCode: Errors.NOT_COORDINATOR } : { topics }),
    });
    const offsets = await brokers.run(client.retrying(1000, () => committedOffsets(client, 'billing')));
    expect(offsets).toEqual([{ topic: 'orders', partition: 0, offset: 5, metadata: '' }]);
  });

  it('retries a read by itself for retryMs', async () => {
    let attempts = 0;
    const listed = () =>
      ++attempts % 3 === 0 ? noGroups : { ...noGroups, errorCode: Errors.COORDINATOR_LOAD_IN_PROGRESS };
    const patient = setUp({ listGroups: () => (attempts < 3 ? listed() : noGroups) }, { retryMs: 2000 });
    expect(await patient.brokers.run(listGroups(patient.client))).toEqual([]);
    const { client, failure } = setUp({ listGroups: listed });
    expect(await failure(listGroups(client))).toMatchObject({ error: 'COORDINATOR_LOAD_IN_PROGRESS' });
  });

  it.each([
    ['is absent', -1, -1],
    ['is not a listed broker', 3, 3],
    ['moves during the listing', 1, 2],
  ])('fails a listing that needs all groups if a coordinator %s', async (_, before, after) => {
    let [leaderId, nextLeaderId] = [before, after];
    const { brokers, client, failure } = setUp({
      metadata: ({ topics }) => {
        const partitions = [{ errorCode: Errors.NONE, partitionIndex: 0, leaderId, replicaNodes: [], isrNodes: [] }];
        const offsetsTopic = { errorCode: Errors.NONE, name: '__consumer_offsets', partitions };
        return { ...metadataResponse(), topics: topics?.length ? [offsetsTopic] : [] };
      },
      listGroups: () => {
        leaderId = nextLeaderId;
        return noGroups;
      },
    });
    const listAll = () => listGroups(client, { needsAll: true });
    expect(await failure(listAll())).toMatchObject({ error: 'COORDINATOR_NOT_AVAILABLE', retriable: true });
    expect(await brokers.run(listGroups(client))).toEqual([]);
    [leaderId, nextLeaderId] = [2, 2];
    expect(await brokers.run(listAll())).toEqual([]);
  });

  it('counts no members in a group that neither protocol knows', async () => {
    const unknown = { errorCode: Errors.GROUP_ID_NOT_FOUND, groupId: 'billing', groupState: 'Dead', members: [] };
    const { brokers, client } = setUp({
      apiVersions: () => apiVersionsResponse({ findCoordinator: 3, consumerGroupDescribe: -1 }),
      findCoordinator: () => ({ nodeId: 1, host: 'broker1', port: 9092 }),
      describeGroups: () => ({ groups: [{ ...unknown, protocolType: '', protocolData: '' }] }),
    });
    expect(await brokers.run(groupMemberCount(client, 'billing'))).toBe(0);
  });

  it('ends every call, timer and connection when it is closed', async () => {
    const { brokers, client, failure } = setUp({ listGroups: () => 'silence' });
    const connection = await brokers.run(client.connect(ONE));
    const calls = Promise.any([connection.request('listGroups', {}), client.sleep(9000), client.metadata(null)]);
    client.close();
    expect((await failure(calls)).errors).toMatchObject(Array(3).fill({ kind: 'closed', retriable: false }));
    brokers.time.advance(1);
    expect([brokers.time.pending, brokers.openConnections]).toEqual([0, 0]);
  });
});
