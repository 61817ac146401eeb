import { BROKER_NODE_VERSIONS } from '../../packages/server/src/node-versions.ts';

/** What a package is made of. */
export interface Contents {
  readonly name: string;
  readonly description: string;
  /** The versions of Node that the manifest declares. */
  readonly engines: string;
  /** The code throws at import on an older Node. */
  readonly nodeMin: string;
  /** What others import, by the name they give behind that of the package, and the module of the checkout. */
  readonly libraries: Readonly<Record<string, string>>;
  /** Started, and never imported. */
  readonly programs: Readonly<Record<string, string>>;
}

/** The first release of Node 22 that has zstd. */
export const CLIENT_NODE_VERSION = '22.15.0';

const client = 'packages/client/src/index.ts';

export const packages: readonly Contents[] = [
  {
    name: 'moldau',
    description: "An event-streaming cluster that does Apache Kafka's job, without a JVM",
    engines: BROKER_NODE_VERSIONS.map((version) => `^${version}`).join(' || '),
    nodeMin: '24',
    libraries: {
      index: client,
      testing: 'packages/testing/src/index.ts',
      testcontainers: 'packages/testing/src/moldau-container.ts',
    },
    programs: { cli: 'packages/cli/src/bin.ts', server: 'packages/server/src/main.ts' },
  },
  {
    name: '@moldau/client',
    description: 'Producers, consumers and administration for Moldau clusters',
    engines: `>=${CLIENT_NODE_VERSION}`,
    nodeMin: CLIENT_NODE_VERSION,
    libraries: { index: client },
    programs: {},
  },
];
