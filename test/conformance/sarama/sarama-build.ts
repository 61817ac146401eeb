import { createHash } from 'node:crypto';
import { cpSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { goProgram } from '../../kit/clients/franz-go.ts';
import { cachedFolder, install } from '../../kit/installation.ts';

export const SARAMA_VERSION = '1.62.0';
const TOXIPROXY_VERSION = '2.13.0';

const ADAPTER = join(import.meta.dirname, 'moldau_test.go');

/** These changes replace Docker with the functions of the adapter. They touch neither the library nor an assertion. */
const EDITS: readonly (readonly [file: string, pattern: RegExp, replacement: string])[] = [
  ['functional_test.go', /^func (setupToxiProxies|startDockerTestBroker|stopDockerTestBroker)\(/gm, 'func $1Unused('],
  ['functional_producer_test.go', /\t"os\/exec"\n/g, ''],
  [
    'functional_producer_test.go',
    /cmd := exec\.Command\(.*?cmd\.CombinedOutput\(\)/gs,
    'out, err := controlNode(leader.ID(), "log")',
  ],
  ['functional_consumer_group_test.go', /return producer\.Close\(\)/g, 'return withCauses(producer.Close())'],
  [
    'functional_consumer_staticmembership_test.go',
    /return producer\.Close\(\)/g,
    'return withCauses(producer.Close())',
  ],
];

export interface SaramaBuild {
  /** The compiled tests. */
  readonly program: string;
  /** The names of the functional tests. The program also contains unit tests. */
  readonly tests: readonly string[];
}

export async function buildSaramaTests(): Promise<SaramaBuild> {
  const state = createHash('sha256').update(readFileSync(ADAPTER)).update(EDITS.join()).digest('hex').slice(0, 12);
  const folder = await cachedFolder(`sarama-${SARAMA_VERSION}-${state}`, compile);
  const tests = readFileSync(join(folder, 'tests.txt'), 'utf8').split('\n');
  return { program: join(folder, 'sarama.test'), tests };
}

/** Resolves to the path of the Toxiproxy server. */
export async function buildToxiproxy(): Promise<string> {
  const folder = await cachedFolder(`toxiproxy-${TOXIPROXY_VERSION}`, async (fresh) => {
    const server = `github.com/Shopify/toxiproxy/v2/cmd/server@v${TOXIPROXY_VERSION}`;
    await install(await goProgram(), ['install', server], { GOBIN: fresh });
  });
  return join(folder, 'server');
}

async function compile(folder: string): Promise<void> {
  const go = await goProgram();
  const download = ['mod', 'download', '-C', folder, '-json', `github.com/IBM/sarama@v${SARAMA_VERSION}`];
  const { Dir: module } = JSON.parse(String(await install(go, download))) as { Dir: string };
  const source = join(folder, 'source');
  await install('cp', ['-R', module, source]);
  await install('chmod', ['-R', 'u+w', source]); // Go's module cache is read-only
  cpSync(ADAPTER, join(source, 'moldau_test.go'));
  for (const [file, pattern, replacement] of EDITS) {
    const text = readFileSync(join(source, file), 'utf8');
    if (text.search(pattern) < 0) throw new Error(`Sarama's ${file} does not contain ${pattern}`);
    writeFileSync(join(source, file), text.replace(pattern, replacement));
  }
  await install(go, ['test', '-C', source, '-tags', 'functional', '-vet=off', '-c', '-o', join(folder, 'sarama.test')]);
  const tests = globSync(join(source, 'functional_*_test.go'))
    .sort()
    .flatMap((file) => readFileSync(file, 'utf8').match(/(?<=^func )Test\w+/gm) ?? []);
  writeFileSync(join(folder, 'tests.txt'), tests.join('\n'));
  rmSync(source, { recursive: true });
}
