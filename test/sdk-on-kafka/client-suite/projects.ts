import { join } from 'node:path';
import { skips, targets } from './skipped-tests.ts';

const FOLDER = 'test/integration/client';

/** The vitest projects that run the SDK's integration tests over Kafka's protocol, one for each target. */
export const clientSuites = targets.map((target, index) => ({
  name: `client-on-${target}`,
  // The targets run one after another, because vitest rejects a group whose projects have different numbers of workers.
  sequence: { groupOrder: index },
  include: [`${FOLDER}/*.test.ts`],
  exclude: skips.filter(({ on, tests }) => on.includes(target) && !tests).map(({ file }) => `${FOLDER}/${file}`),
  env: { MOLDAU_PROTOCOL: 'kafka', CLIENT_SUITE_TARGET: target },
  setupFiles: join(import.meta.dirname, 'apply-skips.ts'),
  ...(target !== 'kafka-port' && {
    alias: { '@moldau/testing': join(import.meta.dirname, 'start-cluster.ts') },
    fileParallelism: false,
    isolate: false, // the files share their brokers
  }),
}));
