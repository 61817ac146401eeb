// ways-to-install.test.ts checks the types of `moldau/connectors` in a project without `pg`.
import { readFileSync } from 'node:fs';
import { WAIT } from '@moldau/test-kit';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Postgres } from '../kit/postgres/postgres.ts';
import { runProgram } from '../kit/run-program.ts';
import { PG_VERSIONS, projectWithPg } from './project-with-pg.ts';
import { sharedProject } from './shared-project.ts';

interface Output {
  readonly own: string;
  readonly captured: unknown;
  readonly files: readonly string[];
}

const withoutPg = sharedProject();
let cluster: TestCluster;
let postgres: Postgres;
const servers = new AsyncDisposableStack();
afterAll(() => servers.disposeAsync());
beforeAll(async () => {
  cluster = servers.use(await startCluster({ brokers: 1 }));
  postgres = servers.use(await Postgres.start());
  await postgres.query("CREATE TABLE drinks (name text PRIMARY KEY); INSERT INTO drinks VALUES ('water')");
});

async function runConnectors(cwd: string, ways: readonly string[]): Promise<Output> {
  const words = ['connectors.mjs', ...ways, cluster.bootstrap, postgres.url];
  const options = { cwd, env: { NODE_PATH: '' }, timeoutMs: WAIT.timeout };
  return JSON.parse(String(await runProgram(process.execPath, words, options)));
}

test.each([
  ['import', 'import'],
  ['require', 'require'],
  ['import', 'require'],
])("the runners need no pg or lmdb, and throw the SDK's errors: %s of the SDK, %s of the library", async (...ways) => {
  const { own, captured, files } = await runConnectors(withoutPg, ways);
  expect(own).toBe('tea');
  expect(captured).toMatch(/needs the package pg.*npm install pg/);
  // esbuild precedes each module with its path.
  const modules = files.flatMap((file) => readFileSync(new URL(file), 'utf8').match(/^\/\/ \S+$/gm) ?? []);
  expect(modules).toContain('// packages/connectors/src/errors.ts');
  expect([...files, ...modules].filter((path) => /node_modules\/(?:pg|@?lmdb)\b/.test(path))).toEqual([]);
  // jest has no dynamic import.
  expect(readFileSync(`${withoutPg}/node_modules/moldau/lib/connectors.cjs`, 'utf8')).not.toMatch(/\bimport\(/);
});

test.each(PG_VERSIONS)("the CommonJS library takes a snapshot with the project's pg %s", async (version) => {
  const { captured } = await runConnectors(projectWithPg(version), ['require', 'require']);
  expect(captured).toMatchObject({ op: 'r', after: { name: 'water' } });
});
