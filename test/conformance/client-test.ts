import type { ThirdPartyClient } from '../kit/clients/third-party-client.ts';
import type { ConformanceTest } from './conformance-test.ts';
import { scenarios } from './scenarios.ts';

/** Runs all scenarios with one client. */
export function clientTest(client: ThirdPartyClient): ConformanceTest {
  return {
    name: client.name,
    install: () => client.install(),
    async begin({ cluster, reference }) {
      const session = await client.connect(cluster.bootstrap);
      const steps = scenarios.map(({ name, apis, run }) => ({
        scenario: name,
        apis,
        run: async () => void (await run({ client, session, reference })),
      }));
      return { steps, end: () => session.close() };
    },
  };
}
