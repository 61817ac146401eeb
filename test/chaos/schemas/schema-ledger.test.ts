import { expect, test } from 'vitest';
import { EXCLUSIVE, SchemaLedger, type Version } from './schema-ledger.ts';

const live = { subject: `${EXCLUSIVE}1`, version: 1, id: 1, schema: '["int"]' };
const removed = { subject: 'removed', version: 1, id: 2, schema: '["long"]' };
const unacknowledged = { subject: 'other', version: 1, id: 3, schema: '["null"]' };

test.each<[string, Version[]]>([
  ['the id 2 names both', [live, { ...unacknowledged, id: 2 }]],
  ['has both the ids 2 and 3', [live, { ...unacknowledged, schema: '[ "long" ]' }]],
  ['has both the ids 1 and 3', [{ ...unacknowledged, subject: live.subject }]],
  ['is incompatible', [live, { ...unacknowledged, subject: live.subject, version: 2 }]],
  ['references the deleted', [live, { ...unacknowledged, references: [removed] }]],
  ['is absent, but must be live', []],
  ['is soft-deleted, but must be absent', [live, { ...removed, deleted: true }]],
])('the ledger reports: %s', (violation, listed) => {
  const ledger = new SchemaLedger();
  for (const version of [live, removed]) ledger.registered(version);
  ledger.expect(removed, 'absent');
  ledger.verify([live]);
  expect(() => ledger.verify(listed)).toThrow(violation);
});
