import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CHECKSUM_ADDON } from '../../scripts/compile-checksum.ts';
import { brokenLinks, codeOf } from '../kit/package/pages.ts';
import { RUNNER_TIMEOUT, sharedProject } from './shared-project.ts';
import { startUp } from './start-up.ts';

const project = sharedProject();

function run(command: string, ...words: string[]): string {
  return execFileSync(command, words, { cwd: project, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
}

test('the client alone reaches a cluster, and the cluster keeps its topics over a restart', async () => {
  const { bootstrap, stop } = await startUp(project);
  run('npx', 'moldau', 'topics', 'create', 'orders', '--bootstrap', bootstrap);
  expect(run('npx', 'moldau', 'topics', 'list', '--bootstrap', bootstrap)).toContain('orders');
  const alone = `import { connect } from '@moldau/client';
    const client = await connect({ bootstrap: '${bootstrap}' });
    console.log((await client.admin.metadata()).topics.length > 0);
    await client.close();`;
  expect(run('node', '--input-type=module', '--eval', alone)).toBe('true\n');
  await stop();

  const again = await startUp(project);
  expect(run('npx', 'moldau', 'topics', 'list', '--bootstrap', again.bootstrap)).toContain('orders');
  await again.stop();
});

test.runIf(process.platform === 'linux' && process.arch === 'x64')('both packages use the fast checksum', async () => {
  const { bootstrap, stop } = await startUp(project);
  run('npx', 'moldau', 'topics', 'create', 'sums', '--bootstrap', bootstrap);
  for (const name of ['moldau', '@moldau/client']) {
    const sends = `import { readFileSync } from 'node:fs';
      import { connect } from '${name}';
      const client = await connect({ bootstrap: '${bootstrap}' });
      await client.producer().send({ topic: 'sums', value: 'one' });
      await client.close();
      console.log(readFileSync('/proc/self/maps', 'utf8'));`;
    expect(run('node', '--input-type=module', '--eval', sends)).toContain(`node_modules/${name}/${CHECKSUM_ADDON}`);
  }
  await stop();
});

test('the example in the README of each package works, and its links resolve', async () => {
  const { bootstrap, stop } = await startUp(project);
  for (const name of ['moldau', '@moldau/client']) {
    const folder = join(project, 'node_modules', name);
    expect(brokenLinks(folder)).toEqual([]);
    for (const program of codeOf(join(folder, 'README.md'), 'js'))
      expect(run('node', '--input-type=module', '--eval', program.replace('127.0.0.1:9092', bootstrap))).toBe('0\n');
    for (const commands of codeOf(join(folder, 'README.md'), 'sh'))
      run('sh', '-c', `set -e; export MOLDAU_BOOTSTRAP=${bootstrap}\n${commands.replace(/^npx moldau up.*$/m, '')}`);
  }
  await stop();
});

test.each([
  ['import', 'moldau', 'moldau/testing'],
  ['import', 'moldau/testing', 'moldau'],
  ['require', 'moldau', 'moldau/testing'],
  ['require', 'moldau/testing', 'moldau'],
])('the client of a test cluster has the classes of the SDK: %s of %s, then %s', (load, first, second) => {
  const program = `const require = process.getBuiltinModule('module').createRequire(process.cwd() + '/');
    const { startCluster, Cluster, MoldauError } = { ...(await ${load}('${first}')), ...(await ${load}('${second}')) };
    const cluster = await startCluster({ brokers: 1 });
    const error = await cluster.records('none').catch((error) => error);
    console.log((await cluster.client()) instanceof Cluster, error instanceof MoldauError);
    await cluster.stop();`;
  expect(run('node', '--input-type=module', '--eval', program)).toBe('true true\n');
});

test.each(['import', 'require'])('a test cluster has a console that filters records: %s', (load) => {
  const program = `const require = process.getBuiltinModule('module').createRequire(process.cwd() + '/');
    const cluster = await (await ${load}('moldau/testing')).startCluster({ brokers: 1 });
    const headers = { 'content-type': 'application/json' };
    const post = (path, body) =>
      fetch('http://' + cluster.http[0] + '/api/v1/' + path, { method: 'POST', headers, body: JSON.stringify(body) });
    await post('topics', { name: 'web' });
    await post('topics/web/records', { value: '{"status":502}' });
    console.log(await (await post('topics/web/search', { where: 'value.status >= 500' })).text());
    await cluster.stop();`;
  expect(run('node', '--input-type=module', '--eval', program)).toContain('"matched":1');
});

test('three test files share a cluster', () => {
  const said = run('npx', 'vitest', 'run', '--root', 'shared', RUNNER_TIMEOUT);
  const topics = /^topics: (.*)$/m.exec(said)?.[1]?.split(',').sort();
  expect(topics).toEqual(['bills', 'clicks', 'orders']);
});

test('a project with testcontainers can import MoldauContainer', () => {
  const program = `import { MoldauContainer } from 'moldau/testcontainers';
    import { GenericContainer } from 'testcontainers';
    console.log(new MoldauContainer() instanceof GenericContainer);`;
  expect(run('node', '--input-type=module', '--eval', program)).toBe('true\n');
});
