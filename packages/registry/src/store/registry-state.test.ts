import { expect, test } from 'vitest';
import type { Entry } from './entries.ts';
import { RegistryState } from './registry-state.ts';

const erased = { kind: 'id', id: 1, guid: 'g', identity: 'i' } as const;
const hashes = { exact: '', canonical: '', normalized: '' };
const version = { kind: 'version', subject: 'a', version: 1, id: 1, state: 'live' } as const;

test('a version that has outlived its schema is reported, until that change is reverted', () => {
  const state = new RegistryState();
  const apply = (entry: Entry) => state.apply({ entry, bytes: 1 });
  apply({ ...erased, content: { schemaType: 'AVRO', schema: '"int"', references: [], hashes } });
  apply(version);
  const revert = apply(erased);
  expect(state.versionsWithoutSchema()).toEqual([version]);
  expect(() => state.contentOf(version)).toThrow('only a part of the changes to schema 1');
  revert();
  expect(state.versionsWithoutSchema()).toEqual([]);
  expect(state.contentOf(version).schema).toBe('"int"');
});
