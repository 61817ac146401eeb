import { printNotice } from '../terminal/print.ts';
import { contradiction, type KafkaOptions } from './kafka-options.ts';
import { consumeFormat, keySeparator, lineProperties } from './line-properties.ts';
import type { Tool } from './tool.ts';

export const producerTool: Tool = {
  flags: [],
  values: [
    ...['topic', 'request-required-acks', 'compression-codec', 'property', 'reader-property'],
    ...['producer-property', 'command-property', 'producer.config'],
  ],
  translate(given) {
    given.rejectTogether('producer.config', 'command-config');
    const separator = keySeparator(lineProperties([...given.all('property'), ...given.all('reader-property')]));
    return [
      ...['produce', given.required('topic'), '--create'],
      ...(separator === undefined ? [] : ['--key-separator', separator]),
      ...given.renamed({ 'request-required-acks': 'acks', 'compression-codec': 'compression' }),
      ...given.renamed({ 'producer-property': 'set', 'command-property': 'set' }),
      ...given.renamed({ 'producer.config': 'config' }),
    ];
  },
};

export const consumerTool: Tool = {
  flags: ['from-beginning'],
  values: [
    ...['topic', 'group', 'partition', 'offset', 'max-messages', 'timeout-ms', 'isolation-level', 'property'],
    ...['formatter-property', 'consumer-property', 'command-property', 'consumer.config'],
  ],
  translate(given) {
    checkConsumerOptions(given);
    const positions: Readonly<Record<string, string>> = { earliest: 'beginning', latest: 'end' };
    const format = consumeFormat(lineProperties([...given.all('property'), ...given.all('formatter-property')]));
    return [
      ...['consume', given.required('topic'), '--format', format],
      ...given.all('offset').flatMap((offset) => ['--offset', positions[offset] ?? offset]),
      ...given.same('from-beginning', 'group', 'partition', 'max-messages'),
      ...given.renamed({ 'timeout-ms': 'timeout', 'isolation-level': 'isolation' }),
      ...given.renamed({ 'consumer-property': 'set', 'command-property': 'set' }),
      ...given.renamed({ 'consumer.config': 'config' }),
    ];
  },
};

/**
 * Checks for conflicting options, which Kafka's console consumer rejects. Combinations that earlier releases of Moldau
 * accepted only get a warning.
 */
function checkConsumerOptions(given: KafkaOptions): void {
  given.drop('from-beginning', 'offset');
  given.rejectTogether('consumer.config', 'command-config');
  const settings = lineProperties([...given.all('consumer-property'), ...given.all('command-property')]);
  const [group, groupId] = [given.value('group'), settings.get('group.id')];
  if (group !== undefined && groupId !== undefined && group !== groupId)
    throw contradiction(`--group ${group}`, `group.id=${groupId}`);
  const reset = settings.get('auto.offset.reset') ?? 'earliest';
  if (given.has('from-beginning') && reset !== 'earliest')
    printNotice(`warning: auto.offset.reset=${reset} has no effect with --from-beginning`);
}
