// `npm run pack` writes the installable packages to dist/. It fails if the checksum addon cannot be compiled, unless
// `--allow-slow-checksum` is given.
import { globSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { stop } from 'esbuild';
import { writeChecksum } from './compile-checksum.ts';
import { packages } from './pack/contents.ts';
import { type Manifest, writePackage } from './pack/write-package.ts';

const root = join(import.meta.dirname, '..');
const read = (path: string) => JSON.parse(readFileSync(join(root, path), 'utf8')) as Manifest;
const { version } = read('package.json');
const differing = globSync('packages/*/package.json', { cwd: root }).find((path) => read(path).version !== version);
if (differing !== undefined) throw new Error(`${differing} has another version than ${version}, that of package.json`);

const { values: flags } = parseArgs({ options: { 'allow-slow-checksum': { type: 'boolean' } } });
if (!flags['allow-slow-checksum'] && !writeChecksum(root)) {
  process.stderr.write(
    'cannot compile the crc32c addon, which a release must contain; pack on Linux for x64 with `cc`, or pass --allow-slow-checksum for a package that is not published\n',
  );
  process.exit(1);
}

rmSync(join(root, 'dist'), { recursive: true, force: true });
for (const contents of packages) process.stdout.write(`${await writePackage(join(root, 'dist'), contents)}\n`);
await stop();
