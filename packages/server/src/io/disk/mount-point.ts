import { readFile, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { realPath } from './node-directories.ts';

/** Returns where the file system that contains a path is mounted. The path need not exist. */
export async function mountPointOf(path: string): Promise<string> {
  const real = realPath(path);
  const table = await readFile('/proc/self/mountinfo', 'utf8').catch(() => undefined);
  return table === undefined ? await byDevice(real) : mountPointIn(table, real);
}

/** Unlike device numbers, Linux's table also shows the bind mounts that containers use. */
function mountPointIn(mountinfo: string, path: string): string {
  const unescaped = (text: string) =>
    text.replace(/\\([0-7]{3})/g, (_, code) => String.fromCharCode(Number(`0o${code}`)));
  return mountinfo
    .split('\n')
    .map((line) => unescaped(line.split(' ')[4] ?? '/'))
    .filter((mountPoint) => join(path, '/').startsWith(join(mountPoint, '/')))
    .reduce((longest, next) => (next.length > longest.length ? next : longest), '/');
}

async function byDevice(path: string): Promise<string> {
  const parent = dirname(path);
  if (parent === path) return path;
  const [own, above] = await Promise.all([path, parent].map((each) => stat(each).catch(() => undefined)));
  return own !== undefined && own.dev !== above?.dev ? path : await byDevice(parent);
}
