// Runs the recipes in the table of docs/connectors/outbox.md with the real libraries.
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire, stripTypeScriptTypes } from 'node:module';
import { join } from 'node:path';
import { sendOutbox } from '@moldau/connectors';
import { WAIT } from '@moldau/test-kit';
import { describe, expect, test } from 'vitest';
import { cachedFolder, install } from '../../kit/installation.ts';
import { hasPostgres } from '../../kit/postgres/postgres.ts';
import { Capture, sharedServers } from './capture-fixture.ts';

const PRISMA_8 = '8.0.1';
const PRISMA_7 = '7.10.1';
const PG = 'pg@8.23.1';
const PRISMA_7_SCHEMA = `generator client {
  provider = "prisma-client-js"
}
datasource db {
  provider = "postgresql"
}
`;

interface Session {
  /** What a careless caller passes in place of `tx`. */
  readonly db: unknown;
  /** The other names that the recipe uses. */
  readonly names?: Record<string, unknown>;
  transaction(work: (tx: unknown) => Promise<void>): Promise<unknown>;
  close(): Promise<void>;
}

interface Library {
  readonly packages: readonly string[];
  prepare?(folder: string): Promise<unknown>;
  open(load: NodeJS.Require, url: string): Session;
}

/** By their names in the manual. They are installed outside the workspace, because the product does not need them. */
const libraries: Record<string, Library> = {
  'Prisma 8': {
    packages: [
      ...['postgres', 'framework', 'family-sql', 'target-postgres'].map((name) => `@prisma/orm-${name}@${PRISMA_8}`),
      PG,
    ],
    open(load, url) {
      const { defineContract, postgres15, postgresDriver } = load('@prisma/orm-postgres/contract-builder');
      const contract = defineContract({ requiredCapabilities: [...postgres15, ...postgresDriver] }, () => ({}));
      const db = load('@prisma/orm-postgres/runtime').default({ contract, url });
      return { db, transaction: (work) => db.transaction(work), close: () => db.close() };
    },
  },
  'Prisma 7': {
    packages: ['prisma', '@prisma/client', '@prisma/adapter-pg'].map((name) => `${name}@${PRISMA_7}`),
    prepare(folder) {
      const schema = join(folder, 'schema.prisma');
      writeFileSync(schema, PRISMA_7_SCHEMA);
      // Otherwise the command checks for updates, and downloads an engine that only migrations need.
      const env = { CHECKPOINT_DISABLE: '1', PRISMA_SCHEMA_ENGINE_BINARY: '/bin/true' };
      return install('env', ['-C', folder, 'node_modules/.bin/prisma', 'generate', '--no-hints'], env);
    },
    open(load, connectionString) {
      const adapter = new (load('@prisma/adapter-pg').PrismaPg)({ connectionString });
      const db = new (load('@prisma/client').PrismaClient)({ adapter });
      return {
        db,
        transaction: (work) => db.$transaction(work, { maxWait: WAIT.timeout, timeout: WAIT.timeout }),
        close: () => db.$disconnect(),
      };
    },
  },
  Kysely: {
    packages: ['kysely@0.29.10', PG],
    open(load, connectionString) {
      const { CompiledQuery, Kysely, PostgresDialect } = load('kysely');
      const db = new Kysely({ dialect: new PostgresDialect({ pool: new (load('pg').Pool)({ connectionString }) }) });
      return {
        db,
        names: { CompiledQuery },
        transaction: (work) => db.transaction().execute(work),
        close: () => db.destroy(),
      };
    },
  },
};

async function installed({ packages, prepare }: Library): Promise<NodeJS.Require> {
  const flags = ['--no-audit', '--no-fund', '--ignore-scripts', '--legacy-peer-deps'];
  const folder = await cachedFolder(packages.join().replaceAll(/[^\w.]+/g, '-'), async (fresh) => {
    await install('npm', ['install', '--prefix', fresh, ...flags, ...packages]);
    await prepare?.(fresh);
  });
  return createRequire(join(folder, 'package.json'));
}

function recipeOf(library: string, names: Record<string, unknown>): Parameters<typeof sendOutbox>[0] {
  const page = readFileSync(new URL('../../../docs/connectors/outbox.md', import.meta.url), 'utf8');
  const [, recipe] = new RegExp(`^\\| ${library} \\| \`(.+)\` \\|$`, 'm').exec(page) ?? expect.unreachable('no recipe');
  return new Function(...Object.keys(names), `return ${stripTypeScriptTypes(`(${recipe})`)}`)(...Object.values(names));
}

describe.skipIf(!(await hasPostgres()))("the manual's recipe for sendOutbox", () => {
  const servers = sharedServers();

  test.each(Object.keys(libraries))('with %s sends only the events of committed transactions', async (name) => {
    const load = await installed(libraries[name]!);
    await using shop = await Capture.create(servers, '');
    await shop.start({ tables: undefined, outbox: [shop.name] });
    await using stack = new AsyncDisposableStack();
    const { db, names, transaction } = stack.adopt(libraries[name]!.open(load, shop.url), ({ close }) => close());
    const send = (tx: unknown, value: string) =>
      sendOutbox(recipeOf(name, { tx, ...names }), { topic: shop.name, value });
    const committed = `Zoë's "$1" \\ 🙂`;
    await transaction((tx) => send(tx, committed));
    const failing = (tx: unknown) => send(tx, 'rolled back').then(() => Promise.reject(new Error('declined')));
    await expect(transaction(failing)).rejects.toThrow('declined');
    await expect(send(db, 'outside')).rejects.toThrow('outside a transaction');
    await shop.caughtUp();
    expect((await servers.cluster.records(shop.name)).map(({ value }) => String(value))).toEqual([committed]);
  });

  test('with Prisma 7 may use $queryRawUnsafe, which reads the result', async () => {
    const prisma = libraries['Prisma 7']!;
    await using stack = new AsyncDisposableStack();
    const session = stack.adopt(prisma.open(await installed(prisma), servers.postgres.url), ({ close }) => close());
    const sent = session.transaction((tx) =>
      sendOutbox({ query: (text, values) => Object(tx).$queryRawUnsafe(text, ...values) }, { topic: 'a', value: '' }),
    );
    await expect(sent).resolves.toBeUndefined();
  });
});
