// The simulator's object store must respond like a real one, which the product's S3 client reaches.
import { mapConcurrently, type ObjectListing, type ObjectStore } from '@moldau/core';
import { expect, test } from 'vitest';
import { Scheduler } from '../../../packages/simulator/src/kernel/scheduler.ts';
import { SeededRandom } from '../../../packages/simulator/src/kernel/seeded-random.ts';
import { SimulatedStore } from '../../../packages/simulator/src/store/simulated-store.ts';
import { Skipped } from '../../kit/skipped.ts';
import { s3Programs, startS3Server } from '../../kit/tiering/s3-servers.ts';
import { openStore, s3Settings } from '../../kit/tiering/s3-settings.ts';

const { signal } = new AbortController();
/** A page of S3 has 1,000 entries. */
const MORE_THAN_A_PAGE = 1003;
/** The characters of the product's keys sort on both sides of the slash. */
const NAMES = ['1/a', '1-a/b', '1.log', '10/a/b', '10/a-b', '2', 'A/a', '_a/a', 'a', 'a.b.tmp'];

const put = (store: ObjectStore, key: string, text: string) => store.put(key, Buffer.from(text), signal);

async function get(store: ObjectStore, key: string, position?: number, length = 0): Promise<string | undefined> {
  return (await store.get(key, position === undefined ? undefined : { position, length }, signal))?.toString();
}

/** The size of a page and the order within it are up to the store, so this sorts each page, and joins them. */
async function list(
  store: ObjectStore,
  prefix: string,
  isShallow: boolean,
  onPage?: (page: ObjectListing) => Promise<unknown>,
): Promise<{ entries: string[]; isPaged: boolean }> {
  const pages: string[][] = [];
  let after: string | undefined;
  do {
    const page: ObjectListing = await store.list(prefix, { isShallow, after }, signal);
    pages.push([...page.prefixes, ...page.objects.map(({ key, bytes }) => `${key} ${bytes}`)].sort());
    await onPage?.(page);
    after = page.next;
  } while (after !== undefined);
  return { entries: pages.flat(), isPaged: pages.length > 1 };
}

/** Each case returns what it has seen. */
const cases: Readonly<Record<string, (store: ObjectStore) => Promise<unknown>>> = {
  async ranges(store) {
    await put(store, 'ranges/a', '0123456789');
    await put(store, 'ranges/empty', '');
    const seen = [];
    for (const key of ['ranges/a', 'ranges/empty']) {
      seen.push(await get(store, key));
      for (const position of [0, 4, 9, 10, 11])
        for (const length of [1, 6, 10, 11]) seen.push(await get(store, key, position, length));
    }
    return seen;
  },
  async 'missing keys'(store) {
    await put(store, 'missing/a/b', 'b');
    const keys = ['missing/a', 'missing/a/c', 'missing/a/b/c', 'missing/A/b'];
    return await Promise.all(keys.flatMap((key) => [get(store, key), get(store, key, 0, 1)]));
  },
  async overwrites(store) {
    const seen = [];
    for (const text of ['first', 'the second', '3']) {
      await put(store, 'overwrites/a', text);
      seen.push(await get(store, 'overwrites/a'), await list(store, 'overwrites/', false));
    }
    return seen;
  },
  async deletes(store) {
    for (const key of ['deletes/a/b', 'deletes/a/bc', 'deletes/d/e']) await put(store, key, key);
    const seen = [];
    for (const key of ['deletes/a', 'deletes/a/b', 'deletes/a/b', 'deletes/d/e', 'deletes/never']) {
      await store.delete(key, signal);
      seen.push(await get(store, key), await list(store, 'deletes/', false), await list(store, 'deletes/', true));
    }
    return seen;
  },
  async 'prefixes and shallow listings'(store) {
    for (const name of NAMES) await put(store, `names/${name}`, name);
    const seen = [];
    for (const prefix of ['names', 'names/', 'names/1', 'names/1-', 'names/1/', 'names/10/a', 'names/2', 'names/3'])
      for (const isShallow of [false, true]) seen.push((await list(store, prefix, isShallow)).entries);
    return seen;
  },
  async 'pages, their order, and changes between them'(store) {
    const keys = Array.from({ length: MORE_THAN_A_PAGE }, (_, index) => `pages/${index}${index % 2 ? '-a' : ''}/a`);
    await mapConcurrently(keys, 8, (key) => put(store, key, 'a'));
    const whole = [await list(store, 'pages/', false), await list(store, 'pages/', true)];
    expect(whole.map(({ isPaged }) => isPaged)).toEqual([true, true]);
    // The next page begins after a key that is gone. A new key before it is not listed.
    const changed = await list(store, 'pages/', false, async ({ objects }) => {
      await store.delete(
        objects
          .map(({ key }) => key)
          .sort()
          .at(-1)!,
        signal,
      );
      await put(store, 'pages/-early/a', 'a');
    });
    return [...whole, changed];
  },
};

async function responsesOf(store: ObjectStore): Promise<Record<string, unknown>> {
  const responses: Record<string, unknown> = {};
  for (const [name, run] of Object.entries(cases)) responses[name] = await run(store);
  return responses;
}

async function simulatedResponses(): Promise<Record<string, unknown>> {
  const scheduler = new Scheduler();
  let isDone = false;
  const store = new SimulatedStore(scheduler, new SeededRandom(1)).mount('node', scheduler.world);
  const responses = responsesOf(store).finally(() => {
    isDone = true;
  });
  return (await Promise.all([responses, scheduler.runUntil(600_000, () => isDone)]))[0];
}

// The first run installs the server.
test('the simulated store responds like MinIO', async (context) => {
  const simulated = await simulatedResponses();
  await using server = await startS3Server(s3Programs.MinIO).catch((error) => {
    if (!(error instanceof Skipped)) throw error;
    console.warn(`SKIPPED: the comparison of the simulated store with MinIO: ${error.message}`);
    return context.skip();
  });
  await using store = openStore(s3Settings(server.endpoint));
  expect(simulated).toEqual(await responsesOf(store));
});
