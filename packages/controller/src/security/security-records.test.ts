import { defaultConfiguration, Errors, type NodeId, Secret } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import { SECURITY_VERSION, supportedFeatures } from '@moldau/metadata';
import {
  AclResource,
  ANY_ACL,
  entityParts,
  filterToRequest,
  Operation,
  Pattern,
  Permission,
  type QuotaEntity,
  saltPassword,
} from '@moldau/security';
import { describe, expect, test } from 'vitest';
import { ControllerHarness } from '../testing/controller-harness.ts';

const today = { features: supportedFeatures(defaultConfiguration()) };
const older = { features: today.features.filter(({ name }) => name !== SECURITY_VERSION) };

const reading = {
  resourceType: AclResource.TOPIC as number,
  resourceName: 'web',
  resourcePatternType: Pattern.LITERAL as number,
  principal: 'User:alice',
  host: '*',
  operation: Operation.READ as number,
  permissionType: Permission.ALLOW as number,
};

type Upsertion = RequestOf<'alterUserScramCredentials'>['upsertions'][number];
const salt = Buffer.from('salt');
const alice: Upsertion = { name: 'alice', mechanism: 1, iterations: 4096, salt, saltedPassword: Buffer.alloc(32, 7) };

const codes = (results: readonly { errorCode: number }[]) => results.map(({ errorCode }) => errorCode);

class SecurityHarness extends ControllerHarness {
  constructor() {
    super({ 'authorizer.class.name': 'moldau' });
  }

  allow(...entries: Partial<typeof reading>[]) {
    return this.call('createAcls', { creations: entries.map((entry) => ({ ...reading, ...entry })) }).results;
  }

  users(set: Partial<Upsertion>[], deletions: { name: string; mechanism: number }[] = []) {
    const upsertions = set.map((one) => ({ ...alice, ...one }));
    return this.call('alterUserScramCredentials', { upsertions, deletions }).results;
  }

  limit(entity: QuotaEntity, limits: Record<string, number | null>, validateOnly = false) {
    const ops = Object.entries(limits).map(([key, value]) => ({ key, value: value ?? 0, remove: value === null }));
    return this.call('alterClientQuotas', { entries: [{ entity: entityParts(entity), ops }], validateOnly })
      .entries[0]!;
  }

  /** Changes one ACL, one credential and one quota, and returns the three results. */
  changeAll() {
    return [this.allow({})[0]!, this.users([{}])[0]!, this.limit({ user: 'alice' }, { producer_byte_rate: 1 })];
  }
}

describe('nothing is written that a node could not read', () => {
  test('the error names an older broker, even a stopped one, until it is upgraded', () => {
    const cluster = new SecurityHarness();
    cluster.start(1, today);
    cluster.start(2, older);
    cluster.kill(2);
    const written = cluster.log.length;
    const rejected = { errorCode: Errors.UNSUPPORTED_VERSION, errorMessage: expect.stringContaining('on node 2 ') };
    expect(cluster.changeAll()).toMatchObject([rejected, rejected, rejected]);
    const featureUpdates = [{ feature: SECURITY_VERSION, maxVersionLevel: 1, allowDowngrade: false, upgradeType: 1 }];
    const raised = cluster.call('updateFeatures', { featureUpdates, timeoutMs: 1, validateOnly: false });
    expect(raised).toMatchObject({ ...rejected, errorCode: Errors.INVALID_UPDATE_VERSION });
    expect(cluster.log).toHaveLength(written);
    cluster.start(2, today);
    expect(codes(cluster.changeAll())).toEqual([0, 0, 0]);
    expect(cluster.log.slice(-4).map(({ type }) => type)).toEqual([
      'FeatureLevelRecord',
      'AccessControlEntryRecord',
      'UserScramCredentialRecord',
      'ClientQuotaRecord',
    ]);
  });

  test("a voter's level comes from its fetches, and until then from its broker registration", () => {
    const cluster = new SecurityHarness();
    cluster.start(2, today);
    cluster.voters.set(2 as NodeId, [{ name: SECURITY_VERSION, max: 0 }]).set(3 as NodeId, undefined);
    expect(cluster.allow({})[0]!.errorMessage).toContain('an earlier version on node 2 ');
    cluster.voters.set(2 as NodeId, undefined);
    expect(cluster.allow({})[0]!.errorMessage).toContain('has not heard from node 3:');
    cluster.voters.set(3 as NodeId, [{ name: SECURITY_VERSION, max: 1 }]);
    expect(codes(cluster.allow({}))).toEqual([0]);
    cluster.voters.set(3 as NodeId, undefined);
    cluster.failOver();
    expect(codes(cluster.allow({ host: '10.0.0.7' }))).toEqual([0]);
  });

  test('an older broker may register until the first security record is written', () => {
    const cluster = new SecurityHarness();
    cluster.allow({ resourceName: '' });
    cluster.limit({ user: 'alice' }, { producer_byte_rate: 1 }, true);
    expect(cluster.register(1, older)).toBeGreaterThan(0);
    cluster.register(1, today);
    cluster.allow({});
    expect([cluster.register(1, older), cluster.register(2, older)]).toEqual([-1, -1]);
  });
});

