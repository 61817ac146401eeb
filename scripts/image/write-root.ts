import { execFileSync } from 'node:child_process';
import { chmodSync, cpSync, globSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CHECKSUM_ADDON } from '../compile-checksum.ts';
import { packages } from '../pack/contents.ts';
import { writePackage } from '../pack/write-package.ts';

/** The CPU architectures, with the names that Node and npm use. */
export type Processor = 'x64' | 'arm64';

const checkout = join(import.meta.dirname, '../..');
const HOME = 'opt/moldau';

/** Entry points that only containers use. */
const programs = {
  'ask-readiness': 'packages/server/src/io/health-check.ts',
  'kafka-tools': 'packages/cli/src/kafka-tools/main.ts',
};

const kafkaTools = 'topics configs acls console-producer console-consumer consumer-groups broker-api-versions'.split(
  ' ',
);

const links: Readonly<Record<string, string>> = {
  bin: 'usr/bin',
  lib: 'usr/lib',
  lib64: 'usr/lib',
  'usr/bin/awk': 'mawk',
  'usr/local/bin/moldau': '/opt/moldau/deploy/moldau',
  'etc/confluent/docker/run': '/etc/kafka/docker/run',
  'opt/kafka/config/kraft/server.properties': '../server.properties',
  ...Object.fromEntries(kafkaTools.map((tool) => [`opt/kafka/bin/kafka-${tool}.sh`, 'kafka-tool'])),
};

/** Any user may write to these folders. Docker copies these permissions to a new volume that is mounted there. */
const shared = [
  ...['tmp', 'var/lib/moldau', 'data', 'var/lib/kafka/data', 'mnt/shared/config', 'etc/kafka/secrets'],
  ...['home/node', 'opt/kafka/config', 'root'],
];

/** Health checks in compose files may name it. */
const FORMER = 'packages/server/src/io/ask-readiness.ts';

/** Writes what the image holds besides Node and the programs of a shell: the package `moldau`, as installed for that processor. */
export async function writeRoot(root: string, processor: Processor): Promise<void> {
  cpSync(join(checkout, 'deploy/root'), root, { recursive: true });
  const [moldau] = packages;
  const packed = `${root}.packed`;
  await writePackage(packed, { ...moldau!, libraries: {}, programs: { ...moldau!.programs, ...programs } });
  const home = join(root, HOME);
  cpSync(join(packed, moldau!.name), home, { recursive: true });
  rmSync(packed, { recursive: true });
  if (processor !== 'x64') rmSync(join(home, CHECKSUM_ADDON), { force: true });
  for (const file of ['entrypoint', 'moldau', 'defaults.properties', 'kafka-volume.properties'])
    cpSync(join(checkout, 'deploy', file), join(home, 'deploy', file));
  installDependencies(home, processor);
  mkdirSync(dirname(join(home, FORMER)), { recursive: true });
  writeFileSync(join(home, FORMER), "import '../../../../lib/ask-readiness.js';\n");
  for (const [path, target] of Object.entries(links)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    symlinkSync(target, join(root, path));
  }
  mkdirSync(join(root, 'usr/lib'));
  for (const folder of shared) {
    mkdirSync(join(root, folder), { recursive: true });
    chmodSync(join(root, folder), 0o1777);
  }
}

/** Installs for the image's platform, whatever the build machine's is. */
function installDependencies(folder: string, processor: Processor): void {
  const words = [
    ...['install', '--prod', '--no-lockfile', '--prefer-offline', '--ignore-scripts'],
    ...['--node-linker=hoisted', '--package-import-method=copy'],
    ...['--os=linux', `--cpu=${processor}`, '--libc=glibc'],
  ];
  const pnpm = [join(checkout, 'scripts/bootstrap.js'), 'pnpm', '--dir', folder];
  execFileSync(process.execPath, [...pnpm, ...words], { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] });
  // Binaries for other Node versions and other C libraries, and pnpm's own metadata.
  const unused = ['node_modules/@lmdb/*/!(node.napi.glibc).node', 'node_modules/@koromix/*/musl_*', 'node_modules/.*'];
  for (const path of globSync(unused, { cwd: folder })) rmSync(join(folder, path), { recursive: true });
}
