import { randomBytes } from 'node:crypto';
import { chown, link, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * Returns the console token of a node that has none configured, from the file `console.token` in its directory. The
 * node or `moldau console` creates the file on first use. Deleting it rotates the token.
 */
export async function ownToken(directory: string): Promise<string> {
  const file = join(directory, 'console.token');
  const kept = await readFile(file, 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return undefined;
    throw error;
  });
  if (kept?.trim()) return kept.trim();
  if (kept !== undefined) throw new Error(`the console's token file ${file} is empty; delete it`);
  const fresh = `${file}.${randomBytes(4).toString('hex')}`;
  try {
    await writeFile(fresh, `${randomBytes(24).toString('base64url')}\n`, { mode: 0o600, flush: true });
    const { uid, gid } = await stat(directory);
    if (process.getuid?.() === 0) await chown(fresh, uid, gid); // the node must be able to read a file that root created
    await link(fresh, file).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'EEXIST') throw error;
    });
  } finally {
    await rm(fresh, { force: true });
  }
  return await ownToken(directory);
}