describe('ACLs', () => {
  test('an ACL is stored once, and an invalid one does not fail the others', () => {
    const cluster = new SecurityHarness();
    expect(codes(cluster.allow({}, { operation: Operation.ANY }, {}, { host: '10.0.0.7' }))).toEqual([0, 42, 0, 0]);
    expect([codes(cluster.allow({})), cluster.image.acls.size]).toEqual([[0], 2]);
  });

  test('a deletion removes only matching ACLs, once even for several filters', () => {
    const cluster = new SecurityHarness();
    cluster.allow({}, { principal: 'User:bob' });
    const ofBob = filterToRequest({ ...ANY_ACL, principal: 'User:bob' });
    const { filterResults } = cluster.call('deleteAcls', { filters: [ofBob, { ...ofBob, operation: 99 }, ofBob] });
    const summary = filterResults.map(({ errorCode, matchingAcls }) => `${errorCode}: ${matchingAcls.length}`);
    expect(summary).toEqual(['0: 1', '42: 0', '0: 1']);
    expect([...cluster.image.acls.entries()].map(([, { principal }]) => principal)).toEqual(['User:alice']);
    expect(cluster.log.filter(({ type }) => type === 'RemoveAccessControlEntryRecord')).toHaveLength(1);
  });

  test('ACLs cannot be created without an authorizer', () => {
    const { results } = new ControllerHarness().call('createAcls', { creations: [reading] });
    expect(codes(results)).toEqual([Errors.SECURITY_DISABLED]);
  });
});

describe('credentials', () => {
  test('the keys are those of RFC 7677, and the salted password is not kept', () => {
    const cluster = new SecurityHarness();
    const rfc = { salt: Buffer.from('W22ZaJ0SNY7soEsUEjb6gQ==', 'base64'), iterations: 4096 };
    const saltedPassword = saltPassword({ ...rfc, mechanism: 'SCRAM-SHA-256', password: new Secret('pencil') });
    cluster.users([{ ...rfc, saltedPassword }]);
    expect(cluster.image.credentials.get('alice', 'SCRAM-SHA-256')).toEqual({
      name: 'alice',
      mechanism: 'SCRAM-SHA-256',
      ...rfc,
      storedKey: Buffer.from('WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=', 'base64'),
      serverKey: Buffer.from('wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU=', 'base64'),
    });
  });

  test.each<[string, Partial<Upsertion>[], number]>([
    ['an empty name', [{ name: '' }], 93],
    ['too few iterations', [{ iterations: 4095 }], 93],
    ['too many', [{ iterations: 16_385 }], 93],
    ['no salt', [{ salt: Buffer.alloc(0) }], 93],
    ['an unknown mechanism', [{ mechanism: 3 }], 33],
    ['one mechanism twice', [{}, {}], 92],
    ['a good mechanism and a bad one', [{}, { mechanism: 2, iterations: 1 }], 93],
  ])('%s is rejected, and the next user is created', (_, upsertions, code) => {
    const cluster = new SecurityHarness();
    expect(codes(cluster.users([...upsertions, { name: 'bob' }]))).toEqual([code, 0]);
    expect(cluster.image.credentials.users()).toEqual(['bob']);
  });

  test('both mechanisms change together, and each is removed once', () => {
    const cluster = new SecurityHarness();
    expect(codes(cluster.users([{}, { mechanism: 2 }, { name: 'bob' }]))).toEqual([0, 0]);
    const removal = [{ name: 'alice', mechanism: 1 }];
    const { credentials } = cluster.image;
    expect(credentials.first('SCRAM-SHA-256')?.name).toBe('alice');
    expect(codes(cluster.users([{ mechanism: 2 }], removal))).toEqual([92]);
    expect(codes([...cluster.users([], removal), ...cluster.users([], removal)])).toEqual([0, 91]);
    expect([credentials.first('SCRAM-SHA-256')?.name, credentials.first('SCRAM-SHA-512')?.name]).toEqual([
      'bob',
      'alice',
    ]);
  });
});

describe('quotas', () => {
  test.each<[QuotaEntity, Record<string, number>, string]>([
    [{}, { producer_byte_rate: 1 }, 'none is named'],
    [{ user: '' }, { producer_byte_rate: 1 }, 'empty'],
    [{ user: 'a' }, { producer_bytes_rate: 1 }, 'did you mean producer_byte_rate?'],
    [{ user: 'a' }, { consumer_byte_rate: 1, producer_byte_rate: 0 }, 'above 0'],
    [{ user: 'a' }, { request_percentage: Number.NaN }, 'above 0'],
    [{ user: 'a' }, { producer_byte_rate: 1.5 }, 'whole number'],
    [{ user: 'a' }, { connection_creation_rate: 1 }, 'to IP addresses'],
    [{ user: 'a', ip: '10.0.0.7' }, { connection_creation_rate: 1 }, 'cannot name a user'],
    [{ ip: '10.0.0.256' }, { connection_creation_rate: 1 }, 'not an IP address'],
  ])('%j cannot have %j', (entity, limits, why) => {
    const cluster = new SecurityHarness();
    expect(cluster.limit(entity, limits)).toMatchObject({ errorCode: 42, errorMessage: expect.stringContaining(why) });
    expect(cluster.image.quotas.size).toBe(0);
  });

  test('an entity is gone with its last limit, however its address is written', () => {
    const cluster = new SecurityHarness();
    cluster.limit({ ip: '0:0:0:0:0:0:0:1' }, { connection_creation_rate: 5 });
    expect(cluster.image.quotas.of({ ip: '::1' })).toEqual(new Map([['connection_creation_rate', 5]]));
    cluster.limit({ ip: '::1' }, { connection_creation_rate: null });
    expect(cluster.image.quotas.size).toBe(0);
  });
});
