import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

test('a plan says that it cannot see which brokers lack the object store', async () => {
  const settings = { 'authorizer.class.name': 'moldau', 'allow.everyone.if.no.acl.found': true };
  await using cluster = await startCluster({ brokers: 2, settings });
  const { admin } = await cluster.client();
  await admin.createTopic({ name: 'web', assignment: [[1]] });
  const plan = () => moldau('reassign topic web --replication-factor 2'.split(' '), '', cluster.bootstrap);
  const notice = 'without Describe on the cluster';
  expect(await plan()).toMatchObject({ code: 0, stderr: expect.not.stringContaining('cannot avoid') });

  const acl = { principal: 'User:ANONYMOUS', resourceType: 'cluster' } as const;
  await admin.addAcls([
    { ...acl, operation: 'alter' },
    { ...acl, operation: 'describe', permission: 'deny' },
  ]);
  await until('the ACL applies', () =>
    admin.storage.status().then(
      () => false,
      () => true,
    ),
  );
  expect(await plan()).toMatchObject({ code: 0, stderr: expect.stringContaining(notice) });
});
