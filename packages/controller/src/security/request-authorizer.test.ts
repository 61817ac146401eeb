import { Errors, ZERO_UUID } from '@moldau/core';
import {
  type ApiName,
  apis,
  decodeResponse,
  encodeRequest,
  type RequestInputOf,
  type ResponseOf,
} from '@moldau/kafka-protocol';
import { messages } from '@moldau/rpc';
import { AclResource, CLUSTER_NAME, Operation } from '@moldau/security';
import { beforeEach, expect, test } from 'vitest';
import { forward } from '../runtime/forward.ts';
import { SingleVoterQuorum } from '../testing/single-voter-quorum.ts';

const { CREATE, ALTER, ALTER_CONFIGS } = Operation;
const { TOPIC, CLUSTER } = AclResource;
const { NONE, TOPIC_AUTHORIZATION_FAILED, CLUSTER_AUTHORIZATION_FAILED } = Errors;

const ROOT = { principal: 'User:root' };
let quorum: SingleVoterQuorum;

function start(hasAuthorizer = true): void {
  quorum = new SingleVoterQuorum(
    hasAuthorizer ? { 'authorizer.class.name': 'moldau', 'super.users': 'User:root' } : {},
  );
  quorum.lead();
  quorum.commit();
}
beforeEach(() => start());

function send<Name extends ApiName>(
  name: Name,
  request: RequestInputOf<Name>,
  requester: Partial<messages.peer.ForwardRequest> = {},
): ResponseOf<Name> {
  const { key: apiKey, versions } = apis[name];
  const bytes = encodeRequest(apis[name] as never, versions.max, request as never);
  const alice = { principal: 'User:alice', clientHost: '10.0.0.7:1', apiKey, apiVersion: versions.max, request: bytes };
  let result: unknown;
  forward(quorum.host, messages.peer.ForwardRequest.create({ ...alice, ...requester }), ({ response }) => {
    result = decodeResponse(apis[name] as never, versions.max, response);
  });
  quorum.commit();
  return result as ResponseOf<Name>;
}

function allow(operation: number, resourceType: number, resourceName: string, principal = 'User:alice'): void {
  const creations = [{ operation, resourceType, resourceName, principal, host: '*', permissionType: 3 }];
  expect(send('createAcls', { creations }, ROOT).results[0]!.errorCode).toBe(NONE);
}

const create = (names: string[], requester = {}) => {
  const topics = names.map((name) => ({ name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }));
  return send('createTopics', { topics }, requester).topics.map(({ errorCode }) => errorCode);
};
/** No broker is registered, so an authorized creation fails with this error. */
const TRIED = Errors.INVALID_REPLICATION_FACTOR;

function setForAll(settings: Record<string, string>, requester = {}): number {
  const configs = Object.entries(settings).map(([name, value]) => ({ name, value, configOperation: 0 }));
  const resources = [{ resourceType: 4, resourceName: '', configs }];
  return send('incrementalAlterConfigs', { resources, validateOnly: false }, requester).responses[0]!.errorCode;
}

test('the controller authorizes each item by principal and roles, and exempts internal requests', () => {
  allow(CREATE, TOPIC, 'mine');
  allow(CREATE, TOPIC, 'ours', 'Role:ops');
  expect(create(['ours', 'mine'])).toEqual([TOPIC_AUTHORIZATION_FAILED, TRIED]);
  expect([create(['ours'], { roles: ['Role:ops'] }), create(['any'], { isClustersOwn: true })]).toEqual([
    [TRIED],
    [TRIED],
  ]);
  expect(send('describeQuorum', { topics: [] }).errorCode).toBe(CLUSTER_AUTHORIZATION_FAILED);
});

test('a controller without an authorizer uses that of the broker (W12)', () => {
  start(false);
  const authorizer = { superUsers: ['User:root'], allowIfNoAcl: false, staticRoleMembers: [] };
  expect([create(['a']), create(['a'], { authorizer }), create(['a'], { authorizer, ...ROOT })]).toEqual([
    [TRIED],
    [TOPIC_AUTHORIZATION_FAILED],
    [TRIED],
  ]);
});

