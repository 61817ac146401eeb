import { formatSetting, idleSettings, nodeSettings, type Setting } from '@moldau/core';
import type { RequestInputOf } from '@moldau/kafka-protocol';
import { newest, type RequestBuilder, scenario } from '../scenario.ts';

const TOPIC = 2;
const BROKER = 4;
const BROKER_LOGGER = 8;
const UNKNOWN_TYPE = 77;
const NODE = '1';

type Described = RequestInputOf<'describeConfigs'>;

function describe(
  configurationKeys: readonly string[] | null,
  { type = TOPIC, name, ...more }: Partial<Described> & { type?: number; name?: string } = {},
): RequestBuilder<'describeConfigs'> {
  return ({ topic }) => ({
    resources: [{ resourceType: type, resourceName: name ?? topic, configurationKeys }],
    ...more,
  });
}

const plain = [
  'segment.bytes',
  'cleanup.policy',
  'compression.type',
  'max.message.bytes',
  'preallocate',
  'min.cleanable.dirty.ratio',
  'retention.bytes',
  'message.timestamp.type',
];

export const describeConfigs = scenario('describeConfigs', {
  ...Object.fromEntries(plain.map((name) => [`${name} and its synonyms`, describe([name], { includeSynonyms: true })])),
  'one setting of the topic': describe(['retention.ms']),
  'with its synonyms': newest(describe(['retention.ms'], { includeSynonyms: true })),
  'with its meaning': describe(['retention.ms'], { includeDocumentation: true }),
  'two settings': newest(describe(['segment.bytes', 'cleanup.policy'])),
  'an unknown setting': describe(['no.such.setting']),
  'a known and an unknown one': describe(['no.such.setting', 'max.message.bytes']),
  'every setting of the topic': newest(describe(null)),
  'an unknown topic': describe(null, { name: 'unknown' }),
  'an empty name': describe(null, { name: '' }),
  'an illegal name': describe(null, { name: 'a/b' }),
  'a setting of the broker': newest(describe(['log.retention.hours'], { type: BROKER, name: NODE })),
  'a setting of the broker with its synonyms': newest(
    describe(['num.io.threads'], {
      type: BROKER,
      name: NODE,
      includeSynonyms: true,
    }),
  ),
  'one set for the broker and for all': describe(['log.index.interval.bytes'], {
    type: BROKER,
    name: NODE,
    includeSynonyms: true,
  }),
  'what a topic has from its broker': describe(['index.interval.bytes'], { includeSynonyms: true }),
  'a setting of the broker that cannot change': newest(describe(['node.id'], { type: BROKER, name: NODE })),
  'what is set for all brokers': newest(describe(null, { type: BROKER, name: '' })),
  'the older name of its id': newest(describe(['broker.id'], { type: BROKER, name: NODE })),
  'the older name of its roll time': newest(describe(['log.roll.hours'], { type: BROKER, name: NODE })),
  'another broker': describe(null, { type: BROKER, name: '99' }),
  'a broker that is no number': describe(null, { type: BROKER, name: 'one' }),
  'an unknown type': describe(null, { type: UNKNOWN_TYPE }),
  'an unknown logger of the broker': newest(describe(['no.such.logger'], { type: BROKER_LOGGER, name: NODE })),
  'no resources': () => ({ resources: [] }),
  'the topic twice': newest(({ topic }) => ({
    resources: [topic, topic].map((resourceName) => ({
      resourceType: TOPIC,
      resourceName,
      configurationKeys: ['retention.ms'],
    })),
  })),
});

type Change = readonly [name: string, value: string | null];

/** These cases apply to both AlterConfigs and IncrementalAlterConfigs. */
const changes: Readonly<Record<string, readonly Change[]>> = {
  'a setting': [['retention.ms', '1000']],
  'two settings': [
    ['retention.ms', '2000'],
    ['segment.bytes', '1048576'],
  ],
  'an unknown setting': [['no.such.setting', '1']],
  'a good one and an unknown one': [
    ['retention.ms', '3000'],
    ['no.such.setting', '1'],
  ],
  'no number': [['retention.ms', 'long']],
  'an empty number': [['retention.ms', '']],
  'out of its range': [['min.insync.replicas', '0']],
  'beyond 64 bits': [['retention.ms', '99999999999999999999']],
  'not a boolean': [['preallocate', 'maybe']],
  'an unknown word': [['compression.type', 'rar']],
  'no value': [['retention.ms', null]],
  'an empty name': [['', '1']],
  'the same setting twice': [
    ['retention.ms', '1'],
    ['retention.ms', '2'],
  ],
  'no settings': [],
};

type Resource = { readonly type?: number; readonly name?: string; readonly validateOnly?: boolean };

const resources: Readonly<Record<string, Resource>> = {
  'only validated': { validateOnly: true },
  'an unknown topic': { name: 'unknown' },
  'an empty name of a topic': { name: '' },
  'a topic that is not legal': { name: 'a/b' },
  'another broker': { type: BROKER, name: '99' },
  'a broker that is no number': { type: BROKER, name: 'one' },
  'an unknown type': { type: UNKNOWN_TYPE },
};

