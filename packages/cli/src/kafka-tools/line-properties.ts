import { CommandFailure } from '../command-failure.ts';

/** The `--property name=value` options of Kafka's console producer and consumer. */
export type LineProperties = ReadonlyMap<string, string>;

export function lineProperties(pairs: readonly string[]): LineProperties {
  return new Map(
    pairs.map((pair) => {
      const [name = '', ...value] = pair.split('=');
      return [name, value.join('=')];
    }),
  );
}

/** Returns the `--key-separator` for `moldau produce`, or undefined if the lines have no keys. */
export function keySeparator(properties: LineProperties): string | undefined {
  rejectUnknown(properties, ['parse.key', 'key.separator']);
  return isOn(properties, 'parse.key', false) ? (properties.get('key.separator') ?? '\t') : undefined;
}

/** The fields in the order in which Kafka prints them, each with its `--format` template. */
const printed: readonly (readonly [property: string, usual: boolean, template: string])[] = [
  ['print.timestamp', false, 'CreateTime:%T'],
  ['print.partition', false, 'Partition:%p'],
  ['print.offset', false, 'Offset:%o'],
  ['print.headers', false, '%h'],
  ['print.key', false, '%k'],
  ['print.value', true, '%s'],
];

/** The `--format` of `consume` that prints the same lines. */
export function consumeFormat(properties: LineProperties): string {
  rejectUnknown(properties, [...printed.map(([name]) => name), 'key.separator']);
  const separator = (properties.get('key.separator') ?? '\t').replace(/[%\\]/g, '$&$&');
  const parts = printed.filter(([name, usual]) => isOn(properties, name, usual));
  return parts.map(([, , template]) => template).join(separator);
}

function isOn(properties: LineProperties, name: string, usual: boolean): boolean {
  const value = properties.get(name) ?? String(usual);
  if (/^(?:true|false|no|off|0|)$/i.test(value.trim())) return value.trim().toLowerCase() === 'true';
  throw new CommandFailure('usage', `--property ${name}=${value}: expected true or false`);
}

function rejectUnknown(properties: LineProperties, known: readonly string[]): void {
  const other = [...properties.keys()].find((name) => !known.includes(name));
  if (other !== undefined)
    throw new CommandFailure(
      'usage',
      `--property ${other}: unsupported property; the supported properties are ${known.join(' ')}`,
    );
}
