// The example service, as the installed package contains it.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCluster } from '@moldau/testing';
import { expect, inject, test } from 'vitest';
import { copyExample, serveTwoOrders } from './example-service.ts';
import { isFullRun } from './full-run.ts';

const VALIBOT_SCHEMAS = `import * as v from 'valibot';
import { toStandardJsonSchema } from '@valibot/to-json-schema';
const integer = v.pipe(v.number(), v.integer());
export const Order = toStandardJsonSchema(v.object({ id: v.string(), customer: v.string(), cents: v.pipe(integer, v.minValue(1)) }));
export const Invoice = toStandardJsonSchema(v.object({ order: v.string(), cents: integer, taxCents: integer }));`;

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
  await using cluster = await startCluster({ brokers: 1, schemaRegistry: true });
  await serveTwoOrders(project, cluster.bootstrap, cluster.schemaRegistryUrl);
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
