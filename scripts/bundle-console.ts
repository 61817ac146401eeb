// Builds the console's page: index.html, and scripts and styles with a hash in their names, each with a .br and a .gz beside it.
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import type { Metafile } from 'esbuild';
import { isCurrent } from '../packages/cli/src/cluster/server-program.ts';

const root = join(import.meta.dirname, '..');
const WEB = 'packages/console/web';

/** Where a node looks for it, in a checkout and in the package. */
export const CONSOLE_FILES = 'packages/console/dist';

/** Brotli's best quality takes half a second longer, so it is used for packages but not for a checkout. */
const QUICK_BROTLI = 5;

/** Builds the page of this checkout, unless it is newer than its sources. Returns whether it did. */
export async function bundleConsole(): Promise<boolean> {
  const folder = join(root, CONSOLE_FILES);
  const page = join(folder, 'index.html');
  if (isCurrent(pathToFileURL(page))) return false;
  const readAt = new Date();
  const metafile = await buildConsole(folder, QUICK_BROTLI);
  const ours = Object.keys(metafile.inputs).filter((path) => !path.includes('node_modules'));
  const inputs = ['pnpm-lock.yaml', `${WEB}/index.html`, ...ours].map((path) => relative(folder, resolve(root, path)));
  writeWhole(join(folder, 'inputs.json'), JSON.stringify(inputs));
  utimesSync(page, readAt, readAt);
  return true;
}

/** A node may be serving the folder, so the assets are written first, then the page, and old files are deleted last. */
export async function buildConsole(folder: string, quality: number = constants.BROTLI_MAX_QUALITY): Promise<Metafile> {
  const { build } = await import('esbuild');
  const { metafile, outputFiles } = await build({
    entryPoints: [`${WEB}/early.ts`, `${WEB}/main.tsx`, `${WEB}/style.css`],
    outdir: folder,
    entryNames: '[name]-[hash]',
    chunkNames: '[name]-[hash]',
    bundle: true,
    splitting: true,
    minify: true,
    format: 'esm',
    target: 'es2023',
    legalComments: 'none',
    absWorkingDir: root,
    metafile: true,
    write: false,
  });
  const files = new Map(outputFiles.map(({ path, contents }) => [basename(path), contents]));
  files.set('index.html', Buffer.from(pageOf(metafile)));
  mkdirSync(folder, { recursive: true });
  for (const [name, contents] of files) {
    const params = { [constants.BROTLI_PARAM_QUALITY]: quality };
    writeWhole(join(folder, `${name}.br`), brotliCompressSync(contents, { params }));
    writeWhole(join(folder, `${name}.gz`), gzipSync(contents, { level: 9 }));
    writeWhole(join(folder, name), contents);
  }
  for (const name of readdirSync(folder))
    if (/\.(?:js|css)(?:\.br|\.gz)?$/.test(name) && !files.has(name.replace(/\.(?:br|gz)$/, '')))
      rmSync(join(folder, name), { force: true });
  return metafile;
}

/** Lists the built files and the script's imports in the page, so that the browser requests them all at once. */
function pageOf({ outputs }: Metafile): string {
  const built = (source: string) =>
    Object.entries(outputs).find(([, { entryPoint }]) => entryPoint === `${WEB}/${source}`)!;
  const [script, { imports }] = built('main.tsx');
  const preloads = imports
    .filter(({ kind }) => kind === 'import-statement')
    .map(({ path }) => `<link rel="modulepreload" href="${basename(path)}">`);
  return readFileSync(join(root, WEB, 'index.html'), 'utf8')
    .replace('early.ts', basename(built('early.ts')[0]))
    .replace('style.css', basename(built('style.css')[0]))
    .replace('main.tsx', basename(script))
    .replace('</head>', `${preloads.join('')}</head>`);
}

function writeWhole(path: string, contents: string | Uint8Array): void {
  writeFileSync(`${path}.${process.pid}`, contents);
  renameSync(`${path}.${process.pid}`, path);
}
