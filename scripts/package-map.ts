// The dependencies between packages are listed three times: here for tidy.ts, in each package.json for pnpm, and in
// docs/internals/architecture.md. This file checks that they agree, and that the README's diagram follows them.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** What each package may import, besides itself. */
export const mayImport: Readonly<Record<string, string>> = {
  core: '',
  records: 'core',
  'kafka-protocol': 'core records',
  storage: 'core records',
  raft: 'core',
  metadata: 'core records kafka-protocol security',
  rpc: 'core',
  security: 'core',
  'kafka-client': 'core kafka-protocol security',
  translation: 'core kafka-protocol rpc',
  'kafka-transport': 'core kafka-protocol rpc kafka-client translation',
  controller: 'core records kafka-protocol raft metadata rpc security placement',
  coordinator: 'core records kafka-protocol metadata',
  replication: 'core records kafka-protocol metadata storage rpc',
  mirror: 'core records kafka-protocol metadata storage rpc replication coordinator security kafka-client',
  share: 'core records metadata rpc replication coordinator',
  tiering: 'core records metadata storage rpc replication',
  broker:
    'core records kafka-protocol metadata storage rpc replication coordinator security mirror share tiering translation',
  copy: 'core records kafka-protocol kafka-client',
  client: 'core records rpc security kafka-transport',
  processing: 'core records client',
  connectors: 'core client processing',
  'schema-formats': 'core',
  schemas: 'core client schema-formats',
  registry: 'core metadata security client schema-formats',
  placement: '',
  operations: 'core metadata rpc security client placement',
  console: 'core records kafka-protocol metadata security rpc client operations',
  server:
    'core records kafka-protocol raft metadata storage rpc controller replication broker security operations console kafka-client tiering registry schema-formats',
  cli: 'core client server records metadata rpc security operations console kafka-client copy schemas schema-formats',
  simulator:
    'core records kafka-protocol raft metadata storage rpc coordinator controller replication broker client operations server security console kafka-client kafka-transport copy share tiering processing connectors registry',
  'test-kit': 'core',
  testing: 'core server client',
};

/** Where the names are in a line of the README's diagram, between the layer and the descriptions. */
const NAME_COLUMNS = [12, 42] as const;

/** Returns the differences between `mayImport`, the package.json files and the docs. */
export function findStrayDependencies(root: string): string[] {
  const page = readFileSync(join(root, 'docs/internals/architecture.md'), 'utf8');
  const drawn = new Map<string, string>();
  for (const [, names = '', imported = ''] of page.matchAll(/^\| ([a-z, -]+) \| ([a-z, -]+) \|$/gm))
    for (const name of names.split(', ')) drawn.set(name, imported === 'nothing' ? '' : imported.replaceAll(',', ''));
  return Object.entries(mayImport).flatMap(([name, allowed]) => {
    const { dependencies = {} } = JSON.parse(readFileSync(join(root, 'packages', name, 'package.json'), 'utf8'));
    const ours = Object.keys(dependencies).flatMap((module) => /^@moldau\/(.+)/.exec(module)?.[1] ?? []);
    const wanted = sorted(allowed);
    return [
      ...(sorted(ours.join(' ')) === wanted ? [] : [`packages/${name}/package.json: depend on ${wanted}`]),
      ...(sorted(drawn.get(name) ?? '') === wanted
        ? []
        : [`docs/internals/architecture.md: ${name} imports ${wanted}`]),
    ];
  });
}

/** Returns what is untrue in the README's diagram. It has every package once, on a line above all that it imports. */
export function findMisdrawnPackages(readme: string): string[] {
  const lines = (/^## Packages\s+```\n(.*?)```/ms.exec(readme)?.[1] ?? '').split('\n');
  const drawn = lines.flatMap((text, line) =>
    Array.from(text.slice(...NAME_COLUMNS).matchAll(/\S+/g), ([name]) => ({ name, line })),
  );
  const packages = sorted(Object.keys(mayImport).join(' '));
  if (sorted(drawn.map(({ name }) => name).join(' ')) !== packages) return [`README.md: draw ${packages}`];
  return drawn.flatMap(({ name, line }) =>
    drawn
      .filter((other) => other.line <= line && mayImport[name]!.split(' ').includes(other.name))
      .map((other) => `README.md: draw ${name} above ${other.name}`),
  );
}

function sorted(names: string): string {
  return names.split(' ').sort().join(' ') || 'nothing';
}
