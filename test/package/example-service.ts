import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, inject, onTestFinished } from 'vitest';
import { root } from '../kit/package/tarballs.ts';
import { ChildProgram, until } from '../kit/programs/child-program.ts';

/** Copies the example service from the installed package into a project of its own. */
export function copyExample() {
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

/** Starts the service, posts an order that is declined and one that is charged, and stops it with SIGTERM. */
export async function serveTwoOrders(project: string, bootstrap: string, registryUrl: string): Promise<void> {
  const settings = JSON.stringify({ BOOTSTRAP: bootstrap, SCHEMA_REGISTRY_URL: registryUrl, PORT: '0' });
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
}
