import { readFileSync, statSync } from 'node:fs';

/** Whether a bundle is there and none of the files listed beside it is newer. */
export function isCurrent(bundle: URL): boolean {
  try {
    const madeAt = statSync(bundle).mtimeMs;
    const inputs: string[] = JSON.parse(readFileSync(new URL('inputs.json', bundle), 'utf8'));
    return inputs.every((path) => statSync(new URL(path, bundle)).mtimeMs <= madeAt);
  } catch {
    return false;
  }
}
