import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** The paths of the journal files in a node's log directory, oldest first. */
export function journalFiles(directory: string): string[] {
  const names = readdirSync(directory).filter((name) => name.endsWith('.journal'));
  return names.sort().map((name) => join(directory, name));
}

/** The total size of the journal files. A running node may remove one at any time. */
export function journalBytes(directory: string): number {
  return journalFiles(directory).reduce((sum, path) => sum + (statSync(path, { throwIfNoEntry: false })?.size ?? 0), 0);
}
