// The SDK in other runtimes, and in frameworks that compile or bundle it. docs/reference/tested-software.md lists them.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { WAIT } from '@moldau/test-kit';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../packages/testing/src/free-ports.ts';
import { newProject } from '../kit/package/new-project.ts';
import { codeOf } from '../kit/package/pages.ts';
import { root } from '../kit/package/tarballs.ts';
import { runProgram } from '../kit/run-program.ts';
import { isFullRun } from './full-run.ts';
import { type StartedCluster, startUp } from './start-up.ts';

const RUNTIMES = ['bun@1.5', 'deno@2.9'];
const NEST = ['@nestjs/common@12.9', '@nestjs/core@12.9', 'reflect-metadata@0.2', 'rxjs@7', '@types/node@26'];
const NEXT = ['next@16.5', 'react@19', 'react-dom@19'];
const CODECS = ['gzip', 'snappy', 'lz4', 'zstd'];
/** None of the programs may contact its maker. */
const env = { NEXT_TELEMETRY_DISABLED: '1', DENO_NO_UPDATE_CHECK: '1', DO_NOT_TRACK: '1' };

describe.runIf(isFullRun)('the installed SDK', () => {
  let project: string;
  let cluster: StartedCluster;
  const bin = (name: string) => join(project, 'node_modules/.bin', name);
  const run = async (program: string, ...words: string[]) =>
    String(await runProgram(program, words, { cwd: project, env, timeoutMs: WAIT.timeout }));

  beforeAll(async () => {
    project = newProject(...RUNTIMES, ...NEST, ...NEXT);
    for (const name of ['all-codecs.mjs', 'nest', 'next'])
      cpSync(join(import.meta.dirname, 'project', name), join(project, name), { recursive: true });
    cluster = await startUp(project);
  });
  afterAll(async () => {
    await cluster.stop();
    rmSync(project, { recursive: true });
  });

  test.each([
    ['bun', 'moldau', []],
    ['bun', 'kafka', []],
    ['deno', 'moldau', ['--allow-all']],
    ['deno', 'kafka', ['--allow-all']],
  ])('uses a group and all four codecs on %s, with the protocol %s', async (runtime, protocol, flags) => {
    const options = JSON.stringify({ bootstrap: cluster.bootstrap, protocol });
    const output = await run(bin(runtime), 'run', ...flags, 'all-codecs.mjs', options, `${runtime}-${protocol}`);
    expect(output).toBe(`${CODECS}\n`);
  });

  test('is injected, runs a handler and closes in NestJS', async () => {
    await run(join(root, 'node_modules/.bin/tsc'), '-p', 'nest');
    expect(await run(process.execPath, 'nest/main.cjs', cluster.bootstrap)).toBe('tea');
  });

  test("uses all four codecs in the standalone output of Next.js, with the manual's configuration", async () => {
    const [configuration] = codeOf(join(root, 'docs/sdk/connecting.md'), 'js');
    writeFileSync(join(project, 'next.config.mjs'), configuration!);
    cpSync(join(project, 'next'), project, { recursive: true });
    await run(bin('next'), 'build');
    // No ancestor of this directory has a `node_modules`.
    const deployment = mkdtempSync(join(tmpdir(), 'moldau-next-'));
    onTestFinished(() => rmSync(deployment, { recursive: true }));
    cpSync(join(project, '.next/standalone'), deployment, { recursive: true });
    const [port] = await freePorts(1);
    const server = spawn(process.execPath, ['server.js'], {
      cwd: deployment,
      env: { ...process.env, ...env, BOOTSTRAP: cluster.bootstrap, HOSTNAME: '127.0.0.1', PORT: String(port) },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const gone = once(server, 'exit');
    onTestFinished(async () => void (await (server.kill('SIGKILL') && gone)));
    for await (const line of createInterface({ input: server.stdout })) if (line.includes('Ready')) break;
    const response = await fetch(`http://127.0.0.1:${port}/orders`, { method: 'POST' });
    expect(await response.json()).toEqual(CODECS.map((codec) => codec.repeat(1000)));
  });
});
