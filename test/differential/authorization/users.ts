import {
  type AclEntry,
  AclResource,
  CLUSTER_NAME,
  OPERATIONS_OF,
  Operation,
  Pattern,
  Permission,
  wordOf,
} from '@moldau/security';

const { TOPIC, GROUP, CLUSTER, TRANSACTIONAL_ID } = AclResource;
const { ALLOW, DENY } = Permission;

/** A topic that only the super user may access. */
export const HIDDEN_TOPIC = 'hidden';
/** These users send every version of a request. The other users send only the newest. */
export const PLAIN_USERS = ['present', 'missing', 'denied'];

type Rule = Omit<AclEntry, 'principal'>;

const types = [TOPIC, GROUP, CLUSTER, TRANSACTIONAL_ID];

function rule(permissionType: number, operation: number, resourceType: number, more: Partial<Rule> = {}): Rule {
  const resourceName = resourceType === CLUSTER ? CLUSTER_NAME : '*';
  return { permissionType, operation, resourceType, resourceName, patternType: Pattern.LITERAL, host: '*', ...more };
}

const onAll = (permission: number, more: Partial<Rule> = {}) =>
  types.map((type) => rule(permission, Operation.ALL, type, more));

/**
 * For each permission, one user has only that permission and one has all others. This detects an API that checks the
 * wrong one.
 */
const bySinglePermission = types.flatMap((type) =>
  Object.values(Operation)
    .filter((operation) => OPERATIONS_OF[type]! & (1 << operation))
    .flatMap((operation): [string, Rule[]][] => {
      const name = `${wordOf(Operation, operation)}_${wordOf(AclResource, type)}`;
      return [
        [`only_${name}`, [rule(ALLOW, operation, type)]],
        [`but_${name}`, [...onAll(ALLOW), rule(DENY, operation, type)]],
      ];
    }),
);

const rulesByUser = new Map<string, Rule[]>([
  ['present', onAll(ALLOW)],
  ['missing', []],
  ['denied', [...onAll(ALLOW), ...onAll(DENY)]],
  ['here', onAll(ALLOW, { host: '127.0.0.1' })],
  ['elsewhere', onAll(ALLOW, { host: '10.0.0.7' })],
  ['in_range', onAll(ALLOW, { host: '127.0.0.0/9' })],
  ['out_of_range', onAll(ALLOW, { host: '127.128.0.0/9' })],
  [
    'prefixed',
    [TOPIC, GROUP, TRANSACTIONAL_ID].map((type) =>
      rule(ALLOW, Operation.ALL, type, { resourceName: 'pre', patternType: Pattern.PREFIXED }),
    ),
  ],
  ['no_cluster', onAll(ALLOW).filter(({ resourceType }) => resourceType !== CLUSTER)],
  ...bySinglePermission,
]);

export const users = [...rulesByUser.keys()];

export const entries: readonly AclEntry[] = [
  ...[...rulesByUser].flatMap(([user, rules]) => rules.map((one) => ({ ...one, principal: `User:${user}` }))),
  { ...rule(DENY, Operation.ALL, TOPIC, { resourceName: HIDDEN_TOPIC }), principal: 'User:*' },
];
