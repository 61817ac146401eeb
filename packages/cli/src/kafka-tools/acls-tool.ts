import type { Tool } from './tool.ts';

const RESOURCES = ['topic', 'group', 'transactional-id', 'resource-pattern-type'];
const ENTRIES = ['allow-principal', 'deny-principal', 'allow-host', 'deny-host', 'operation'];
const ROLES = ['producer', 'consumer', 'idempotent'];

export const aclsTool: Tool = {
  flags: ['add', 'remove', 'list', 'cluster', ...ROLES, 'force'],
  values: [...RESOURCES, ...ENTRIES, 'principal'],
  ignoredAfter: { cluster: 'kafka-cluster' },
  translate(given) {
    const ofChanges = [...RESOURCES, 'cluster', ...ENTRIES, ...ROLES, 'force'];
    const action = given.action({
      add: ofChanges,
      remove: ofChanges,
      list: [...RESOURCES, 'cluster', 'principal', 'force'],
    });
    return async (connection) => (await import('./acl-actions.ts'))[action](connection, given);
  },
};
