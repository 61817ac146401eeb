import {
  clientSettings,
  formatSetting,
  groupOwnSettings,
  idleSettings,
  namesWithoutEffect,
  nodeSettings,
  nodeSettingTables,
  optionName,
  reasonWithoutEffect,
  type Setting,
  type Settings,
  topicSettings,
} from '@moldau/core';

type Subject = readonly [title: string, settings: Settings, names?: RegExp];
type Column = readonly [title: string, cell: (name: string, setting: Setting) => string];

const PRODUCER_SETTINGS =
  /^(?:acks$|retries$|enable\.idempotence$|transaction|linger\.|batch\.|buffer\.|delivery\.|compression\.|max\.(?:block|request|in)\.)/;
const CONSUMER_SETTINGS =
  /^(?:client\.rack$|enable\.auto\.|group\.|auto\.|isolation\.|fetch\.|session\.|heartbeat\.|max\.(?:partition|poll)\.)/;

/** A subject without a pattern lists the settings of its table that no other subject matches. */
const NODE_SUBJECTS: readonly Subject[] = [
  ['Node and metadata quorum', nodeSettingTables.quorum],
  ['Listeners and connections', nodeSettingTables.network],
  ['Fetch requests', nodeSettingTables.network, /fetch/],
  ['Quotas', nodeSettingTables.network, /quota/],
  ['Topic creation and deletion', nodeSettingTables.log, /^num\.partitions$|topics?\.enable$/],
  ['Storage', nodeSettingTables.log],
  ['Record validation and compression', nodeSettingTables.log, /message\.|^compression\./],
  ['Retention', nodeSettingTables.log, /^log\.(?:retention|cleanup|segment\.delete)\./],
  ['Compaction', nodeSettingTables.log, /^log\.cleaner\./],
  ['Replication', nodeSettingTables.replication],
  ['Balancer', nodeSettingTables.balancer],
  ['Consumer groups', nodeSettingTables.group],
  ['Transactions', nodeSettingTables.group, /transaction|txn/],
  ['Share groups', nodeSettingTables.share],
  ['Tiered storage', nodeSettingTables.remoteStorage],
  ['Mirroring', nodeSettingTables.mirror],
  ['TLS', nodeSettingTables.tls, /^ssl\./],
  ['Authentication of clients', nodeSettingTables.sasl],
  ['Authentication between nodes', nodeSettingTables.tls],
  ['Authorization', nodeSettingTables.access],
  ['Console and HTTP', nodeSettingTables.console],
];

const CLIENT_SUBJECTS: readonly Subject[] = [
  ['Client connections', clientSettings],
  ['Client security', clientSettings, /^(?:security\.|ssl\.|sasl\.|username$|password$)/],
  ['Producers', clientSettings, PRODUCER_SETTINGS],
  ['Consumers', clientSettings, CONSUMER_SETTINGS],
];

const INTRODUCTION = `<!-- Generated from packages/core/src/configuration by \`npm run generate\`; change it there. -->
# Configuration

This page lists the settings of [nodes](#nodes), [topics](#topics), [groups](#groups) and [clients](#clients), and the Kafka
[settings without effect](#settings-without-effect).

Names and units are Kafka's, except for the settings marked **(Moldau)**. Most defaults are Kafka's too. The failure detection
timeouts are shorter, and the defaults of \`isolation.level\`, \`socket.listen.backlog.size\` and \`max.decompressed.message.bytes\` differ.

## Sources

A node reads its settings from these sources, in order of precedence:

1. \`--set name=value\` on the command line.
2. Environment variables: \`MOLDAU_\`, \`KAFKA_CFG_\` or \`KAFKA_\`, then the name in upper case with \`_\` for each dot.
3. The \`.properties\` file on the command line. Without one, the file that \`MOLDAU_PROPERTIES\` names, if it exists.
4. The file that \`MOLDAU_DEFAULTS\` names. A container image keeps its own defaults there.

Letter case, separators and spaces in a name are ignored. A name that looks like a typo of a setting is rejected, unless that
setting is also given. Other unknown names are reported together with the closest match. A new data directory whose path needs
shell expansion, such as \`~/data\`, is rejected.

A node fails to start if it cannot apply a security setting, because ignoring it would leave data unprotected. See
[TLS](../security/tls.md), [authentication](../security/authentication.md) and [authorization](../security/authorization.md).
The value of a *secret* never appears in a response, a log or an error.

## Nodes

| Scope | Meaning |
| --- | --- |
| restart | A change requires a restart. |
| broker | Dynamic, for one broker or as a cluster-wide default. The per-broker value overrides that default, and both override the static value. |
| cluster | Dynamic, for the whole cluster only. |
| listener | One listener can override it as \`listener.name.NAME.SETTING\`. |
| mechanism | Like *listener*, and one SASL mechanism can override that as \`listener.name.NAME.MECHANISM.SETTING\`. |

While nodes disagree on \`log.durability\`, as during a rolling change, the value of each partition's leader applies. Followers flush
for a leader with \`fsync\`. They log the disagreement, and \`moldau doctor\` reports it.
`;

