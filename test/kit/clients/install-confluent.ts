import { join } from 'node:path';
import { cachedFolder, debianPackage, install } from '../installation.ts';

const PACKAGE = '@confluentinc/kafka-javascript';
export const CONFLUENT_VERSION = '1.11.1';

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
