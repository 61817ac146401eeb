import { expect, expectTypeOf, test } from 'vitest';
import type * as sdk from './index.ts';
import { topic } from './index.ts';
import type { instrument } from './otel/index.ts';
import { startHarness } from './testing/client-harness.ts';

/** Objects that an application passes on, but does not write. */
type Opaque =
  | AbortSignal
  | Uint8Array
  | sdk.Topic
  | sdk.Codec
  | sdk.ClaimableConsumer
  | sdk.ClientLogger
  | ((...all: never) => unknown);

/** The optional fields that reject undefined under `exactOptionalPropertyTypes`, also in nested options and lists. */
type Rejecting<Given, Depth extends readonly unknown[] = []> = Depth['length'] extends 4
  ? never
  : Given extends Opaque
    ? never
    : Given extends readonly (infer Item)[]
      ? Rejecting<Item, Depth>
      : Given extends object
        ? {
            [Field in keyof Given]-?: RejectingField<Given, Field> | Rejecting<Given[Field], [...Depth, 0]>;
          }[keyof Given]
        : never;

type RejectingField<Given, Field extends keyof Given> =
  object extends Pick<Given, Field>
    ? Record<Field, undefined> extends Pick<Given, Field>
      ? never
      : string extends Field
        ? never
        : Exclude<Field, 'toString'>
    : never;

type ArgumentsOf<Class> = {
  [Name in keyof Class]: Class[Name] extends (...all: infer All) => unknown ? All[number] : never;
}[keyof Class];

// The compiler checks this test, and its error names the option.
test('every optional option takes undefined', () => {
  expectTypeOf<Rejecting<{ a?: 1; b?: { c?: 1; d?: 1 | undefined }[] | undefined }>>().toEqualTypeOf<'a' | 'c'>();
  const none = <_Options extends never>() => {};
  none<Rejecting<ArgumentsOf<sdk.Admin>>>();
  none<Rejecting<ArgumentsOf<sdk.StorageAdmin>>>();
  none<Rejecting<ArgumentsOf<sdk.Cluster>>>();
  none<Rejecting<sdk.ConnectOptions | sdk.ConsumerOptions | sdk.TypedAssignmentOptions<sdk.Topic>>>();
  none<Rejecting<sdk.RunOptions | sdk.TransactionalRunOptions | sdk.BatchRunOptions | sdk.QueueRunOptions>>();
  none<Rejecting<sdk.PollOptions | sdk.StreamOptions | sdk.SendOptions | sdk.TransactionOptions>>();
  none<Rejecting<sdk.OutgoingRecord | sdk.WritableOptions<unknown>>>();
  none<Rejecting<ArgumentsOf<sdk.Job> | Parameters<typeof topic>[1]>>();
  none<
    Exclude<RejectingField<NonNullable<Parameters<typeof instrument>[0]>, 'tracerProvider' | 'meterProvider'>, never>
  >();
});

// The compiler checks this test.
test('a wrong option of a transactional run is the only error, and the handler keeps its `tx`', () => {
  const neverCalled = (consumer: sdk.Consumer) => {
    const record = { topic: topic('bills'), value: 'a' };
    void consumer.run({
      transactionalId: 'billing-1',
      // @ts-expect-error the option is misspelled
      retires: 3,
      handle: (_, { tx }) => tx.send(record),
    });
    // @ts-expect-error a transactional run has no concurrency
    void consumer.run({
      transactionalId: 'billing-1',
      concurrency: 3,
      handle: (_, { tx }) => tx.send(record),
    });
    void consumer.run({
      transactionalId: 'billing-1',
      // @ts-expect-error it is a number
      retries: '3',
      handleBatch: (_, tx) => tx.send(record),
    });
    void consumer.run({ transactionalId: 'a', retries: undefined, handle: (_, { tx }) => tx.send(record) });
  };
  expectTypeOf(neverCalled).toBeFunction();
});

test("an undefined option resets the client's setting to the default", async () => {
  const { world, brokers, cluster } = startHarness({
    acks: 0,
    maxPollRecords: 1,
    maxRequestSize: 1000,
    clientId: undefined,
  });
  brokers.create('web', 1);
  const producer = cluster.producer({ acks: undefined, maxRequestSize: undefined, partitioner: undefined });
  const record = {
    topic: 'web',
    value: 'a',
    key: undefined,
    headers: undefined,
    partition: undefined,
    timestamp: undefined,
  };
  await world.settle(producer.send(record));
  expect(await world.settle(producer.send({ ...record, value: 'a'.repeat(2000) }))).toMatchObject({ offset: 1 });
  expect(() => cluster.producer({ acks: undefined, transactionalId: 'billing-1' })).not.toThrow();
  const consumer = cluster.consumer({
    topics: ['web'],
    from: 'beginning',
    maxPollRecords: undefined,
    group: undefined,
  });
  expect(await world.settle(consumer.poll())).toHaveLength(2);
});
