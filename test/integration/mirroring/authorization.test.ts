import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Logger } from '@moldau/core';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { PASSWORD, SECURED, userOf } from '../../kit/plain-users.ts';

test('a mirror needs Alter on the cluster, is audited, and offers ACLs', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'moldau-mirror-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const keys = join(folder, 'keys');
  writeFileSync(keys, 'k'.repeat(32));
  const lines: string[] = [];
  const log = (line: string, fields?: object) => void lines.push(`${line} ${JSON.stringify(fields)}`);
  const logger: Logger = { debug: log, info: log, warn: log, error: log, child: () => logger };
  await using source = await startCluster({ brokers: 1, settings: SECURED });
  await using target = await startCluster({ brokers: 1, logger, settings: { ...SECURED, 'mirror.secret.file': keys } });
  const { admin: there } = await userOf(source, 'root');
  const [{ admin: root }, { admin: viewer }] = [await userOf(target, 'root'), await userOf(target, 'viewer')];
  await there.createTopics([{ name: 'orders' }, { name: 'other' }]);
  const read = { principal: 'User:app', operation: 'read', resourceType: 'topic' };
  await there.addAcls([
    ...['orders', 'other', '*'].map((resourceName) => ({ ...read, resourceName })),
    ...['ord', 'oth'].map((resourceName) => ({ ...read, resourceName, pattern: 'prefixed' })),
    { ...read, resourceType: 'group', resourceName: 'billing' },
    { ...read, resourceType: 'group', resourceName: 'bil', pattern: 'prefixed' },
    // These limit an ACL that is copied, although the mirror has no such topic or group.
    { ...read, permission: 'deny', resourceName: 'pii.', pattern: 'prefixed' },
    { ...read, permission: 'deny', resourceName: 'salaries' },
    { ...read, permission: 'deny', resourceType: 'group', resourceName: 'bills' },
    { ...read, permission: 'deny', resourceType: 'group', resourceName: 'unrelated' },
  ]);
  const mirror = (password: string) => ({
    name: 'old',
    bootstrapServers: [source.bootstrap],
    topics: ['orders'],
    groups: ['bil', 'billing'],
    prefix: 'eu.',
    security: { sasl: { mechanism: 'PLAIN', username: 'root', password } as const },
  });
  await expect(root.createMirror(mirror('hunter3'))).rejects.toThrow(/authentication/i);
  await root.createMirror(mirror(PASSWORD));

  const denied = { error: 'CLUSTER_AUTHORIZATION_FAILED' };
  await expect(viewer.describeMirrors()).rejects.toMatchObject(denied);
  await root.addAcls([{ principal: 'User:viewer', operation: 'describe', resourceType: 'cluster' }]);
  expect(await viewer.describeMirrors()).toMatchObject([{ name: 'old', securityProtocol: 'SASL_PLAINTEXT' }]);
  const calls = [
    () => viewer.createMirror({ ...mirror(PASSWORD), name: 'new' }, { validateOnly: true }),
    () => viewer.alterMirror('old', {}),
    () => viewer.pauseMirror('old'),
    () => viewer.verifyMirror('old'),
    () => viewer.promoteMirror('old'),
    () => viewer.failOverMirror('old'),
    () => viewer.listSourceAcls('old'),
    () => viewer.deleteMirror('old'),
  ];
  for (const call of calls) await expect(call()).rejects.toMatchObject(denied);

  const acls = await root.listSourceAcls('old');
  expect(acls.map(({ resourceName, pattern }) => `${pattern} ${resourceName}`)).toEqual([
    'prefixed bil',
    'literal billing',
    'literal bills',
    'prefixed eu.',
    'prefixed eu.ord',
    'literal eu.orders',
    'prefixed eu.pii.',
    'literal eu.salaries',
  ]);
  await root.addAcls(acls);
  expect(await root.promoteMirror('old')).toMatchObject({ promoted: ['eu.orders'] });
  expect(lines.filter((line) => /User:root .* request = \w*Mirror/.test(line))).toEqual([
    expect.stringContaining('INVALID_CONFIG: create mirror old'),
    expect.stringContaining('NONE: create mirror old'),
    expect.stringContaining('NONE: promote in mirror old: eu.orders'),
  ]);
  expect(lines.join() + JSON.stringify(await root.describeMirrors())).not.toContain('hunter');
});
