import { randomBytes } from 'node:crypto';
import type { ObjectListing, ObjectStore } from '@moldau/core';
import { expect } from 'vitest';

const { signal } = new AbortController();

/** Checks an empty store for everything that tiered storage relies on. `many` should exceed one page of a listing. */
export async function expectContract(store: ObjectStore, many: number): Promise<void> {
  const key = 'topics/_a-b/0/0-ab/00000000000000000000.log';
  const bytes = randomBytes(1_200_000);
  const rangeOf = (position: number, length: number) => store.get(key, { position, length }, signal);
  expect(await listAll(store, 'topics/', false)).toEqual([]);
  expect([await store.get(key, undefined, signal), await rangeOf(0, 1)]).toEqual([undefined, undefined]);
  await store.put(key, bytes, signal);
  await store.put(key, [bytes.subarray(0, 7), Buffer.alloc(0), bytes.subarray(7)], signal);
  expect((await store.get(key, undefined, signal))?.equals(bytes)).toBe(true);
  expect(await rangeOf(700_000, 5)).toEqual(bytes.subarray(700_000, 700_005));
  expect(await rangeOf(bytes.length - 2, 5)).toEqual(bytes.subarray(-2));
  expect(await rangeOf(bytes.length + 1, 5)).toEqual(Buffer.alloc(0));
  if (store.getInto !== undefined) {
    const into = [100_001, 3, 200_000].map((length) => Buffer.alloc(length));
    expect(await store.getInto(key, 7, into, signal)).toBe(300_004);
    expect(Buffer.concat(into).equals(bytes.subarray(7, 300_011))).toBe(true);
    expect(await store.getInto(key, bytes.length - 100_002, into, signal)).toBe(100_002);
    expect(await store.getInto(`${key}.missing`, 0, into, signal)).toBeUndefined();
  }

  const small = Array.from({ length: many }, (_, index) => `topics/_a-b/10/manifests/0-${index}`);
  const pending = small.values();
  const putRest = async () => {
    for (let next = pending.next(); !next.done; next = pending.next())
      await store.put(next.value, Buffer.alloc(1), signal);
  };
  await Promise.all(Array.from({ length: 8 }, putRest));
  expect(await listAll(store, 'topics/', false)).toEqual(
    [`${key} ${bytes.length}`, ...small.map((each) => `${each} 1`)].sort(),
  );
  expect(await listAll(store, 'topics/_a-b/', true)).toEqual(['topics/_a-b/0/', 'topics/_a-b/10/']);
  expect(await listAll(store, 'topics/_a-b/1/', false)).toEqual([]);
  expect(await listAll(store, 'topics/_a-b/0/0-', true)).toEqual(['topics/_a-b/0/0-ab/']);
  expect(await listAll(store, 'topics/_a-b/0/1-', true)).toEqual([]);

  const [kept, ...doomed] = small.toSorted();
  let after: string | undefined;
  do {
    const page: ObjectListing = await store.list('topics/_a-b/10/', { after }, signal);
    const keys = page.objects.map((object) => object.key).filter((each) => doomed.includes(each));
    if (store.deleteMany === undefined) for (const each of keys) await store.delete(each, signal);
    else expect(await store.deleteMany(keys, signal)).toEqual([]);
    after = page.next;
  } while (after !== undefined);
  expect(await listAll(store, 'topics/_a-b/10/', false)).toEqual([`${kept} 1`]);

  await store.delete(key, signal);
  await store.delete(key, signal);
  expect([await rangeOf(0, 1), await listAll(store, 'topics/_a-b/0/', false)]).toEqual([undefined, []]);
}

async function listAll(store: ObjectStore, prefix: string, isShallow: boolean): Promise<string[]> {
  const entries: string[][] = [];
  let after: string | undefined;
  do {
    const { objects, prefixes, next }: ObjectListing = await store.list(prefix, { isShallow, after }, signal);
    entries.push(
      [...prefixes],
      objects.map(({ key, bytes }) => `${key} ${bytes}`),
    );
    after = next;
  } while (after !== undefined);
  return entries.flat().sort();
}
