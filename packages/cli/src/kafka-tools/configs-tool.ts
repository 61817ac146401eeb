import { listOf } from '@moldau/core';
import { printNotice } from '../terminal/print.ts';
import type { ConfigEntity } from './config-change.ts';
import { type KafkaOptions, usage } from './kafka-options.ts';
import type { Tool } from './tool.ts';

/** The entity types. Each is also an option: `--topic web` means `--entity-type topics --entity-name web`. */
const TYPES = ['topic', 'group', 'broker', 'user', 'client', 'ip'];
const CLIENT_TYPES = ['user', 'client', 'ip'];
const DEFAULTS = ['broker', ...CLIENT_TYPES].map((type) => `${type}-defaults`);
const ENTITY_OPTIONS = ['entity-type', 'entity-name', 'entity-default', ...TYPES, ...DEFAULTS];
const PAIRING = 'give one --entity-name or --entity-default for each --entity-type';

export const configsTool: Tool = {
  flags: ['describe', 'alter', 'all', 'entity-default', ...DEFAULTS],
  values: ['entity-type', 'entity-name', ...TYPES, 'add-config', 'delete-config'],
  translate(given) {
    const action = given.action({
      describe: [...ENTITY_OPTIONS, 'all'],
      alter: [...ENTITY_OPTIONS, 'add-config', 'delete-config'],
    });
    const entities = entitiesOf(given);
    const added = given.all('add-config').flatMap(settingsIn);
    const removed = listOf(given.all('delete-config'));
    const unnamed = action === 'alter' ? entities.find(({ name }) => name === undefined) : undefined;
    if (unnamed?.type === 'broker') printNotice('warning: without --entity-name the change applies to all brokers');
    else if (unnamed !== undefined) throw usage(PAIRING);
    if (action === 'alter' && added.length + removed.length === 0)
      throw usage('--add-config or --delete-config is missing');
    const { type, name } = entities[0]!;
    if (CLIENT_TYPES.includes(type))
      return async (connection) => {
        const { alterClientConfigs, describeClientConfigs } = await import('./client-configs.ts');
        if (action === 'describe') await describeClientConfigs(connection, entities);
        else await alterClientConfigs(connection, entities, { added, removed });
      };
    return [
      ...['configs', action, type, ...(name ? [name] : []), ...given.same('all')],
      ...added.flatMap((setting) => ['--set', setting]),
      ...removed.flatMap((name) => ['--remove', name]),
    ];
  },
};

/**
 * Parses the entities. As in Kafka, the nth `--entity-type` goes with the nth `--entity-name` or `--entity-default`.
 */
function entitiesOf(given: KafkaOptions): ConfigEntity[] {
  const empty = given.inOrder(ENTITY_OPTIONS).find(({ value }) => value === '');
  if (empty !== undefined) throw usage(`--${empty.name} is empty`);
  const types = given.all('entity-type').map((type) => type.replace(/s$/, ''));
  const names = given.inOrder(['entity-name', 'entity-default']).map(({ value }) => value ?? null);
  const entities = [
    ...types.map((type, index) => ({ type, name: names[index] })),
    ...given
      .inOrder([...TYPES, ...DEFAULTS])
      .map(({ name, value }) => ({ type: name.replace('-defaults', ''), name: value ?? null })),
  ];
  if (entities.length === 0) throw usage('--entity-type is missing');
  if (names.length > types.length) throw usage(PAIRING);
  const unknown = types.findIndex((type) => !TYPES.includes(type));
  if (unknown >= 0)
    throw usage(
      `--entity-type ${given.all('entity-type')[unknown]}: give one of ${TYPES.map((type) => `${type}s`).join(', ')}`,
    );
  if (entities.length > 1 && String(entities.map(({ type }) => type).sort()) !== 'client,user')
    throw usage('only users and clients can be combined, one of each; run the command once for each entity');
  return entities;
}

/** Splits an `--add-config` value such as `a=1,b=[2,3]` into settings. Commas within brackets do not split it. */
function settingsIn(text: string): string[] {
  const next = String.raw`(?=\s*,\s*[\w.-]+\s*=|[\s,]*$)`;
  const setting = new RegExp(String.raw`[\s,]*(?:([^=]*)=\s*\[(.*?)\]${next}|(.+?)${next})`, 'gsy');
  return Array.from(text.trim().matchAll(setting), ([, name, list, plain]) => plain ?? `${name}=${list}`).filter(
    (each) => each !== ',',
  );
}
