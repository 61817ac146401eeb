// Each package.json states the package's job and its dependencies. This file reads them for tidy.ts, checks them against
// the layers, and generates the table in docs/internals/architecture.md.
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export interface Package {
  /** The folder in `packages/`. */
  readonly name: string;
  readonly description: string;
  readonly isPrivate: boolean;
  /** The other packages of this repository that it may import. */
  readonly dependencies: readonly string[];
}

interface Manifest {
  readonly description?: string;
  readonly private?: boolean;
  readonly dependencies?: Readonly<Record<string, string>>;
}

/** From the top down. A package may depend only on packages in later rows, so dependencies form no cycle. */
const rows: readonly (readonly [layer: string, names: readonly string[]])[] = [
  ['tests', ['simulator']],
  ['tools', ['cli', 'testing']],
  ['node', ['server']],
  ['node', ['console', 'registry']],
  ['clients', ['operations', 'copy']],
  ['clients', ['connectors']],
  ['clients', ['processing', 'schemas']],
  ['clients', ['client']],
  ['clients', ['kafka-transport']],
  ['logic', ['controller', 'broker']],
  ['logic', ['mirror', 'share', 'tiering']],
  ['logic', ['coordinator', 'replication']],
  ['parts', ['metadata', 'kafka-client']],
  ['parts', ['translation']],
  ['parts', ['raft', 'storage', 'rpc']],
  ['parts', ['security', 'placement']],
  ['formats', ['kafka-protocol']],
  ['formats', ['records']],
  ['formats', ['schema-formats']],
  ['base', ['test-kit']],
  ['base', ['core']],
];

const TABLE = /(?<=<!-- packages: begin[^>]*-->\n).*(?=<!-- packages: end -->)/s;

/** The packages of this repository, by name. */
export const workspacePackages: ReadonlyMap<string, Package> = readPackages(join(import.meta.dirname, '../packages'));

function readPackages(folder: string): Map<string, Package> {
  const paths = globSync('*/package.json', { cwd: folder }).sort();
  return new Map(
    paths.map((path) => {
      const name = dirname(path);
      const manifest = JSON.parse(readFileSync(join(folder, path), 'utf8')) as Manifest;
      const modules = Object.keys(manifest.dependencies ?? {});
      const dependencies = modules.flatMap((module) => /^@moldau\/(.+)/.exec(module)?.[1] ?? []).sort();
      return [name, { name, description: manifest.description ?? '', isPrivate: !!manifest.private, dependencies }];
    }),
  );
}

/** Returns what is wrong in the manifests, each problem with its remedy. */
export function findManifestProblems(packages: Iterable<Package>): string[] {
  const rowOf = (name: string) => rows.findIndex(([, names]) => names.includes(name));
  return [...packages].flatMap(({ name, description, isPrivate, dependencies }) => {
    const problems = dependencies
      .filter((other) => rowOf(other) <= rowOf(name))
      .map((other) => `${name} may not depend on ${other}, which is not below it in scripts/package-map.ts`);
    if (rowOf(name) < 0) problems.push(`${name} has no layer: add it to scripts/package-map.ts`);
    if (description === '') problems.push("state the package's job as its description");
    if (!isPrivate) problems.push('mark the package as private, because only scripts/pack.ts makes releases');
    return problems.map((problem) => `packages/${name}/package.json: ${problem}`);
  });
}

/** Returns the architecture page with a current table of packages. */
export function withPackageTable(page: string): string {
  if (!TABLE.test(page)) throw new Error('the architecture page has lost the comments around its table of packages');
  const lines = rows.flatMap(([layer, names]) =>
    names.map((name) => {
      const found = workspacePackages.get(name);
      if (found === undefined) throw new Error(`package ${name} does not exist: remove it from scripts/package-map.ts`);
      const imports = found.dependencies.join(', ') || 'nothing';
      return `| ${layer} | [${name}](../../packages/${name}/src/index.ts) | ${found.description} | ${imports} |\n`;
    }),
  );
  return page.replace(TABLE, () => `\n| Layer | Package | Job | Imports |\n|---|---|---|---|\n${lines.join('')}\n`);
}
