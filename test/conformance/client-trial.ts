import type { ForeignClient } from './foreign-client.ts';
import { scenarios } from './scenarios.ts';
import type { Trial } from './trial.ts';

/** Runs all scenarios with one client. */
export function clientTrial(client: ForeignClient): Trial {
  return {
    name: client.name,
    install: () => client.install(),
    async begin({ cluster, witness }) {
      const session = await client.connect(cluster.bootstrap);
      const steps = scenarios.map(({ name, apis, run }) => ({
        scenario: name,
        apis,
        run: async () => void (await run({ client, session, witness })),
      }));
      return { steps, end: () => session.close() };
    },
  };
}
