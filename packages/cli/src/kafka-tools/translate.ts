import { CommandFailure } from '../command-failure.ts';
import { KafkaOptions, type KnownOptions } from './kafka-options.ts';
import { consumeFormat, keySeparator, lineProperties } from './line-properties.ts';

interface Tool extends KnownOptions {
  /** The words that `moldau` understands. */
  translate(given: KafkaOptions): readonly string[];
}

/** All tools take the address of the cluster, and a file of client settings. */
const COMMON = { 'bootstrap-server': 'bootstrap', 'broker-list': 'bootstrap', 'command-config': 'config' };

const topics: Tool = {
  flags: ['create', 'list', 'describe', 'alter', 'delete', 'if-not-exists', 'if-exists', 'exclude-internal'],
  values: ['topic', 'partitions', 'replication-factor', 'config'],
  translate(given) {
    const action = onlyOne(given, ['create', 'list', 'describe', 'alter', 'delete']);
    if (action === 'list') return ['topics', action, ...(given.has('exclude-internal') ? [] : ['--internal'])];
    if (action === 'describe') return ['topics', action, ...given.all('topic')];
    const options = given.same('if-not-exists', 'if-exists', 'partitions', 'replication-factor', 'config');
    return ['topics', action, needed(given, 'topic'), ...options];
  },
};

const configs: Tool = {
  flags: ['describe', 'alter', 'entity-default'],
  values: ['entity-type', 'entity-name', 'add-config', 'delete-config'],
  translate(given) {
    const type = needed(given, 'entity-type').replace(/s$/, '');
    const added = given.all('add-config').flatMap(settingsIn);
    const removed = given.all('delete-config').flatMap((names) => names.split(','));
    return [
      ...['configs', onlyOne(given, ['describe', 'alter']), type, ...given.all('entity-name')],
      ...added.flatMap((setting) => ['--set', setting]),
      ...removed.flatMap((name) => ['--remove', name]),
    ];
  },
};

const consoleProducer: Tool = {
  flags: [],
  values: [
    ...['topic', 'request-required-acks', 'compression-codec', 'property', 'reader-property'],
    ...['producer-property', 'command-property', 'producer.config'],
  ],
  translate(given) {
    const separator = keySeparator(lineProperties([...given.all('property'), ...given.all('reader-property')]));
    return [
      ...['produce', needed(given, 'topic'), '--create'],
      ...(separator === undefined ? [] : ['--key-separator', separator]),
      ...given.renamed({ 'request-required-acks': 'acks', 'compression-codec': 'compression' }),
      ...given.renamed({ 'producer-property': 'set', 'command-property': 'set' }),
      ...given.renamed({ 'producer.config': 'config' }),
    ];
  },
};

const consoleConsumer: Tool = {
  flags: ['from-beginning'],
  values: [
    ...['topic', 'group', 'partition', 'offset', 'max-messages', 'timeout-ms', 'isolation-level', 'property'],
    ...['formatter-property', 'consumer-property', 'command-property', 'consumer.config'],
  ],
  translate(given) {
    const places: Readonly<Record<string, string>> = { earliest: 'beginning', latest: 'end' };
    const format = consumeFormat(lineProperties([...given.all('property'), ...given.all('formatter-property')]));
    return [
      ...['consume', needed(given, 'topic'), '--format', format],
      ...given.all('offset').flatMap((offset) => ['--offset', places[offset] ?? offset]),
      ...given.same('from-beginning', 'group', 'partition', 'max-messages'),
      ...given.renamed({ 'timeout-ms': 'timeout', 'isolation-level': 'isolation' }),
      ...given.renamed({ 'consumer-property': 'set', 'command-property': 'set' }),
      ...given.renamed({ 'consumer.config': 'config' }),
    ];
  },
};

const consumerGroups: Tool = {
  flags: [
    ...['list', 'describe', 'delete', 'reset-offsets', 'delete-offsets', 'members', 'offsets'],
    ...['all-topics', 'to-earliest', 'to-latest', 'to-current', 'execute', 'dry-run'],
  ],
  values: ['group', 'topic', 'to-offset', 'shift-by', 'to-datetime', 'by-duration', 'from-file'],
  translate(given) {
    const action = onlyOne(given, ['list', 'describe', 'delete', 'reset-offsets', 'delete-offsets']);
    if (action === 'list') return ['groups', action];
    if (action === 'delete') return ['groups', action, needed(given, 'group'), ...given.all('group').slice(0, -1)];
    const places = ['all-topics', 'to-earliest', 'to-latest', 'to-current', 'to-offset', 'shift-by', 'to-datetime'];
    // bounded: option names
    const options = given.same('members', 'topic', ...places, 'by-duration', 'from-file', 'execute');
    return ['groups', action, needed(given, 'group'), ...options];
  },
};

const tools: Readonly<Record<string, Tool>> = {
  'kafka-topics.sh': topics,
  'kafka-configs.sh': configs,
  'kafka-console-producer.sh': consoleProducer,
  'kafka-console-consumer.sh': consoleConsumer,
  'kafka-consumer-groups.sh': consumerGroups,
  'kafka-broker-api-versions.sh': { flags: [], values: [], translate: () => ['brokers', 'list'] },
};

/** Makes a command line of ours from one of Kafka's, whose first word is the tool. Throws a CommandFailure. */
export function translate([name = '', ...words]: readonly string[]): string[] {
  const tool = tools[name];
  if (tool === undefined)
    throw new CommandFailure('usage', `no ${name} here; there are ${Object.keys(tools).join(' ')}`);
  const given = new KafkaOptions(name, { ...tool, values: [...tool.values, ...Object.keys(COMMON)] }, words);
  return [...tool.translate(given), ...given.renamed(COMMON)];
}

function onlyOne(given: KafkaOptions, flags: readonly string[]): string {
  const [flag, ...others] = flags.filter((each) => given.has(each));
  if (flag !== undefined && others.length === 0) return flag;
  throw new CommandFailure('usage', `what to do? Give one of ${flags.map((each) => `--${each}`).join(' ')}`);
}

function needed(given: KafkaOptions, name: string): string {
  const value = given.value(name);
  if (value === undefined) throw new CommandFailure('usage', `--${name} is missing`);
  return value;
}

/** `a=1,b=[2,3]` */
function settingsIn(text: string): string[] {
  return text.split(/,(?=[\w.]+=)/).map((setting) => setting.replace(/=\[(.*)\]$/s, '=$1'));
}
