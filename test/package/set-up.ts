import { readFileSync, rmSync } from 'node:fs';
import type { TestProject } from 'vitest/node';
import { debianPackage } from '../kit/installation.ts';
import { newProject } from '../kit/package/new-project.ts';
import pack from '../kit/package/tarballs.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** A project with both packages, vitest, testcontainers, valibot and the dependencies of the example service. */
    sharedInstallation: string;
  }
}

/** Packs and installs once for all test files. */
export default async function setUp({ provide }: TestProject): Promise<() => void> {
  await debianPackage('kcat', 'kcat', '-V');
  pack();
  const example = new URL('../../docs/sdk/examples/order-service/package.json', import.meta.url);
  const needed = Object.entries(JSON.parse(readFileSync(example, 'utf8')).dependencies).map((each) => each.join('@'));
  const installation = newProject('vitest@5', 'testcontainers@12', 'valibot@1', '@valibot/to-json-schema@1', ...needed);
  provide('sharedInstallation', installation);
  return () => rmSync(installation, { recursive: true, force: true });
}
