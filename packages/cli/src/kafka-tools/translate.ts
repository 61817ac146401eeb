import type { Translation } from '../main.ts';
import { aclsTool } from './acls-tool.ts';
import { configsTool } from './configs-tool.ts';
import { consumerTool, producerTool } from './console-tools.ts';
import { groupsTool } from './groups-tool.ts';
import { CONNECTION_OPTIONS, KafkaOptions, usage } from './kafka-options.ts';
import { connectionWords, type Tool } from './tool.ts';
import { topicsTool } from './topics-tool.ts';

const tools: Readonly<Record<string, Tool>> = {
  'kafka-topics.sh': topicsTool,
  'kafka-configs.sh': configsTool,
  'kafka-acls.sh': aclsTool,
  'kafka-console-producer.sh': producerTool,
  'kafka-console-consumer.sh': consumerTool,
  'kafka-consumer-groups.sh': groupsTool,
  'kafka-broker-api-versions.sh': { flags: [], values: [], translate: () => ['brokers', 'list'] },
};

/** Translates a command line of Kafka's, whose first word is the tool. Throws a CommandFailure. */
export function translate([name = '', ...words]: readonly string[]): Translation {
  const tool = tools[name];
  if (tool === undefined)
    throw usage(`${name} is not supported; the supported tools are ${Object.keys(tools).join(' ')}`);
  const given = new KafkaOptions(name, { ...tool, values: [...tool.values, ...CONNECTION_OPTIONS] }, words);
  given.rejectTogether('bootstrap-server', 'broker-list');
  const bootstrap = given.value('bootstrap-server') ?? given.value('broker-list');
  const connection = { bootstrap, config: given.value('command-config') };
  const translated = tool.translate(given);
  return typeof translated === 'function'
    ? () => translated(connection)
    : [...translated, ...connectionWords(connection)];
}
