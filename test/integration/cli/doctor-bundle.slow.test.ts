import { execFileSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startReady } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

const SECRETS = ['first-user-password', 'in-a-file-password', 'in-a-url-password', 'record-key-17', 'record-value-17'];

function unpack(file: string, ...names: string[]): string {
  return execFileSync('tar', ['-xzOf', file, ...names.map((name) => `moldau-bundle/${name}`)], { encoding: 'utf8' });
}

test('a bundle has no secret and no record, and can be taken without a quorum', async () => {
  await using nodes = new ProcessCluster();
  const [one, two, three] = await nodes.voters({
    'add.scram': 'SCRAM-SHA-512=[name=alice,password=first-user-password]',
    'sasl.jaas.config':
      'org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="in-a-file-password";',
    'schema.registry.url': 'http://reader:in-a-url-password@127.0.0.1:1',
    'log.level': 'debug',
  });
  await startReady(one, two, three);
  const client = await nodes.connect([one]);
  await client.admin.createTopic({ name: 'orders', replicationFactor: 3 });
  await client.producer().send({ topic: 'orders', key: 'record-key-17', value: 'record-value-17' });
  const file = join(nodes.directory, 'bundle.tar.gz');
  const take = async (...words: string[]) => {
    const result = await moldau(['doctor', '--bundle', file, ...words]);
    expect(result.stderr).toBe('');
    const all = unpack(file);
    for (const secret of SECRETS) expect(all).not.toContain(secret);
    expect(JSON.parse(unpack(file, 'metadata.json'))).toMatchObject({ topics: [{ name: 'orders' }], users: ['alice'] });
    return result;
  };

  expect(await take('--bootstrap', one.client)).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('of 3 nodes'),
  });
  expect(statSync(file).mode & 0o777).toBe(0o600);
  expect(unpack(file, 'doctor.txt')).toContain('nothing found');
  expect(unpack(file, 'node-3/log.jsonl')).toContain('"msg":"listening"');
  expect(unpack(file, 'node-3/metrics.txt')).toContain('moldau_');
  expect(JSON.parse(unpack(file, 'node-2/settings.json'))).toMatchObject({ 'node.id': '2', 'add.scram': '(hidden)' });
  expect(JSON.parse(unpack(file, 'node-2/node.json'))).toMatchObject({
    discovered: { nodeId: 2 },
    versions: {},
    disk: {},
  });

  await Promise.all([two.end(), three.end()]);
  await until('node 1 has no leader', async () => (await moldau(['doctor', '--as-node', one.file])).code === 1);
  expect((await take('--bootstrap', one.client)).stdout).toContain('only 1 of 3 voters responds');

  await one.end();
  await one.start();
  const began = performance.now();
  expect(await take('--as-node', one.file)).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('no active controller'),
  });
  expect(performance.now() - began).toBeLessThan(15_000);
  expect(unpack(file, 'missing.txt')).toContain(`node 3 at ${three.peer} did not respond`);
  const unwritable = await moldau(['doctor', '--as-node', one.file, '--bundle', join(file, 'x')]);
  expect(unwritable).toMatchObject({ code: 1, stderr: expect.stringContaining('cannot write the bundle') });
});

test('doctor fails on a static voter whose address the others have not learned', async () => {
  await using nodes = new ProcessCluster();
  const settings = { 'cluster.id': 'AAAAAAAAAAAAAAAAAAAAQQ', 'operations.version.enable': false };
  const [one, two, three] = await nodes.voters(settings);
  await startReady(one, two, three);
  await three.end();
  const moved = await nodes.add(3, settings);
  moved.configure({ 'log.dirs': three.dir, 'controller.quorum.voters': `1@${one.peer},2@${two.peer},3@${moved.peer}` });
  await startReady(moved);
  const { code, stdout } = await moldau(['doctor', '--bootstrap', one.client, '--json']);
  expect(JSON.parse(stdout).problems.join()).toContain(
    `voter 3 is at ${moved.peer}, but its address is ${three.peer} on nodes 1, 2`,
  );
  expect(code).toBe(1);
});
