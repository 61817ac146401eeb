import type { Settings } from './setting.ts';

/** Who may do what, and what is written about it. */
export const accessSettings = {
  'authorizer.class.name': {
    type: 'string',
    default: '',
    form: {
      pattern:
        /^(?:moldau|org\.apache\.kafka\.metadata\.authorizer\.StandardAuthorizer|kafka\.security\.authorizer\.AclAuthorizer)$/,
      says: "Java's classes cannot be loaded; write moldau, which judges as Kafka's StandardAuthorizer does",
    },
    meaning:
      "Turns access control on: `moldau`, or Kafka's StandardAuthorizer or AclAuthorizer. Empty: all is allowed.",
  },
  'super.users': {
    type: 'string',
    default: '',
    form: {
      pattern: /^(?!(?:.*;)?\s*(?:Role:|[^;:\s][^;:]*(?:;|$)))/s,
      says: 'write users as User:admin;User:ops, and no role',
    },
    meaning: 'Principals that may do everything, even against a Deny; parted by `;`.',
  },
  'allow.everyone.if.no.acl.found': {
    type: 'boolean',
    default: false,
    meaning: 'Whether everybody may use a resource that no entry covers.',
  },
  'role.members': {
    type: 'list',
    default: [],
    scope: 'cluster-wide',
    form: { pattern: /^[^:\s]+:(?!User:)\S/, says: 'each is a role and the name of a user, as ops:alice' },
    meaning: 'Who has which role, as `ops:alice,ops:bob`. To change it takes Alter on the cluster.',
  },
  'audit.log': {
    type: 'enum',
    default: 'denied',
    allowed: ['denied', 'all', 'off'],
    meaning: 'Which verdicts of access control are logged. Changes and refused logins always are.',
  },
} as const satisfies Settings;
