import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { WAIT } from '@moldau/test-kit';
import { build, type Format } from 'esbuild';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { CHECKSUM_ADDON } from '../../scripts/compile-checksum.ts';
import { sharedProject } from './shared-project.ts';
import { type StartedCluster, startUp } from './start-up.ts';

const project = sharedProject();
/** No ancestor of this directory has a `node_modules`. */
const deployments = mkdtempSync(join(tmpdir(), 'moldau-bundled-'));
const hasAddon = process.platform === 'linux' && process.arch === 'x64';
const program = readFileSync(join(project, 'all-codecs.mjs'), 'utf8');
const PRINT_ADDONS = `process.on('exit', () => console.log(Object.keys(process.getBuiltinModule('module')._cache).join('\\n')));`;

let cluster: StartedCluster;
let topics = 0;
beforeAll(async () => {
  cluster = await startUp(project);
});
afterAll(async () => {
  await cluster.stop();
  rmSync(deployments, { recursive: true });
});

/** Bundles the program with esbuild's defaults for Node into a new directory. `installed` are the packages beside it. */
async function deploy(source: string, format: Format, installed: readonly string[]): Promise<string> {
  const directory = join(mkdtempSync(join(deployments, 'service-')), 'app');
  const outfile = join(directory, format === 'esm' ? 'main.mjs' : 'main.cjs');
  const stdin = { contents: `${source}\n${PRINT_ADDONS}`, resolveDir: project };
  const { warnings } = await build({ stdin, bundle: true, platform: 'node', format, outfile });
  expect(warnings).toEqual([]);
  for (const name of installed) {
    const link = join(directory, 'node_modules', name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(join(project, 'node_modules', name), link);
  }
  return outfile;
}

function run(bundle: string): { stdout: string; stderr: string } {
  const words = [bundle, JSON.stringify({ bootstrap: cluster.bootstrap }), `bundled-${topics++}`];
  return spawnSync(process.execPath, words, { cwd: deployments, encoding: 'utf8', timeout: WAIT.timeout });
}

test.each([
  ['@moldau/client', 'cjs'],
  ['@moldau/client', 'esm'],
  ['moldau', 'cjs'],
  ['moldau', 'esm'],
] as const)('%s in a bundle of the format %s uses all four codecs and the checksum addon', async (name, format) => {
  const { stdout, stderr } = run(
    await deploy(program.replace('@moldau/client', name), format, [name, 'lz4-napi', 'snappy']),
  );
  expect([stdout.split('\n')[0], stderr]).toEqual(['gzip,snappy,lz4,zstd', '']);
  if (hasAddon) expect(stdout).toContain(`node_modules/${name}/${CHECKSUM_ADDON}`);
});

test('a program that calls require works in an ESM bundle, with only the external packages beside it', async () => {
  const source = program.replace(/import (.*) from (.*);/, 'const $1 = require($2);');
  const bundle = await deploy(source, 'esm', ['lz4-napi', 'snappy', '@node-rs/crc32']);
  if (hasAddon) cpSync(join(project, 'node_modules/moldau', CHECKSUM_ADDON), join(bundle, '../..', CHECKSUM_ADDON));
  const { stdout, stderr } = run(bundle);
  expect([stdout.split('\n')[0], stderr]).toEqual(['gzip,snappy,lz4,zstd', '']);
  expect(stdout).toContain('@node-rs/crc32');
  expect(stdout, 'an addon outside of any package').not.toContain(CHECKSUM_ADDON);
});

test('a bundle without the external packages uses gzip, and names the package that snappy needs', async () => {
  const { stderr } = run(await deploy(program, 'cjs', []));
  expect(stderr).toContain('a bundled program needs snappy in a node_modules beside or above the bundle');
});
