import { readFileSync, statSync } from 'node:fs';

/** Whether a bundle is there and none of the files listed beside it is newer. */
export function isCurrent(bundle: URL): boolean {
  return checksOf(bundle).every(Boolean);
}

/** The same, one file at a time: the bundle is current if all are true. */
export function* checksOf(bundle: URL): Generator<boolean> {
  try {
    const madeAt = statSync(bundle).mtimeMs;
    const inputs: string[] = JSON.parse(readFileSync(new URL('inputs.json', bundle), 'utf8'));
    for (const path of inputs) yield statSync(new URL(path, bundle)).mtimeMs <= madeAt;
  } catch {
    yield false;
  }
}
