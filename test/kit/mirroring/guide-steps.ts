import { delimiter, join } from 'node:path';
import { expect } from 'vitest';
import { codeOf } from '../package/pages.ts';
import { runProgram } from '../run-program.ts';

const root = join(import.meta.dirname, '../../..');

/** `step` runs the next block of docs/operations/migrating.md in a shell. `blocks` has those that are left. */
export function guideSteps(kafka: { readonly bootstrap: string }, cluster: { readonly bootstrap: string }) {
  const [setUp, ...blocks] = codeOf(join(root, 'docs/operations/migrating.md'), 'sh');
  const env = { PATH: `${join(root, 'node_modules/.bin')}${delimiter}${process.env.PATH}` };
  const step = async (expected: string) => {
    const block = blocks.shift()!;
    expect(block).toContain(expected);
    const script = `${setUp}${block}`
      .replaceAll('kafka:9092', kafka.bootstrap)
      .replaceAll('moldau:9092', cluster.bootstrap);
    return String(await runProgram('bash', ['-e', '-c', script], { env, timeoutMs: 300_000 }));
  };
  return { step, blocks };
}
