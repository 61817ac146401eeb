import type { Settings } from './setting.ts';

/** Authorization and the audit log. */
export const accessSettings = {
  'authorizer.class.name': {
    type: 'string',
    default: '',
    form: {
      pattern:
        /^(?:moldau|org\.apache\.kafka\.metadata\.authorizer\.StandardAuthorizer|kafka\.security\.authorizer\.AclAuthorizer)$/,
      says: "Java classes cannot be loaded; use moldau, which behaves like Kafka's StandardAuthorizer",
    },
    meaning:
      "Enables authorization. Accepts `moldau`, or the class name of Kafka's StandardAuthorizer or AclAuthorizer. If empty, every request is allowed.",
  },
  'super.users': {
    type: 'string',
    default: '',
    form: {
      pattern: /^(?!(?:.*;)?\s*(?:Role:|[^;:\s][^;:]*(?:;|$)))/s,
      says: 'write users as User:admin;User:ops; roles are not allowed',
    },
    meaning: 'Principals that may perform any operation, even if an ACL denies it. Separate them with `;`.',
  },
  'allow.everyone.if.no.acl.found': {
    type: 'boolean',
    default: false,
    meaning: 'Whether every principal may access a resource that no ACL matches.',
  },
  'role.members': {
    type: 'list',
    default: [],
    scope: 'cluster-wide',
    form: { pattern: /^[^:\s]+:(?!User:)\S/, says: 'each must be ROLE:USER, such as ops:alice' },
    moldauOnly: true,
    meaning:
      'Role assignments as ROLE:USER pairs, such as `ops:alice,ops:bob`. Changing them requires the Alter permission on the cluster.',
  },
  'audit.log': {
    type: 'enum',
    default: 'denied',
    allowed: ['denied', 'all', 'off'],
    moldauOnly: true,
    meaning:
      'Which authorization decisions are written to the audit log. Administrative changes and failed authentications are always written.',
  },
} as const satisfies Settings;
