import { readFileSync, statSync } from 'node:fs';

/** Whether a bundle exists and is at least as new as every file in its `inputs.json`. */
export function isCurrent(bundle: URL): boolean {
  return checksOf(bundle).every(Boolean);
}

/** Like `isCurrent`, but yields one result per input file. The bundle is current if all results are true. */
export function* checksOf(bundle: URL): Generator<boolean> {
  try {
    const madeAt = statSync(bundle).mtimeMs;
    const inputs: string[] = JSON.parse(readFileSync(new URL('inputs.json', bundle), 'utf8'));
    for (const path of inputs) yield statSync(new URL(path, bundle)).mtimeMs <= madeAt;
  } catch {
    yield false;
  }
}
