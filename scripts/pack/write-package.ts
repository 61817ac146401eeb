import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { installedCommit } from '../../packages/core/src/io/installed-commit.ts';
import { buildConsole, CONSOLE_FILES } from '../bundle-console.ts';
import { buildLate } from '../bundle-late.ts';
import { CHECKSUM_ADDON, CHECKSUM_EXPORT, writeChecksum } from '../compile-checksum.ts';
import { buildLibrary } from './build-library.ts';
import { buildTypes, exportEntry } from './build-types.ts';
import { type Contents, OLDEST_PG_VERSION } from './contents.ts';
import { thirdPartyLicenses } from './third-party-licenses.ts';
import { writePages } from './write-pages.ts';

export interface Manifest {
  readonly version: string;
  readonly license: string;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

/** These packages contain native code, and the installer selects the binary for the platform. */
const CODECS = ['@node-rs/crc32', 'lz4-napi', 'snappy'];
/** The optional peer dependency of each entry point that has one. It is never bundled. */
const PEERS: Readonly<Record<string, readonly [name: string, versions: string]>> = {
  testcontainers: ['testcontainers', '>=11'],
  otel: ['@opentelemetry/api', '^1.7.0'],
  connectors: ['pg', `^${OLDEST_PG_VERSION}`],
};
/**
 * `moldau/schemas` requires this at run time, while the broker and the CLI contain their own copies. The range is wide,
 * because npm rejects a project with another version even if it uses no such codec.
 */
const SCHEMA_PEERS = Object.entries({ '@bufbuild/protobuf': '>=1' });
/** lmdb is native too, but has an install script. So its JavaScript is bundled, and only its binaries are dependencies. */
const LMDB = 'lmdb';
const root = join(import.meta.dirname, '../..');
const read = (path: string) => JSON.parse(readFileSync(join(root, path), 'utf8')) as Manifest;

/** Resolves to the path of the tarball. */
export async function writePackage(output: string, contents: Contents): Promise<string> {
  const { name, description, engines, libraries, programs } = contents;
  const folder = join(output, name);
  mkdirSync(folder, { recursive: true });
  const peers = Object.keys(libraries).flatMap((library) => (library in PEERS ? [PEERS[library]!] : []));
  const metafiles = await buildLibrary(folder, contents, [...CODECS, ...peers.map(([peer]) => peer)]);
  if ('schemas' in libraries) peers.push(...SCHEMA_PEERS);
  if ('server' in programs) metafiles.push(await buildConsole(join(folder, CONSOLE_FILES)));
  if ('server' in programs) metafiles.push(await buildLate(join(folder, 'lib'), folder, name));
  if (!writeChecksum(folder))
    process.stderr.write(`${name} gets the slower checksum only: the faster one needs \`cc\` on Linux for x64\n`);
  buildTypes(folder, Object.values(libraries));
  writeFileSync(join(folder, 'THIRD-PARTY-LICENSES'), thirdPartyLicenses(root, metafiles));
  cpSync(join(root, 'LICENSE'), join(folder, 'LICENSE'));
  writePages(folder, name);
  const { version, license } = read('package.json');
  const { dependencies: codecs } = read('packages/records/package.json');
  const manifest = {
    name,
    version,
    gitHead: installedCommit(),
    description,
    license,
    type: 'module',
    engines: { node: engines },
    exports: {
      ...Object.fromEntries(Object.entries(libraries).map(exportEntry)),
      [CHECKSUM_EXPORT]: `./${CHECKSUM_ADDON}`,
      './package.json': './package.json',
    },
    dependencies: Object.fromEntries(CODECS.map((codec) => [codec, codecs![codec]])),
    peerDependencies: Object.fromEntries(peers),
    peerDependenciesMeta: Object.fromEntries(peers.map(([peer]) => [peer, { optional: true }])),
    ...('server' in programs && addPrograms(folder)),
  };
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, undefined, 2)}\n`);
  const npmArguments = ['pack', '--silent', '--pack-destination', output];
  const packed = execFileSync('npm', npmArguments, { cwd: folder, encoding: 'utf8' });
  return relative(root, join(output, packed.trim()));
}

/** Adds the files that the command and its nodes need besides their code. Returns their entries for the manifest. */
function addPrograms(folder: string): object {
  cpSync(join(root, 'protos'), join(folder, 'protos'), { recursive: true });
  for (const path of ['deploy/systemd', 'deploy/helm'])
    cpSync(join(root, path), join(folder, path), { recursive: true });
  mkdirSync(join(folder, 'bin'));
  cpSync(join(root, 'scripts/pack/moldau.js'), join(folder, 'bin/moldau.js'));
  mkdirSync(join(folder, LMDB));
  writeFileSync(join(folder, LMDB, 'package.json'), JSON.stringify({ name: LMDB }));
  const optionalDependencies = {
    ...read('packages/server/package.json').optionalDependencies,
    ...read(`packages/server/node_modules/${LMDB}/package.json`).optionalDependencies,
  };
  return { bin: { moldau: 'bin/moldau.js' }, optionalDependencies };
}
