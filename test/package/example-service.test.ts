// The example service, as the installed package contains it.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { startCluster } from '@moldau/testing';
import { expect, inject, onTestFinished, test } from 'vitest';
import { root } from '../kit/package/tarballs.ts';
import { ChildProgram, until } from '../kit/programs/child-program.ts';
import { isFullRun } from './full-run.ts';

const VALIBOT_SCHEMAS = `import * as v from 'valibot';
const integer = v.pipe(v.number(), v.integer());
export const Order = v.object({ id: v.string(), customer: v.string(), cents: v.pipe(integer, v.minValue(1)) });
export const Invoice = v.object({ order: v.string(), cents: integer, taxCents: integer });`;

function copyExample() {
  const modules = join(inject('sharedInstallation'), 'node_modules');
  const project = mkdtempSync(join(tmpdir(), 'moldau-example-'));
  onTestFinished(() => rmSync(project, { recursive: true, force: true }));
  cpSync(join(modules, 'moldau/docs/sdk/examples/order-service'), project, { recursive: true });
  symlinkSync(modules, join(project, 'node_modules'));
  const run = (program: string, ...words: string[]) => {
    const { status, stdout, stderr } = spawnSync(program, words, { cwd: project, encoding: 'utf8' });
    return status === 0 ? 'passed' : `${stdout}${stderr}`;
  };
  return { project, run, compile: () => run(join(root, 'node_modules/.bin/tsc')) };
}

test.each(['zod', 'valibot'])(
  'with %s it compiles and passes its test, and a wrong field does not compile',
  (library) => {
    const { project, run, compile } = copyExample();
    if (library === 'valibot') writeFileSync(join(project, 'schemas.ts'), VALIBOT_SCHEMAS);
    expect(compile()).toBe('passed');
    if (library === 'zod' || isFullRun) expect(run('npx', 'vitest', 'run')).toBe('passed');
    const service = join(project, 'service.ts');
    writeFileSync(service, readFileSync(service, 'utf8').replace('{ order: id,', '{ order: cents,'));
    expect(compile()).toMatch(/^service\.ts.*Type 'number' is not assignable to type 'string'/s);
  },
);

test('it logs through pino, and on SIGTERM commits its offsets and exits with 0', async () => {
  const { project } = copyExample();
  await using cluster = await startCluster({ brokers: 1 });
  const settings = JSON.stringify({ BOOTSTRAP: cluster.bootstrap, PORT: '0' });
  writeFileSync(join(project, 'start.js'), `Object.assign(process.env, ${settings}); await import('./main.ts');`);
  await using service = new ChildProgram(pathToFileURL(join(project, 'start.js')));
  const logged = (message: string) => service.lines.map((line) => JSON.parse(line)).find(({ msg }) => msg === message);
  await until([service], () => logged('listening'));
  for (const cents of [500_000, 500]) {
    const body = JSON.stringify({ id: `order of ${cents}`, customer: 'c7', cents });
    const { status } = await fetch(`http://127.0.0.1:${logged('listening').port}/orders`, { method: 'POST', body });
    expect(status).toBe(202);
  }
  await until([service], () => logged('charged'));
  expect(await service.end('SIGTERM')).toBe(0);
  expect(logged('a record became a dead letter')).toMatchObject({
    group: 'charging',
    err: { type: 'NonRetriableError' },
  });
  const { admin } = await cluster.client();
  const last = (await cluster.records('invoices')).at(-1)!;
  expect(await admin.groupOffsets('invoicing')).toMatchObject([{ offset: 2 }]);
  expect((await admin.groupOffsets('charging'))[0]!.offset).toBeGreaterThan(last.offset);
});

test.each(['moldau', '@moldau/client'])('%s loads OpenTelemetry only through its entry point `otel`', (name) => {
  const { run } = copyExample();
  const program = `const loaded = () => Object.keys(require.cache).some((path) => path.includes('@opentelemetry'));
    require('${name}');
    import('${name}').then(async () => {
      assert(!loaded());
      require('${name}/otel').instrument();
      (await import('${name}/otel')).instrument();
      assert(loaded() && diagnostics_channel.hasSubscribers('tracing:moldau:send:start'));
    });`;
  expect(run('node', '--eval', program)).toBe('passed');
  const manifest = join(inject('sharedInstallation'), 'node_modules', name, 'package.json');
  expect(JSON.parse(readFileSync(manifest, 'utf8')).peerDependenciesMeta['@opentelemetry/api']).toEqual({
    optional: true,
  });
});
