import { resolve } from 'node:path';

/** The object store of the nodes, unless the user names another. `moldau up` creates it. */
export function storeDirectory(directory: string): string {
  return resolve(directory, 'remote');
}
