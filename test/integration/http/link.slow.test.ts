import { statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeStage } from '../../../packages/cli/src/secure/write-secrets.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { HttpClient } from '../../kit/http-client.ts';
import { moldau } from '../../kit/programs/moldau.ts';

test('the link of moldau console opens each node with its own token, a controller alone too', async () => {
  const options = ['--controllers', '1', '--brokers', '1', '--set', 'console.access=token'];
  await using cluster = await ProcessCluster.up(options, { quiet: true });
  const { directory, nodes } = cluster;
  const links = (await moldau(['console', '--dir', directory])).stdout.trimEnd().split('\n');
  expect(links).toEqual(nodes.map(({ http }) => expect.stringMatching(`^http://${http}/#token=[\\w-]{32}$`)));
  const at = nodes.findIndex((node) => !node.roles.includes('broker'));
  expect(statSync(join(nodes[at]!.dir, 'console.token')).mode & 0o777).toBe(0o600);

  const showing = (link: string) => new HttpClient(nodes[at]!.http, { authorization: `Bearer ${link.split('=')[1]}` });
  expect((await showing(links[1 - at]!).send('GET topics')).status).toBe(401);
  const api = showing(links[at]!);
  await api.json('POST topics', { name: 'web', partitions: 1 });
  expect((await api.json('POST topics/web/records', { value: 'tea' })).results).toEqual([{ partition: 0, offset: 0 }]);
  expect((await api.search('web', { where: 'value == "tea"' })).records).toHaveLength(1);
  expect(await api.json('GET cluster')).toMatchObject({ brokers: 1, topics: 1, findings: [] });

  writeStage(directory, 'secured');
  const secured = (await moldau(['console', '--dir', directory])).stdout;
  expect(secured).toBe(nodes.map(({ http }) => `https://${http}/\n`).join(''));

  const { id } = nodes[1 - at]!;
  await moldau(['node', 'kill', String(id), '--dir', directory]);
  await expect
    .poll(async () => (await api.json('GET cluster')).findings[0]?.command)
    .toBe(`moldau node start ${id} --dir ${directory}`);
});
