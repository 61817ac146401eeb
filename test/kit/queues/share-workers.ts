// Each worker prints the number and the delivery count of every record. By the last two digits of the number, it
// releases 03 once, rejects 07, renews 11 if it can, and accepts the others. It never finishes a negative number.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { goProgram } from '../clients/franz-go.ts';
import { javaOptions } from '../clients/java.ts';
import { confluentKafka } from '../clients/python.ts';
import { cachedFolder, install } from '../installation.ts';

/** Installs each client, and resolves to the command of its worker. */
export const shareWorkers: Readonly<Record<string, () => Promise<readonly string[]>>> = {
  java: async () => ['java', ...(await javaOptions()), join(import.meta.dirname, 'ShareWorker.java')],
  'confluent-kafka': async () => [await confluentKafka.interpreter(), join(import.meta.dirname, 'share-worker.py')],
  'franz-go': async () => [await buildGoWorker()],
};

async function buildGoWorker(): Promise<string> {
  const source = join(import.meta.dirname, '../clients/franz-go');
  const state = createHash('sha256');
  for (const file of ['go.mod', 'share/main.go']) state.update(readFileSync(join(source, file)));
  const folder = await cachedFolder(`franz-go-share-${state.digest('hex').slice(0, 12)}`, async (fresh) => {
    await install(await goProgram(), ['build', '-C', source, '-o', join(fresh, 'share'), './share']);
  });
  return join(folder, 'share');
}