function alter(
  configs: readonly Change[],
  { type = TOPIC, name, validateOnly = false }: Resource = {},
): RequestBuilder<'alterConfigs'> {
  return ({ topic }) => ({
    resources: [
      {
        resourceType: type,
        resourceName: name ?? topic,
        configs: configs.map(([key, value]) => ({ name: key, value })),
      },
    ],
    validateOnly,
  });
}

const SET = 0;
const DELETE = 1;
const APPEND = 2;
const SUBTRACT = 3;

function change(
  configOperation: number,
  configs: readonly Change[],
  resource?: Resource,
): RequestBuilder<'incrementalAlterConfigs'> {
  const build = alter(configs, resource);
  return (fixture) => {
    const { resources: altered, ...rest } = build(fixture as never);
    return {
      ...rest,
      resources: altered.map(({ configs: given, ...of }) => ({
        ...of,
        configs: given.map((config) => ({ ...config, configOperation })),
      })),
    };
  };
}

const ONE_BROKER: Resource = { type: BROKER, name: NODE, validateOnly: true };
const ONE: readonly Change[] = [['retention.ms', '5000']];

function each<Item, Result>(
  items: Readonly<Record<string, Item>>,
  make: (item: Item) => Result,
): Record<string, Result> {
  return Object.fromEntries(Object.entries(items).map(([what, item]) => [what, make(item)]));
}

export const alterConfigs = scenario('alterConfigs', {
  ...each(changes, (configs) => alter(configs)),
  ...each(resources, (resource) => alter(ONE, resource)),
  'no resources': () => ({ resources: [], validateOnly: false }),
  "a plugin's setting for a broker": newest(alter([['my.plugin.setting', '1']], ONE_BROKER)),
  "a topic's setting for a broker": newest(alter([['cleanup.policy', 'compact']], ONE_BROKER)),
  'a Kerberos setting for a broker': alter([['sasl.kerberos.service.name', 'kafka']], ONE_BROKER),
  'a security provider for a broker': newest(alter([['ssl.provider', 'SunJSSE']], ONE_BROKER)),
});

/** Sets each dynamic broker setting, for one broker and for all brokers. */
const changeable = Object.entries<Setting>({ ...nodeSettings, ...idleSettings })
  .filter(
    ([name, { scope }]) => scope !== undefined && !['log.durability', 'max.decompressed.message.bytes'].includes(name),
  ) // Kafka does not have these two
  .filter(([name]) => !name.startsWith('balancer.')) // Kafka has no balancer, and these need operations.version
  .filter(([name]) => name !== 'controller.quorum.size') // Kafka lacks it, and it needs operations.version too
  .flatMap(([name, setting]) => {
    const configs: Change[] = [[name, formatSetting(setting, setting.default)]];
    return [
      [`${name} for one broker`, change(SET, configs, { type: BROKER, name: NODE, validateOnly: true })],
      [`${name} for all brokers`, change(SET, configs, { type: BROKER, name: '', validateOnly: true })],
    ] as const;
  });

export const incrementalAlterConfigs = scenario('incrementalAlterConfigs', {
  ...each(Object.fromEntries(changeable), newest),
  'a setting that needs a restart': newest(change(SET, [['broker.rack', 'a']], { type: BROKER, name: NODE })),
  'it for all brokers': newest(change(SET, [['broker.rack', 'a']], { type: BROKER, name: '' })),
  'a value of a broker that is no number': newest(
    change(SET, [['log.retention.ms', 'long']], { type: BROKER, name: NODE }),
  ),
  ...each(changes, (configs) => change(SET, configs)),
  ...each(resources, (resource) => change(SET, ONE, resource)),
  'no resources': () => ({ resources: [], validateOnly: false }),
  'back to the default': change(DELETE, [['retention.ms', null]]),
  'back to the default again': change(DELETE, [['retention.ms', null]]),
  'an unknown one back to its default': change(DELETE, [['no.such.setting', null]]),
  'one more in a list': change(APPEND, [['cleanup.policy', 'compact']]),
  'one less in a list': change(SUBTRACT, [['cleanup.policy', 'delete']]),
  'one more where there is no list': change(APPEND, [['retention.ms', '1']]),
  'an unknown operation': newest(change(9, ONE)),
});

type Filter = readonly number[];
const types =
  (...resourceTypes: Filter): RequestBuilder<'listConfigResources'> =>
  () => ({ resourceTypes });

export const listConfigResources = scenario('listConfigResources', {
  topics: types(TOPIC),
  brokers: types(BROKER),
  loggers: types(BROKER_LOGGER),
  'client metrics': types(16),
  groups: types(32),
  'topics and brokers': types(TOPIC, BROKER),
  'brokers and topics': types(BROKER, TOPIC),
  'topics twice': types(TOPIC, TOPIC),
  'groups and client metrics': types(32, 16),
  'loggers and brokers': types(BROKER_LOGGER, BROKER),
  'no type': types(),
  'all types': types(2, 4, 8, 16, 32),
  'type 0': types(0),
  'type 1': types(1),
  'type 3': types(3),
  'type 64': types(64),
  'type 127': types(127),
  'a negative type': types(-1),
  'topics and an unknown type': types(TOPIC, 1),
  'an unknown type and topics': types(1, TOPIC),
});
