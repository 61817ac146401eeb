import { rmSync } from 'node:fs';
import type { TestProject } from 'vitest/node';
import { debianPackage } from '../kit/installation.ts';
import { newProject } from './new-project.ts';
import pack from './tarballs.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** A project with both packages, vitest and testcontainers. */
    sharedInstallation: string;
  }
}

/** Packs and installs once for all test files. */
export default async function setUp({ provide }: TestProject): Promise<() => void> {
  await debianPackage('kcat', 'kcat', '-V');
  pack();
  const installation = newProject('vitest@5', 'testcontainers@12');
  provide('sharedInstallation', installation);
  return () => rmSync(installation, { recursive: true, force: true });
}
