import { execFileSync } from 'node:child_process';
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';

const root = join(import.meta.dirname, '../..');
/** `from './x.ts'`, `import('@moldau/core')` and the like. */
const IMPORTS = /(?<=\b(?:from|import) ?\(?)(['"])([^'"]+)\1/g;

/**
 * Writes `types/` of the package: declarations of what the entrances show, and of nothing else. They refer to each other by
 * paths, for our packages are in no registry. `entrances` are modules of the checkout.
 */
export function buildTypes(folder: string, entrances: readonly string[]): void {
  const all = mkdtempSync(join(tmpdir(), 'moldau-types-'));
  try {
    declareAll(all);
    const reached = new Set(entrances.map((path) => path.replace(/^packages\//, '').replace(/\.ts$/, '.d.ts')));
    for (const file of reached) {
      const text = readFileSync(join(all, file), 'utf8').replace(IMPORTS, (whole, quote: string, name: string) => {
        const target = declarationOf(name, file);
        if (target === undefined) return whole;
        reached.add(target);
        const path = relative(dirname(file), target).replace(/\.d\.ts$/, '.js');
        return `${quote}${path.startsWith('.') ? path : `./${path}`}${quote}`;
      });
      const written = join(folder, 'types', file);
      mkdirSync(dirname(written), { recursive: true });
      writeFileSync(written, text);
    }
  } finally {
    rmSync(all, { recursive: true });
  }
}

function declareAll(folder: string): void {
  const config = join(folder, 'tsconfig.json');
  const packages = join(root, 'packages');
  const files = globSync('{core,records,rpc,security,metadata,storage,server,client,testing}/src/**/*.ts', {
    cwd: packages,
    exclude: (path) => path.endsWith('.test.ts'),
  });
  const compilerOptions = {
    declaration: true,
    emitDeclarationOnly: true,
    stripInternal: true,
    rootDir: packages,
    outDir: folder,
    typeRoots: [join(root, 'node_modules/@types')],
  };
  const wanted = {
    extends: join(root, 'tsconfig.base.json'),
    compilerOptions,
    files: files.map((file) => join(packages, file)),
  };
  writeFileSync(config, JSON.stringify(wanted));
  execFileSync(join(root, 'node_modules/.bin/tsc'), ['-p', config], { stdio: 'inherit' });
}

/** Undefined for what is not ours. */
function declarationOf(name: string, from: string): string | undefined {
  if (name.startsWith('.')) return join(dirname(from), name).replace(/\.ts$/, '.d.ts');
  const [, folder, entrance = '.'] = /^@moldau\/([^/]+)(\/.+)?$/.exec(name) ?? [];
  if (folder === undefined) return undefined;
  const manifest = JSON.parse(readFileSync(join(root, 'packages', folder, 'package.json'), 'utf8')) as {
    exports: Record<string, string>;
  };
  const source = manifest.exports[entrance === '.' ? '.' : `.${entrance}`]!;
  return join(folder, source).replace(/\.ts$/, '.d.ts');
}
