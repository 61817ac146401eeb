import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cachedFolder, debianPackage, install } from '../installation.ts';

const PACKAGE = '@confluentinc/kafka-javascript';
export const CONFLUENT_VERSION = '1.11.1';

const REGISTRY_PACKAGE = '@confluentinc/schemaregistry';
const example = new URL('../../../docs/sdk/examples/schema-registry/package.json', import.meta.url);
export const CONFLUENT_REGISTRY_VERSION: string = JSON.parse(readFileSync(example, 'utf8')).devDependencies[
  REGISTRY_PACKAGE
];

/**
 * Returns the folder of Confluent's registry client. It brings the SDKs of three clouds, so it is installed into the
 * user's cache and not with the other tools.
 */
export async function installConfluentRegistry(): Promise<string> {
  const folder = await cachedFolder(`schemaregistry-${CONFLUENT_REGISTRY_VERSION}`, (fresh) => {
    copyFileSync(example, join(fresh, 'package.json'));
    return install('npm', [
      'install',
      '--prefix',
      fresh,
      '--include=dev',
      '--ignore-scripts',
      '--no-audit',
      '--no-fund',
    ]);
  });
  return join(folder, 'node_modules', REGISTRY_PACKAGE);
}

/**
 * Returns the package's folder. Its prebuilt addon is not on npm, so the addon and the librdkafka that the package
 * contains are compiled, with their own optimization flags. That takes some minutes, once.
 */
export async function installConfluent(): Promise<string> {
  const folder = await cachedFolder(
    `confluent-kafka-javascript-${CONFLUENT_VERSION}-node-${process.versions.modules}`,
    build,
  );
  return join(folder, 'node_modules', PACKAGE);
}

async function build(folder: string): Promise<void> {
  await debianPackage('build-essential python3', 'g++', '--version');
  await install('npm', ['install', '--prefix', folder, '--no-audit', '--no-fund', `${PACKAGE}@${CONFLUENT_VERSION}`], {
    npm_config_build_from_source: 'true',
    npm_config_nodedir: join(process.execPath, '../..'),
    // A static build would download the sources of OpenSSL and other libraries.
    CKJS_LINKING: 'dynamic',
    CFLAGS: '-g0',
  });
}
