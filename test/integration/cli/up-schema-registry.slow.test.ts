import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { securityFiles } from '../../../packages/cli/src/cluster/security-files.ts';
import { runAsProcess, start } from '../../kit/programs/moldau.ts';
import { listSubjects, registerSubject } from '../../kit/schema-registry.ts';

let home: string;
let supervisor: ChildProcess | undefined;
let stderr: Promise<Buffer[]>;

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'moldau-up-registry-'));
});

afterEach(async () => {
  await down();
  rmSync(home, { recursive: true, force: true });
});

const run = (line: string) => runAsProcess([...line.split(' '), '--dir', home]);

/** Resolves to what the command prints when the cluster is ready. */
async function up(options: string): Promise<string> {
  supervisor = start(['up', '--dir', home, '--port', '0', ...options.split(' ')]);
  stderr = supervisor.stderr!.toArray();
  const [first] = await Promise.race([once(supervisor.stdout!, 'data'), once(supervisor, 'close')]);
  if (!Buffer.isBuffer(first)) throw new Error(`moldau up ended: ${(await stderr).join('')}`);
  return String(first);
}

async function down(): Promise<void> {
  if (supervisor?.exitCode !== null) return;
  supervisor.kill('SIGTERM');
  await once(supervisor, 'close');
}

test('a directory keeps its registry when it is secured, and an added node serves it too', async () => {
  const url = /^schema registry (http:\S+)\nready in/m.exec(await up('--nodes 1 --schema-registry'))![1]!;
  await registerSubject(url, 'orders-value');

  expect(await run('secure')).toMatchObject({ code: 0 });
  const { authority, password } = securityFiles(home);
  const ca = readFileSync(authority);
  const admin = { ca, auth: `admin:${readFileSync(password('admin'), 'utf8').trim()}` };
  const secured = url.replace('http:', 'https:');
  await expect(listSubjects(secured, { ca })).rejects.toThrow(/^401/);
  expect(await listSubjects(secured, admin)).toEqual(['orders-value']);
  await down();

  const [first, added] = JSON.parse(await up('--nodes 2 --json')).schemaRegistry.split(',');
  await registerSubject(added, 'payments-value', admin);
  expect(await listSubjects(first, admin)).toEqual(['orders-value', 'payments-value']);
});

test('the setting turns the registry on at an assigned port, and --no-schema-registry turns it off', async () => {
  const options = '--nodes 1 --json --set schema.registry.listener=127.0.0.1:0';
  expect(await listSubjects(JSON.parse(await up(options)).schemaRegistry)).toEqual([]);
  await down();
  expect((await stderr).join('')).toMatch(/schema.registry.listener is not used: .*--schema-registry-port/);
  expect(await up(`${options} --no-schema-registry`)).not.toContain('schemaRegistry');
});

test('a taken port and contradictory options are rejected before anything is written', async () => {
  await using server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const line = `up --nodes 1 --port 0 --schema-registry-port ${port}`;
  expect(await run(line)).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(`127.0.0.1:${port} is in use; .*--schema-registry-port`),
  });
  expect((await run(`${line} --no-schema-registry`)).stderr).toContain('cannot be combined');
  expect(readdirSync(home)).toEqual([]);
});
