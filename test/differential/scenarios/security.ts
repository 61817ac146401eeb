// The effects of each case remain for the later cases, and for the API that describes them.
import type { RequestInputOf } from '@moldau/kafka-protocol';
import { AclResource, Operation, Pattern, Permission } from '@moldau/security';
import { newest, type RequestBuilder, scenario } from '../scenario.ts';

type Creation = RequestInputOf<'createAcls'>['creations'][number];
type Filter = RequestInputOf<'describeAcls'>;

const entry = (more: Partial<Creation> = {}): Creation => ({
  resourceType: AclResource.TOPIC,
  resourceName: 'guarded',
  resourcePatternType: Pattern.LITERAL,
  principal: 'User:alice',
  host: '*',
  operation: Operation.READ,
  permissionType: Permission.ALLOW,
  ...more,
});

function creations(...all: Partial<Creation>[]): RequestBuilder<'createAcls'> {
  return () => ({ creations: all.map(entry) });
}

const createAcls = scenario('createAcls', {
  'an entry': creations({}),
  'the same again': creations({}),
  'the same twice': creations({ principal: 'User:bob' }, { principal: 'User:bob' }),
  nothing: creations(),
  'a prefix': creations({ resourceName: 'guard', resourcePatternType: Pattern.PREFIXED }),
  'a denial': creations({ permissionType: Permission.DENY, operation: Operation.WRITE }),
  'one host': creations({ host: '10.0.0.7' }),
  'every user': creations({ principal: 'User:*' }),
  'a role': creations({ principal: 'Role:ops' }),
  'all operations': creations({ principal: 'User:carol', operation: Operation.ALL }),
  'a group': creations({ resourceType: AclResource.GROUP }),
  'a transactional id': creations({ resourceType: AclResource.TRANSACTIONAL_ID, operation: Operation.WRITE }),
  'a user': creations({ resourceType: AclResource.USER, operation: Operation.CREATE_TOKENS }),
  'the cluster': creations({ resourceType: AclResource.CLUSTER, resourceName: 'kafka-cluster' }),
  'every topic': creations({ resourceName: '*', principal: 'User:dave' }),
  'another cluster': creations({ resourceType: AclResource.CLUSTER, resourceName: 'other' }),
  'an empty name': creations({ resourceName: '' }),
  'a principal without a type': creations({ principal: 'alice' }),
  'a bad entry between good ones': creations({ host: '10.0.0.8' }, { resourceName: '' }, { host: '10.0.0.9' }),
  'an operation that topics do not have': creations({ operation: Operation.CLUSTER_ACTION }),
  'any operation': newest(creations({ operation: Operation.ANY })),
  'a pattern for filters': newest(creations({ resourcePatternType: Pattern.MATCH })),
  'an unknown operation': newest(creations({ operation: 99 })),
});

const filter = (more: Partial<Filter>): Filter => ({
  resourceTypeFilter: AclResource.ANY,
  resourceNameFilter: null,
  patternTypeFilter: Pattern.ANY,
  principalFilter: null,
  hostFilter: null,
  operation: Operation.ANY,
  permissionType: Permission.ANY,
  ...more,
});

const filters: Readonly<Record<string, Partial<Filter>>> = {
  'an unknown name': { resourceNameFilter: 'unguarded' },
  'an empty name': { resourceNameFilter: '' },
  'an unknown principal': { principalFilter: 'User:unknown' },
  'a principal without a type': { principalFilter: 'alice' },
  'a prefix as a literal name': { resourceNameFilter: 'guard', patternTypeFilter: Pattern.LITERAL },
  'one host': { hostFilter: '10.0.0.7' },
  denials: { permissionType: Permission.DENY },
  'the operation ALL': { operation: Operation.ALL },
  'every user': { principalFilter: 'User:*' },
  'a role': { principalFilter: 'Role:ops' },
  groups: { resourceTypeFilter: AclResource.GROUP },
  'the cluster': { resourceTypeFilter: AclResource.CLUSTER, resourceNameFilter: 'kafka-cluster' },
  'transactional ids': { resourceTypeFilter: AclResource.TRANSACTIONAL_ID },
  'the name *': { resourceNameFilter: '*' },
  'what covers a longer name': { resourceNameFilter: 'guardian', patternTypeFilter: Pattern.MATCH },
  prefixes: { patternTypeFilter: Pattern.PREFIXED },
  'one principal': { principalFilter: 'User:bob' },
  'any host as the entry says it': { hostFilter: '*', operation: Operation.READ },
  'what covers a name': { resourceNameFilter: 'guarded', patternTypeFilter: Pattern.MATCH },
  'what covers any name': { patternTypeFilter: Pattern.MATCH },
  everything: {},
};

