// A command that cannot print all that it should fails, and names the cause.
import { execFile } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';

const launcher = join(import.meta.dirname, '../../../packages/cli/bin/moldau');

/** Runs a shell line in which `$0` is the command, and resolves to its exit code and all that it has printed. */
async function shell(line: string, env: Record<string, string>): Promise<[number, string]> {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'moldau-output-'));
  const options = { cwd: directory.path, env: { ...process.env, ...env } };
  return await new Promise((resolve) => {
    execFile('sh', ['-c', line, launcher], options, (error, stdout, stderr) =>
      resolve([Number(error?.code ?? 0), stdout + stderr]),
    );
  });
}

test('consume fails if its last write to a file is cut short, and leaves those records to its group', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  await client.admin.createQueue({ group: 'workers', topics: ['orders'] });
  await client.producer().send({ topic: 'orders', value: 'x'.repeat(10_000) });
  for (const how of ['--from-beginning', '--from-beginning --group readers', '--queue workers']) {
    const words = `consume orders --max-messages 1 ${how}`;
    const env = { MOLDAU_BOOTSTRAP: cluster.bootstrap, NODE_DISABLE_COMPILE_CACHE: '1' };
    const result = await shell(`ulimit -f 4; exec "$0" ${words} > orders.txt`, env);
    expect(result).toEqual([1, expect.stringMatching(/^moldau: the output cannot be written: EFBIG.*\n$/)]);
    expect((await moldau(words.split(' '), '', cluster.bootstrap)).stdout).toHaveLength(10_001);
  }
});

test('consume --timeout does not take the pause of a quota for the end of the topic', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  const run = (line: string) => moldau(line.split(' '), '', cluster.bootstrap);
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  for (let sent = 0; sent < 4; sent++) await client.producer().send({ topic: 'orders', value: 'x'.repeat(899_999) });
  expect(await run('quotas set --default-client consumer_byte_rate=300KB')).toMatchObject({ code: 0 });
  const { code, stdout } = await run('consume orders --from-beginning --timeout 200ms');
  expect([code, stdout.length]).toEqual([0, 3_600_000]);
});

test.each(['grpc describe', 'server node.properties'])(
  '%s names the option that forbids code generation',
  async (words) => {
    const env = { NODE_OPTIONS: '--disallow-code-generation-from-strings' };
    const settings = 'log.dirs=data\\nlisteners=PLAINTEXT://127.0.0.1:0\\n';
    const [code, output] = await shell(`printf '${settings}' > node.properties; exec "$0" ${words}`, env);
    expect([code > 0, output]).toEqual([true, expect.stringContaining('remove the option from the command line')]);
    expect(output).not.toMatch(/native binary/);
  },
);
