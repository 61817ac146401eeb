import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unpackFormerVersion } from '../kit/clusters/former-version.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { until } from '../kit/until.ts';

test('an earlier release, which would accept writes to mirror topics, rejects format 10', async () => {
  await using nodes = new ProcessCluster();
  const archive = new URL('format-10.tar.gz', import.meta.url).pathname;
  expect(spawnSync('tar', ['-xzf', archive, '-C', nodes.directory]).status).toBe(0);
  const node = await nodes.add(1, { 'log.dirs': join(nodes.directory, 'copy') });
  await node.start({ program: unpackFormerVersion(join(nodes.directory, 'former'), 6) });
  await until('the earlier release has exited', () => !node.isRunning);
  expect(node.log).toContain('with mirrors, which need a later version of Moldau');
});
