import {
  clientSettings,
  formatSetting,
  groupOwnSettings,
  idleSettings,
  nodeSettings,
  optionName,
  reasonWithoutEffect,
  type Setting,
  type Settings,
  topicSettings,
} from '@moldau/core';

/** docs/reference/configuration.md, written from the tables that the code works from. */
export function configurationPage(): string {
  return [
    '<!-- Generated from packages/core/src/configuration by `npm run generate`; change it there. -->',
    '# Configuration',
    '',
    "Names and units are Kafka's, and so are most defaults. The liveness timers are shorter, and the defaults of `isolation.level`,",
    '`socket.listen.backlog.size` and `max.decompressed.message.bytes` differ too. A node reads its settings from these sources, strongest',
    'first: `--set name=value`, the environment (`MOLDAU_`, `KAFKA_CFG_` or `KAFKA_` before the name in capitals, `_` for',
    'each dot), a `.properties` file, and the file that `MOLDAU_DEFAULTS` names: an image keeps there what a user may change.',
    'Where the command line names no `.properties` file, the one that `MOLDAU_PROPERTIES` names is read, if it is there.',
    '',
    'Letter case, separators and blanks in a name do not matter. A name that is a slip away from a setting is refused, unless',
    'that is given too. Other unknown names are reported with the nearest one, and a name known from Kafka that changes',
    'nothing here with the reason. A new directory whose name was meant for a shell, such as `~/data`, is refused.',
    '',
    'A setting marked *listener* can be given for one listener as `listener.name.NAME.SETTING`, one marked *mechanism* also as',
    '`listener.name.NAME.MECHANISM.SETTING`. The nearest one holds. No answer, log or error shows the value of a *secret*.',
    '',
    ...security(),
    '',
    '## Nodes',
    '',
    'Scope: *restart* needs one. *broker* changes while running, for one broker or for all; what is set for the one wins over',
    'what is set for all, and both over what the node was started with. *cluster* changes for all only.',
    "While nodes disagree on `log.durability`, as during a rolling change, the value of each partition's leader applies. Followers flush",
    'for a leader with `fsync`. They log the disagreement, and `moldau doctor` reports it.',
    '',
    ...table(nodeSettings, ['scope', scopeOf]),
    '',
    '## Nodes, without effect',
    '',
    'Kafka changes these while running. Its tools and consoles may set them here too; the values are kept and shown,',
    'and `moldau doctor` warns that they have no effect. A setting is rejected instead if ignoring it would weaken security:',
    '`principal.builder.class`, `config.providers`, `ssl.provider`, `ssl.keymanager.algorithm`, `ssl.trustmanager.algorithm` and',
    '`ssl.secure.random.implementation`. So is a name that Kafka does not define, such as the setting of a plugin.',
    '',
    ...table(Object.fromEntries(Object.entries(idleSettings).filter(([name]) => !(name in nodeSettings)))),
    '',
    '## Topics',
    '',
    "What a topic does not set comes from its broker's setting in the last column.",
    '',
    ...table(topicSettings, ['from', (name) => (topicSettings[name]?.node ? `\`${topicSettings[name].node}\`` : '')]),
    '',
    '## Groups',
    '',
    'What a consumer group does not set comes from the setting in the last column. The settings of the same name with `min.`',
    'and `max.` in them are its bounds.',
    '',
    ...table(groupOwnSettings, ['from', (name) => `\`${groupOwnSettings[name]?.node}\``]),
    '',
    '## Clients',
    '',
    'The SDK takes the same names in camel case: `{ lingerMs: 5 }`.',
    '',
    ...table(clientSettings),
    '',
  ].join('\n');
}

function security(): string[] {
  return [
    '## Security',
    '',
    '[TLS](../security/tls.md), [authentication](../security/authentication.md) and [authorization](../security/authorization.md) have pages of their own. A security setting that cannot be',
    'honoured refuses the start, for to go on without it would leave data open.',
  ];
}

type Column = readonly [title: string, cell: (name: string, setting: Setting) => string];