test("the roles in the broker's file count until the cluster has its own value", () => {
  const authorizer = { superUsers: [], allowIfNoAcl: false, staticRoleMembers: ['ops:alice', 'contractors:bob'] };
  allow(CREATE, TOPIC, 'ours', 'Role:ops');
  allow(CREATE, TOPIC, 'open', 'User:*');
  const denied = { operation: CREATE, resourceType: TOPIC, resourceName: 'open', host: '*', permissionType: 2 };
  send('createAcls', { creations: [{ ...denied, principal: 'Role:contractors' }] }, ROOT);
  const bob = { authorizer, principal: 'User:bob' };
  expect([create(['ours'], { authorizer }), create(['open'], bob)]).toEqual([[TRIED], [TOPIC_AUTHORIZATION_FAILED]]);
  expect(setForAll({ 'role.members': '' }, ROOT)).toBe(NONE);
  expect([create(['ours'], { authorizer }), create(['open'], bob)]).toEqual([[TOPIC_AUTHORIZATION_FAILED], [TRIED]]);
});

test('changing role.members needs Alter on the cluster, even by omission from AlterConfigs', () => {
  allow(ALTER_CONFIGS, CLUSTER, CLUSTER_NAME);
  allow(ALTER, CLUSTER, CLUSTER_NAME, 'Role:admin');
  expect(setForAll({ 'role.members': 'admin:alice' })).toBe(CLUSTER_AUTHORIZATION_FAILED);
  expect(setForAll({ 'role.members': 'alice' }, ROOT)).toBe(Errors.INVALID_REQUEST);
  expect(setForAll({ 'role.members': 'admin:bob' }, ROOT)).toBe(NONE);
  const replaced = send('alterConfigs', {
    resources: [{ resourceType: 4, resourceName: '', configs: [] }],
    validateOnly: false,
  });
  expect(replaced.responses[0]!.errorMessage).toBe('User:alice needs ALTER on the cluster');
  const bob = { principal: 'User:bob' };
  expect(setForAll({ 'role.members': 'admin:bob', 'log.roll.ms': '5' }, bob)).toBe(CLUSTER_AUTHORIZATION_FAILED);
  expect([setForAll({ 'role.members': '' }, bob), setForAll({ 'role.members': '' }, bob)]).toEqual([
    NONE,
    CLUSTER_AUTHORIZATION_FAILED,
  ]);
});

test('a retried request gets its first response, even if it revoked its own permission', () => {
  allow(ALTER, CLUSTER, CLUSTER_NAME);
  const all = {
    resourceTypeFilter: 1,
    resourceNameFilter: null,
    patternTypeFilter: 1,
    operation: 1,
    permissionType: 1,
  };
  const request = { filters: [{ ...all, principalFilter: null, hostFilter: null }] };
  const requestId = Buffer.alloc(16, 1);
  const first = send('deleteAcls', request, { requestId });
  expect(first.filterResults[0]!.matchingAcls).toHaveLength(1);
  expect(send('deleteAcls', request, { requestId })).toEqual(first);
  expect(send('deleteAcls', request).filterResults[0]!.errorCode).toBe(CLUSTER_AUTHORIZATION_FAILED);
});

test('each change and each denial is one audit line, without secrets', () => {
  allow(CREATE, TOPIC, 'mine');
  setForAll({ 'log.roll.ms': '5' }, { ...ROOT, clientId: 'tool' });
  setForAll({ 'no.such.password': 'hunter2' }, ROOT);
  send('deleteTopics', { topics: [{ name: 'web', topicId: ZERO_UUID }], timeoutMs: 1 });
  expect(quorum.host.audit.newest(9).map(({ text }) => text.replace(' from host = 10.0.0.7', ''))).toEqual([
    expect.stringMatching(/^Principal = User:alice is Denied operation = DELETE on resource = Topic:LITERAL:web /),
    expect.stringMatching(/result = INVALID_CONFIG: .* set no.such.password=\(hidden\)$/),
    'Principal = User:root with client id = tool for request = IncrementalAlterConfigs with result = NONE: change the settings of every broker: set log.roll.ms=5',
    expect.stringMatching(/CreateAcls with result = NONE: add StandardAcl\[resourceType=TOPIC, resourceName=mine, /),
  ]);
});
