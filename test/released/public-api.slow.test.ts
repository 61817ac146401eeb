// public-api.json is the API of the last release. Only a release replaces it: see docs/development/releasing.md.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { ApiReport } from '../../scripts/public-api/api-report.ts';
import { findBreakingChanges } from '../../scripts/public-api/find-breaking-changes.ts';
import { inspectApi, type Overlay } from '../../scripts/public-api/inspect-api.ts';
import { ReportBuilder } from '../../scripts/public-api/report-builder.ts';

const root = join(import.meta.dirname, '../..');
const read = (path: string) => readFileSync(join(root, path), 'utf8');
const released = JSON.parse(read('test/released/public-api.json')) as ApiReport;

type Edit = readonly [file: string, from: string, to: string, ...reported: string[]];

/** Each edit of a source file is followed by the changes that must be reported for it. Compatible edits have none. */
const edits: readonly Edit[] = [
  [
    'client/src/index.ts',
    'export { bootstrapAddresses }',
    'export {}',
    'moldau no longer exports the value bootstrapAddresses',
  ],
  ['client/src/index.ts', 'export { Admin }', 'export type { Admin }', 'moldau no longer exports the value Admin'],
  ['client/src/admin.ts', '  quotaUse(options', '  quotaUsage(options', 'Admin.quotaUse was removed'],
  [
    'client/src/admin.ts',
    'listUsers(options: CallOptions = {})',
    'listUsers(options: CallOptions)',
    'Admin.listUsers(options) is now required',
  ],
  [
    'client/src/admin.ts',
    'listRoles(options: CallOptions = {})',
    'listRoles()',
    'Admin.listRoles(options) was removed',
  ],
  [
    'client/src/admin.ts',
    'Promise<Quota[]>',
    'Promise<readonly Quota[]>',
    'Admin.listQuotas() changed from Array to ReadonlyArray',
  ],
  [
    'client/src/admin.ts',
    'deleteGroups(groups: readonly string[]',
    'deleteGroups(groups: string[]',
    'Admin.deleteGroups(groups) changed from ReadonlyArray to Array',
  ],
  ['client/src/admin/admin-contract.ts', 'readonly configs?:', 'readonly settings?:', 'NewTopic.configs was removed'],
  [
    'client/src/admin/admin-contract.ts',
    'readonly partitions?:',
    'readonly partitions:',
    'NewTopic.partitions is now required',
  ],
  [
    'client/src/admin/admin-contract.ts',
    'interface NewTopic {',
    'interface NewTopic { owner: string;',
    'NewTopic.owner is new and required',
  ],
  ['client/src/admin/cluster-contract.ts', '  lastKnownElr: number[];', '', 'Partition.lastKnownElr was removed'],
  ['client/src/admin/cluster-contract.ts', '  isr:', '  readonly isr:', 'Partition.isr is now readonly'],
  [
    'client/src/admin/cluster-contract.ts',
    '  rack: string',
    '  rack: string | null',
    'Broker.rack may now also be null',
  ],
  ['client/src/admin/cluster-contract.ts', '  sensitive:', '  sensitive?:', 'ConfigEntry.sensitive is now optional'],
  [
    'client/src/admin/security-contract.ts',
    " | 'NoAuthorizer'",
    '',
    "AccessExplanation.rule no longer includes 'NoAuthorizer'",
  ],
  ['testing/src/test-cluster.ts', 'async kill(', 'async crash(', 'TestCluster.kill was removed'],
  [
    'testing/src/moldau-container.ts',
    '  getBootstrapServers(',
    '  getBrokers(',
    'StartedMoldauContainer.getBootstrapServers was removed',
  ],

  ['client/src/admin.ts', 'groupOffsets(group: string,', 'groupOffsets(id: string | number,'],
  [
    'client/src/admin.ts',
    'deleteTopics(names: readonly (string | Topic)[]',
    'deleteTopics(names: Iterable<string | Topic>',
  ],
  [
    'client/src/admin.ts',
    'describeQuorum(options: CallOptions = {}',
    'describeQuorum(options: CallOptions = {}, more?: 1',
  ],
  ['client/src/admin/admin-contract.ts', 'interface CallOptions {', 'interface CallOptions { priority?: number;'],
  ['client/src/admin/admin-contract.ts', 'interface TopicResult {', 'interface TopicResult { owner: string;'],
  ['client/src/admin/cluster-contract.ts', 'ReplicaProgress', 'RenamedProgress'],
  ['client/src/admin/group-contract.ts', "'classic' | 'consumer'", "'classic' | 'consumer' | 'share'"],
];

function breakingChanges(overlay: Overlay): string[] {
  return findBreakingChanges(released, inspectApi(root, ReportBuilder.build, overlay));
}

test('the public API differs from the released one only by additions', () => {
  expect(Object.keys(released.entryPoints)).toEqual(['moldau', 'moldau/testing', 'moldau/testcontainers']);
  expect(breakingChanges({})).toEqual([]);
});

test('removals, renames and incompatible types are reported, and additions are not', () => {
  const overlay: Record<string, string> = {};
  for (const [file, from, to] of edits) {
    const path = `packages/${file}`;
    const text = overlay[path] ?? read(path);
    expect(text, path).toContain(from);
    overlay[path] = text.replaceAll(from, to);
  }
  expect(breakingChanges(overlay)).toEqual(edits.flatMap(([, , , ...reported]) => reported).sort());
});