function table(settings: Settings, ...more: readonly Column[]): string[] {
  const columns: readonly Column[] = [
    ['name', (name) => `\`${name}\``],
    ['default', (_, setting) => defaultOf(setting)],
    ['allowed', (_, setting) => allowedBy(setting)],
    ...more,
    ['meaning', (name, setting) => setting.meaning + (setting === idleSettings[name] ? '' : withoutEffect(name))],
  ];
  const rows = Object.entries(settings).map(([name, setting]) => columns.map(([, cell]) => cell(name, setting)));
  return markdown([columns.map(([title]) => title), ...rows]);
}

function markdown([titles = [], ...rows]: readonly (readonly string[])[]): string[] {
  return [titles, titles.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);
}

/** The options of the SDK with their meanings, for editors to show. */
export function clientOptions(): string {
  return [
    '// Generated from ../client-settings.ts by `npm run generate`; change it there.',
    "import type { clientSettings } from '../client-settings.ts';",
    "import type { ValueOf } from '../setting.ts';",
    '',
    'type Value<Name extends keyof typeof clientSettings> = ValueOf<(typeof clientSettings)[Name]>;',
    '',
    "/** Client settings as the SDK takes them: `{ lingerMs: 5, acks: 'all' }`. */",
    'export interface ClientOptions {',
    ...Object.entries<Setting>(clientSettings).flatMap(([name, setting]) => [
      `  /** ${setting.meaning}${withoutEffect(name)} Default: ${defaultOf(setting)}. */`,
      `  readonly ${optionName(name)}?: Value<'${name}'>${name === 'acks' ? ' | 0 | 1 | -1' : ''}${setting.sensitive ? ' | string' : ''};`,
    ]),
    '}',
    '',
    ...roleOptions('Producer', CONSUMER_SETTINGS),
    ...roleOptions('Consumer', PRODUCER_SETTINGS),
  ].join('\n');
}

const PRODUCER_SETTINGS =
  /^(?:acks$|retries$|enable\.idempotence$|transaction|linger\.|batch\.|buffer\.|delivery\.|compression\.|max\.(?:block|request|in)\.)/;
const CONSUMER_SETTINGS =
  /^(?:client\.rack$|enable\.auto\.|group\.|auto\.|isolation\.|fetch\.|session\.|heartbeat\.|max\.(?:partition|poll)\.)/;

/** The settings of the other role still compile, and editors strike them through. */
function roleOptions(role: 'Producer' | 'Consumer', foreign: RegExp): string[] {
  const options = Object.keys(clientSettings).flatMap((name) => (foreign.test(name) ? [optionName(name)] : []));
  return [
    `/** Client settings as a ${role.toLowerCase()} takes them. */`,
    `export interface ${role}ClientOptions extends ClientOptions {`,
    ...options.flatMap((option) => [
      `  /** @deprecated A ${role.toLowerCase()} ignores this option. */`,
      `  readonly ${option}?: Exclude<ClientOptions['${option}'], undefined>;`,
    ]),
    '}',
    '',
  ];
}

function withoutEffect(name: string): string {
  const reason = reasonWithoutEffect(name);
  return reason === undefined ? '' : ` **Changes nothing**: ${reason}.`;
}

function defaultOf(setting: Setting): string {
  const text = formatSetting(setting, setting.default);
  if (text === null) return 'unset';
  if (text === '') return 'empty';
  return Number(text) >= Number.MAX_SAFE_INTEGER ? 'no limit' : `\`${text}\``;
}

function allowedBy({ type, allowed, min, max, sensitive }: Setting): string {
  if (sensitive) return 'secret';
  if (allowed !== undefined) return `${type === 'list' ? 'any of ' : ''}${allowed.join(', ')}`;
  if (min === undefined) return type === 'boolean' ? 'true, false' : type;
  return max === undefined ? `${type}, from ${min}` : `${type}, ${min} to ${max}`;
}

function scopeOf(_: string, { scope, per }: Setting): string {
  const change = scope === undefined ? 'restart' : scope === 'per-broker' ? 'broker' : 'cluster';
  return per === undefined ? change : `${change}, ${per}`;
}
