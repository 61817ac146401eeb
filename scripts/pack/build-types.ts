import { execFileSync } from 'node:child_process';
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';

const root = join(import.meta.dirname, '../..');
/** `from './x.ts'`, `import('@moldau/core')` and the like. */
const IMPORTS = /(?<=\b(?:from|import) ?\(?)(['"])([^'"]+)\1/g;
/** The project of `tsc --init` has `types: []`, and loads `@types/node` only if a file references it. */
const NODE_TYPES = '/// <reference types="node" />\n';

/** The declaration files by their path under `packages/`. They are compiled once for both packages. */
let declarations: Map<string, string> | undefined;

/**
 * Writes the package's `types/`, with only the declaration files that the entry points reach. Imports become relative paths,
 * because the workspace packages are not published. `entryPoints` are paths in the checkout. Declarations that are tagged as
 * internal are kept, because they have been released.
 */
export function buildTypes(folder: string, entryPoints: readonly string[]): void {
  declarations ??= compileDeclarations();
  const entries = entryPoints.map((path) => path.replace(/^packages\//, '').replace(/\.ts$/, '.d.ts'));
  const reached = new Set(entries);
  for (const file of reached) {
    const declared = declarations.get(file);
    if (declared === undefined) throw new Error(`the types of the package need ${file}, which was not compiled`);
    const text = declared.replace(IMPORTS, (whole, quote: string, name: string) => {
      const target = declarationOf(name, file);
      if (target === undefined) return whole;
      reached.add(target);
      const path = relative(dirname(file), target).replace(/\.d\.ts$/, '.js');
      return `${quote}${path.startsWith('.') ? path : `./${path}`}${quote}`;
    });
    const written = join(folder, 'types', file);
    mkdirSync(dirname(written), { recursive: true });
    writeFileSync(written, entries.includes(file) ? NODE_TYPES + text : text);
  }
}

/** Returns the item of a manifest's `exports` for an entry point and its source file. */
export function exportEntry([name, source]: [string, string]): [string, object] {
  const types = `./types/${source.replace(/^packages\//, '').replace(/\.ts$/, '.d.ts')}`;
  // Only bundlers read `module`. They cannot turn the `require` calls of the CommonJS file into imports.
  const files = {
    types,
    ...(name === 'index' && { module: './lib/index.js' }),
    import: `./lib/${name}.js`,
    require: `./lib/${name}.cjs`,
  };
  return [name === 'index' ? '.' : `./${name}`, files];
}

/** Throws if an exported value has a type that its declaration cannot name, which `tsc --noEmit` does not report. */
function compileDeclarations(): Map<string, string> {
  const folder = mkdtempSync(join(tmpdir(), 'moldau-types-'));
  try {
    declareAll(folder);
    const files = globSync('**/*.d.ts', { cwd: folder });
    return new Map(files.map((file) => [file, readFileSync(join(folder, file), 'utf8')]));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function declareAll(folder: string): void {
  const config = join(folder, 'tsconfig.json');
  const packages = join(root, 'packages');
  const folders = 'core,records,rpc,security,metadata,storage,server,client,processing,schemas,connectors,testing';
  const files = globSync(`{${folders}}/src/**/*.ts`, {
    cwd: packages,
    exclude: (path) => path.endsWith('.test.ts'),
  });
  const compilerOptions = {
    declaration: true,
    emitDeclarationOnly: true,
    noCheck: true, // `npm run types` checks them.
    rootDir: packages,
    outDir: folder,
    typeRoots: [join(root, 'node_modules/@types')],
  };
  const project = {
    extends: join(root, 'tsconfig.base.json'),
    compilerOptions,
    files: files.map((file) => join(packages, file)),
  };
  writeFileSync(config, JSON.stringify(project));
  execFileSync(join(root, 'node_modules/.bin/tsc'), ['-p', config], { stdio: 'inherit' });
}

/** Returns undefined for a module of Node or of a third party. */
function declarationOf(name: string, from: string): string | undefined {
  if (name.startsWith('.')) return join(dirname(from), name).replace(/\.ts$/, '.d.ts');
  const [, folder, subpath = '.'] = /^@moldau\/([^/]+)(\/.+)?$/.exec(name) ?? [];
  if (folder === undefined) return undefined;
  const manifest = JSON.parse(readFileSync(join(root, 'packages', folder, 'package.json'), 'utf8')) as {
    exports: Record<string, string>;
  };
  const source = manifest.exports[subpath === '.' ? '.' : `.${subpath}`]!;
  return join(folder, source).replace(/\.ts$/, '.d.ts');
}
