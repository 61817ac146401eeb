import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { goProgram } from '../../kit/clients/franz-go.ts';
import { cachedFolder, install } from '../../kit/installation.ts';
import { runProgram } from '../../kit/run-program.ts';
import type { Step } from '../conformance-test.ts';

const source = join(import.meta.dirname, 'franz-go');

export async function buildGoClient(): Promise<string> {
  const state = createHash('sha256');
  for (const file of readdirSync(source)) state.update(readFileSync(join(source, file)));
  const folder = await cachedFolder(`franz-go-sr-${state.digest('hex').slice(0, 12)}`, async (fresh) => {
    await install(await goProgram(), ['build', '-C', source, '-o', join(fresh, 'sr')]);
  });
  return join(folder, 'sr');
}

/** Returns a step for each scenario of the Go program. */
export async function franzGoSteps(urls: readonly string[]): Promise<Step[]> {
  const program = await buildGoClient();
  const names = String(await runProgram(program, [])).trim();
  return names.split('\n').map((name) => ({
    scenario: `franz-go ${name}`,
    apis: [],
    run: async () => void (await runProgram(program, [name, ...urls])),
  }));
}
