import { readFileSync } from 'node:fs';
import { expect, expectTypeOf, test } from 'vitest';
import type {
  Consumer,
  ErrorName,
  Logger,
  MoldauError,
  PollOptions,
  Producer,
  ProducerRecord,
  Transaction,
} from './index.ts';
import { Client, Cluster } from './index.ts';

// The compiler checks this test.
test('the types in public signatures can be imported', () => {
  expectTypeOf<MoldauError['error']>().toEqualTypeOf<ErrorName>();
  expectTypeOf<Parameters<Consumer['poll']>[0]>().toEqualTypeOf<PollOptions | undefined>();
  expectTypeOf<Logger>().toHaveProperty('child');
});

test('Client is an alias of Cluster, as a value and as a type', () => {
  expect(Client).toBe(Cluster);
  expectTypeOf<Client>().toEqualTypeOf<Cluster>();
});

test('a producer takes a Uint8Array, and code that reads a ProducerRecord gets Buffers', () => {
  expectTypeOf<Uint8Array>().toExtend<Parameters<Producer['send']>[0]['value']>();
  expectTypeOf<Uint8Array>().toExtend<Parameters<Transaction['send']>[0]['key']>();
  expectTypeOf<ProducerRecord['value']>().toEqualTypeOf<string | Buffer | null>();
});

test("an editor marks the other role's options as deprecated", () => {
  const types = new URL('../../core/src/configuration/generated/client-options.ts', import.meta.url);
  const deprecatedIn = (name: string) => {
    const body = new RegExp(`interface ${name} .*?\n}`, 's').exec(readFileSync(types, 'utf8'))?.[0] ?? '';
    return [...body.matchAll(/@deprecated.*\n *readonly (\w+)/g)].map(([, option]) => option);
  };
  const [producer, consumer] = [deprecatedIn('ProducerClientOptions'), deprecatedIn('ConsumerClientOptions')];
  expect(producer).toEqual(expect.arrayContaining(['groupId', 'maxPollRecords', 'autoCommitIntervalMs']));
  expect(consumer).toEqual(expect.arrayContaining(['acks', 'lingerMs', 'retries', 'compressionType']));
  expect([...producer, ...consumer]).not.toContain('requestTimeoutMs');
  expect(producer.filter((option) => consumer.includes(option))).toEqual([]);
});