function ofEachFilter<Request>(request: (one: Filter) => Request): Record<string, () => Request> {
  return Object.fromEntries(Object.entries(filters).map(([what, more]) => [what, () => request(filter(more))]));
}

const describeAcls = scenario(
  'describeAcls',
  ofEachFilter((one) => one),
);

const deleteAcls = scenario('deleteAcls', {
  'no filter': () => ({ filters: [] }),
  'two filters for one entry': () => ({ filters: [0, 1].map(() => filter({ hostFilter: '10.0.0.8' })) }),
  ...ofEachFilter((one) => ({ filters: [one] })),
});

type Names = Readonly<Record<string, string | null>>;

/** A quota that the run never approaches. */
const AMPLE = 1_000_000_000;

const entity = (names: Names) => Object.entries(names).map(([entityType, entityName]) => ({ entityType, entityName }));

/** A null limit removes the quota. */
const change = (names: Names, ...limits: [key: string, limit: number | null][]) => ({
  entity: entity(names),
  ops: limits.map(([key, limit]) => ({ key, value: limit ?? 0, remove: limit === null })),
});

function quotas(...given: Parameters<typeof change>): RequestBuilder<'alterClientQuotas'> {
  return () => ({ entries: [change(...given)], validateOnly: false });
}

const bytesIn = (limit: number | null = AMPLE): [string, number | null] => ['producer_byte_rate', limit];
const alice = { user: 'alice' };

const alterClientQuotas = scenario('alterClientQuotas', {
  'a user': quotas(alice, bytesIn(1000)),
  'a client id': quotas({ 'client-id': 'loader' }, ['consumer_byte_rate', 2000]),
  'both of them': quotas({ user: 'bob', 'client-id': 'loader' }, ['request_percentage', 12.5]),
  'the default user': quotas({ user: null }, bytesIn()),
  'the default client id of a user': quotas({ user: 'bob', 'client-id': null }, ['controller_mutation_rate', 0.5]),
  'an address': quotas({ ip: '10.0.0.7' }, ['connection_creation_rate', 5]),
  'the default address': quotas({ ip: null }, ['connection_creation_rate', AMPLE]),
  'two limits': quotas({ user: 'carol' }, bytesIn(1), ['consumer_byte_rate', 2]),
  'a removal': quotas({ user: 'carol' }, bytesIn(null)),
  'a removal of what is not set': quotas({ user: 'unknown' }, bytesIn(null)),
  'a removal of an unknown quota': quotas(alice, ['no_such_rate', null]),
  'no limits': quotas(alice),
  'only validated': () => ({ entries: [change({ user: 'dave' }, bytesIn())], validateOnly: true }),
  'no entity': quotas({}, bytesIn()),
  'an unknown type': quotas({ topic: 'web' }, bytesIn()),
  'an empty name': quotas({ user: '' }, bytesIn()),
  'an unknown quota': quotas(alice, ['no_such_rate', 1]),
  zero: quotas(alice, bytesIn(0)),
  'below zero': quotas(alice, bytesIn(-1)),
  'a fraction of a byte': quotas(alice, bytesIn(1.5)),
  'a good limit and a bad one': quotas(alice, ['consumer_byte_rate', 7], bytesIn(0)),
  'a quota twice': quotas(alice, bytesIn(1), bytesIn(2)),
  'the entity twice': () => ({ entries: [0, 1].map(() => change(alice, bytesIn(1000))), validateOnly: false }),
  'an address and a user': quotas({ ip: '10.0.0.7', user: 'alice' }, ['connection_creation_rate', 5]),
  'bytes of an address': quotas({ ip: '10.0.0.7' }, bytesIn()),
  'connections of a user': quotas(alice, ['connection_creation_rate', 5]),
  'too many connections': quotas({ ip: '10.0.0.7' }, ['connection_creation_rate', 2 ** 31]),
});

const [THIS, DEFAULT, ANY] = [0, 1, 2];
type Component = [entityType: string, matchType: number, match?: string];

function described(strict: boolean, ...all: Component[]): RequestBuilder<'describeClientQuotas'> {
  return () => ({
    components: all.map(([entityType, matchType, match = null]) => ({ entityType, matchType, match })),
    strict,
  });
}