const WITHOUT_EFFECT = `## Settings without effect

These settings are accepted so that files written for Kafka keep working, and the node reports why each has no effect. Those that
are dynamic in Kafka can be set with its tools here too. Their values are stored and shown, and \`moldau doctor\` warns about them.

A dynamic change is rejected if ignoring it would weaken security: \`principal.builder.class\`, \`config.providers\`, \`ssl.provider\`,
\`ssl.keymanager.algorithm\`, \`ssl.trustmanager.algorithm\` and \`ssl.secure.random.implementation\`. A name that Kafka does not
define, such as the setting of a plugin, is rejected too.
`;

/** Generates docs/reference/configuration.md from the tables of settings that the code uses. */
export function configurationPage(): string {
  const fallback = (settings: Readonly<Record<string, { readonly node?: string }>>): Column => [
    'Node setting',
    (name) => (settings[name]?.node ? `\`${settings[name].node}\`` : ''),
  ];
  return [
    INTRODUCTION,
    ...sections(NODE_SUBJECTS, ['Scope', scopeOf]),
    '## Topics',
    '',
    "A topic that does not override a setting uses its broker's value of the node setting.",
    '',
    ...table(Object.entries(topicSettings), fallback(topicSettings)),
    '',
    '## Groups',
    '',
    'A group that does not override a setting uses the node setting. The node settings of the same name with `min.`',
    'and `max.` limit the override.',
    '',
    ...table(Object.entries(groupOwnSettings), fallback(groupOwnSettings)),
    '',
    '## Clients',
    '',
    'The SDK takes the same names in camel case: `{ lingerMs: 5 }`.',
    '',
    ...sections(CLIENT_SUBJECTS),
    WITHOUT_EFFECT,
    ...settingsWithoutEffect(),
    '',
  ].join('\n');
}

function sections(subjects: readonly Subject[], ...more: readonly Column[]): string[] {
  return subjects.flatMap(([title, settings, names]) => {
    const isElsewhere = (name: string) => subjects.some(([, other, its]) => other === settings && its?.test(name));
    const rows = Object.entries(settings).filter(([name]) => names?.test(name) ?? !isElsewhere(name));
    return [`### ${title}`, '', ...table(rows, ...more), ''];
  });
}

/** One list item per reason. A wildcard is followed by the settings it matches, so that a search finds them. */
function settingsWithoutEffect(): string[] {
  const known = Object.keys({ ...nodeSettings, ...idleSettings, ...topicSettings, ...clientSettings });
  return Object.entries(namesWithoutEffect).map(([reason, patterns]) => {
    const names = new Set([...patterns, ...known.filter((name) => reasonWithoutEffect(name) === reason)]);
    return `- ${[...names].map((name) => `\`${name}\``).join(', ')}: ${reason}.`;
  });
}

/** Omits the settings without effect, which are listed at the end of the page. */
function table(settings: readonly (readonly [string, Setting])[], ...more: readonly Column[]): string[] {
  const columns: readonly Column[] = [
    ['Name', (name, { moldauOnly }) => `\`${name}\`${moldauOnly ? ' **(Moldau)**' : ''}`],
    ['Default', (_, setting) => defaultOf(setting)],
    ['Values', (_, setting) => allowedBy(setting)],
    ...more,
    ['Description', (_, setting) => setting.meaning],
  ];
  const rows = settings
    .filter(([name, { kafkaOnly }]) => kafkaOnly || reasonWithoutEffect(name) === undefined)
    .map(([name, setting]) => columns.map(([, cell]) => cell(name, setting)));
  return markdown([columns.map(([title]) => title), ...rows]);
}

function markdown([titles = [], ...rows]: readonly (readonly string[])[]): string[] {
  return [titles, titles.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);
}

/** Generates the SDK's option types with doc comments, which editors display. */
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
      `  readonly ${optionName(name)}?: Value<'${name}'>${name === 'acks' ? ' | 0 | 1 | -1' : ''}${setting.sensitive ? ' | string' : ''} | undefined;`,
    ]),
    '}',
    '',
    ...roleOptions('Producer', CONSUMER_SETTINGS),
    ...roleOptions('Consumer', PRODUCER_SETTINGS),
  ].join('\n');
}

/** The settings of the other role still compile, and editors strike them through. */
function roleOptions(role: 'Producer' | 'Consumer', foreign: RegExp): string[] {
  const options = Object.keys(clientSettings).flatMap((name) => (foreign.test(name) ? [optionName(name)] : []));
  return [
    `/** Client settings as a ${role.toLowerCase()} takes them. */`,
    `export interface ${role}ClientOptions extends ClientOptions {`,
    ...options.flatMap((option) => [
      `  /** @deprecated A ${role.toLowerCase()} ignores this option. */`,
      `  readonly ${option}?: ClientOptions['${option}'];`,
    ]),
    '}',
    '',
  ];
}

function withoutEffect(name: string): string {
  const reason = (clientSettings as Settings)[name]?.kafkaOnly ? undefined : reasonWithoutEffect(name);
  return reason === undefined ? '' : ` **No effect**: ${reason}.`;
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
