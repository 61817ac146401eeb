import { describe, expect, test } from 'vitest';
import { connect } from './io/connect.ts';
import { startHarness } from './testing/client-harness.ts';

/** Any value that untyped code may pass. */
type Anything = never;

const { brokers, cluster } = startHarness();
const { admin } = cluster;
brokers.create('web', 1);
const web = { topic: 'web', partition: 0 };

describe('a mistake in the options is rejected with a suggestion', () => {
  test.each<[() => unknown, string]>([
    [() => admin.createTopic({ name: 'river', partition: 3 } as Anything), "'partition'.* did you mean partitions?"],
    [() => admin.createTopic({ name: 'river', config: {} } as Anything), "'config'.* did you mean configs?"],
    [() => admin.createTopic({ name: 'river', numPartitions: 3 } as Anything), 'did you mean partitions?'],
    [
      () => admin.createTopic({ name: 'river', color: 3 } as Anything),
      'the options are name, partitions, replicationFactor',
    ],
    [
      () => admin.createTopic('river' as Anything),
      "options must be an object, but got 'river'.* write { name, partitions",
    ],
    [() => admin.createTopic({ name: 'river' }, { validateonly: true } as Anything), 'did you mean validateOnly?'],
    [() => admin.deleteTopics(['river'], { timeout: 5 } as Anything), 'did you mean timeoutMs?'],
    [() => admin.alterConfigs({ type: 'topic', name: 'web' }, { sets: {} } as Anything), 'did you mean set?'],
    [() => admin.listGroups({ state: [] } as Anything), 'did you mean states?'],
    [() => admin.deleteTopics('web' as Anything), "'web' is not a list.* \\['orders'.* deleteTopics"],
    [() => admin.createTopics({ topics: [] } as Anything), 'is not a list.* \\[{ name.* createTopics'],
    [() => admin.deleteGroups('web' as Anything), 'is not a list.* deleteGroups'],
    [() => admin.describeGroups('web' as Anything), 'is not a list.* describeGroups'],
    [() => cluster.producer().sendMany({ topic: 'web', messages: [] } as Anything), 'is not a list.* sendMany'],
    [() => cluster.producer({ idempotnt: true } as Anything), 'did you mean idempotent?'],
    [
      () => cluster.producer({ transactionalId: 'a', acks: '1' }),
      "acks: '1' cannot be combined with a transactionalId",
    ],
    [
      () => cluster.producer({ transactionalId: 'a', enableIdempotence: false }),
      'enableIdempotence: false cannot be combined',
    ],
    [() => cluster.producer({ transactionalId: 'a' }).transaction(undefined as Anything), 'called without a function'],
    [() => cluster.consumer({ fromBeginning: true } as Anything), "did you mean from: 'beginning'?"],
    [() => cluster.consumer('web' as Anything), "write consumer\\({ topics: \\['orders'\\] }\\)"],
    [() => cluster.consumer({ topics: ['web'] }).poll({ timeout: 5 } as Anything), 'did you mean timeoutMs?'],
    [() => cluster.consumer({ topics: ['web'] }).run({ handle() {}, concurency: 5 } as Anything), 'mean concurrency?'],
    [
      () => cluster.consumer({ topics: ['web'] }).run({ handle() {}, deadletterTopic: '' } as Anything),
      'deadLetterTopic?',
    ],
    [
      () => cluster.consumer({ group: 'g', pattern: /web.*/ as Anything }),
      "write a string that matches whole topic names: 'orders",
    ],
    [() => cluster.consumer({ assignments: web as Anything }), 'write a list: '],
    [() => cluster.consumer({ group: 'g', topics: ['web'] }).commit(web as Anything), 'is not a list.* commit'],
    [() => cluster.consumer({ group: 'g', topics: ['web'] }).committed(web as Anything), 'is not a list.* committed'],
    [() => cluster.consumer({ topics: ['web'] }).pause(web as Anything), 'is not a list.* pause'],
    [() => cluster.consumer({ topics: ['web'] }).resume(web as Anything), 'is not a list.* resume'],
    [() => admin.alterGroupOffsets('g', web as Anything), 'is not a list.* alterGroupOffsets'],
    [() => admin.alterGroupOffsets('g', [web as Anything]), 'offset of .* is undefined.* a whole number'],
    [() => admin.alterGroupOffsets('g', [{ ...web, offset: null as Anything }]), 'offset of .* is null'],
    [() => admin.alterGroupOffsets('g', [{ ...web, offset: Number.NaN }]), 'offset of .* is NaN'],
    [() => admin.alterGroupOffsets('g', [{ ...web, offset: '' as Anything }]), 'offset of .* is ""'],
    [() => admin.deleteGroupOffsets('g', web as Anything), 'is not a list.* deleteGroupOffsets'],
    [() => connect({ bootstrp: '127.0.0.1:9092' } as Anything), 'did you mean bootstrap?'],
    [() => connect({ brokers: ['127.0.0.1:9092'] } as Anything), "did you mean bootstrap: '127.0.0.1:9092'?"],
    [() => connect({ ssl: true } as Anything), "securityProtocol: 'SSL'"],
    [() => connect({ tls: {} } as Anything), 'sslTruststoreLocation'],
    [() => connect({ sasl: {} } as Anything), "securityProtocol: 'SASL_SSL'.* saslMechanism, username and password"],
    [() => connect({ logger: () => {} } as Anything), 'the `logger` has no method debug'],
    [() => connect({ logLevel: 1 } as Anything), 'as the `logger` of connect'],
    [() => connect({ retry: {} } as Anything), 'retryBackoffMs'],
    [() => connect({ connectionTimeout: 5 } as Anything), 'did you mean timeoutMs?'],
    [() => connect('127.0.0.1:9092' as Anything), "write connect\\({ bootstrap: '127.0.0.1:9092' }\\)"],
  ])('%s', async (call, message) => {
    await expect((async () => call())()).rejects.toThrow(new RegExp(message.replaceAll('?', '\\?')));
    expect([...brokers.topics.keys()]).toEqual(['web']);
  });
});