const describeClientQuotas = scenario('describeClientQuotas', {
  everything: described(false),
  'strictly nothing': described(true),
  'a user': described(false, ['user', THIS, 'bob']),
  'strictly a user': described(true, ['user', THIS, 'bob']),
  'a user after rejected changes': described(true, ['user', THIS, 'alice']),
  'an unknown user': described(false, ['user', THIS, 'unknown']),
  'the default user': described(false, ['user', DEFAULT]),
  'any user': described(false, ['user', ANY]),
  'strictly any user': described(true, ['user', ANY]),
  'a client id': described(false, ['client-id', THIS, 'loader']),
  'both of them': described(true, ['user', THIS, 'bob'], ['client-id', THIS, 'loader']),
  'a user with any client id': described(true, ['user', THIS, 'bob'], ['client-id', ANY]),
  'an address': described(true, ['ip', THIS, '10.0.0.7']),
  'any address': described(false, ['ip', ANY]),
  'an address and a user': described(false, ['ip', ANY], ['user', ANY]),
  'a type twice': described(false, ['user', ANY], ['user', DEFAULT]),
  'an empty type': described(false, ['', ANY]),
  'an unknown type': described(false, ['topic', ANY]),
  'no name where one is needed': described(false, ['user', THIS]),
  'a name for the default': described(false, ['user', DEFAULT, 'alice']),
  'a name for any': described(false, ['user', ANY, 'alice']),
  'an unknown match type': described(false, ['user', 3]),
});

type Upsertion = RequestInputOf<'alterUserScramCredentials'>['upsertions'][number];
const [SHA_256, SHA_512] = [1, 2];

const upsertion = (more: Partial<Upsertion>): Upsertion => ({
  name: 'alice',
  mechanism: SHA_256,
  iterations: 4096,
  salt: Buffer.from('salt'),
  saltedPassword: Buffer.alloc(more.mechanism === SHA_512 ? 64 : 32, 7),
  ...more,
});

function credentials(
  set: Partial<Upsertion>[],
  ...gone: [string, number][]
): RequestBuilder<'alterUserScramCredentials'> {
  return () => ({ upsertions: set.map(upsertion), deletions: gone.map(([name, mechanism]) => ({ name, mechanism })) });
}

const alterUserScramCredentials = scenario('alterUserScramCredentials', {
  'a user': credentials([{}]),
  'the same again': credentials([{}]),
  'its other mechanism': credentials([{ mechanism: SHA_512, iterations: 8192 }]),
  nothing: credentials([]),
  'two users': credentials([{ name: 'bob' }, { name: 'carol' }]),
  'the most iterations': credentials([{ name: 'bob', iterations: 16_384 }]),
  'too many iterations': credentials([{ iterations: 16_385 }]),
  'too few iterations': credentials([{ iterations: 4095 }]),
  'iterations below zero': credentials([{ iterations: -1 }]),
  'an empty name': credentials([{ name: '' }]),
  'a name with a comma and an equals sign': credentials([{ name: 'a,b=c' }]),
  'mechanism 0': credentials([{ mechanism: 0 }]),
  'mechanism 3': credentials([{ mechanism: 3 }]),
  'a bad user beside a good one': credentials([{ name: 'dave' }, { name: 'erin', iterations: 1 }]),
  'a credential twice': credentials([{}, {}]),
  'both mechanisms at once': credentials([{}, { mechanism: SHA_512, iterations: 8192 }]),
  'set and removed': credentials([{}], ['alice', SHA_256]),
  'a removal': credentials([], ['carol', SHA_256]),
  'the removal again': credentials([], ['carol', SHA_256]),
  'a removal of the other mechanism': credentials([], ['bob', SHA_512]),
  'a removal twice': credentials([], ['bob', SHA_256], ['bob', SHA_256]),
  'a removal without a name': credentials([], ['', SHA_256]),
  'a removal of mechanism 0': credentials([], ['bob', 0]),
});

function users(...names: string[]): RequestBuilder<'describeUserScramCredentials'> {
  return () => ({ users: names.map((name) => ({ name })) });
}

const describeUserScramCredentials = scenario('describeUserScramCredentials', {
  all: () => ({ users: null }),
  'an empty list': users(),
  'a user with two mechanisms': users('alice'),
  'a user with one': users('bob'),
  'a user that was removed': users('carol'),
  'a user that was made beside a bad one': users('dave'),
  'a user that was rejected': users('erin'),
  'an unknown user': users('unknown'),
  'an empty name': users(''),
  'capital letters': users('Alice'),
  'a principal': users('User:alice'),
  'a star': users('*'),
  'a blank behind': users('alice '),
  'a name with a comma and an equals sign': users('a,b=c'),
  'that name as SCRAM escapes it': users('a=2Cb=3Dc'),
  'two users': users('bob', 'alice'),
  'a known and an unknown one': users('alice', 'unknown'),
  'a user twice': users('alice', 'alice'),
  'an unknown user twice': users('unknown', 'unknown'),
  'one twice and one once': users('alice', 'bob', 'alice'),
});

/** Each API that changes state runs before the API that describes it. */
export const securityScenarios = [
  createAcls,
  describeAcls,
  deleteAcls,
  alterClientQuotas,
  describeClientQuotas,
  alterUserScramCredentials,
  describeUserScramCredentials,
];
