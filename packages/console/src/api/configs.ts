import type { ConfigResource } from '@moldau/client';
import { groupOwnSettings, nodeSettings, type Settings as SettingTable, topicSettings, UNBOUNDED } from '@moldau/core';
import { ResourceType } from '@moldau/metadata';
import type { SettingRow, Settings } from '@moldau/operations';
import { describeSettings, invalidRequest } from '@moldau/operations';
import { waitForImage } from '../cache/visible-cluster.ts';
import { dictionary, flag, list, optional, readBody, readQuery, text } from './read-json.ts';
import type { RequestContext, Route } from './route.ts';

type Type = ConfigResource['type'];

const tables: Readonly<Record<Type, SettingTable>> = {
  topic: topicSettings,
  group: groupOwnSettings,
  broker: nodeSettings,
};

const resourceTypes = { topic: ResourceType.TOPIC, group: ResourceType.GROUP, broker: ResourceType.BROKER } as const;

const paths = [
  ['topic', 'configs/topic/:topic', 'topic'],
  ['group', 'configs/group/:group', 'group'],
  ['broker', 'configs/broker/:broker', 'cluster'],
  ['broker', 'configs/broker', 'cluster'],
] as const;

export const configRoutes: readonly Route[] = paths.flatMap(([type, path, kind]): Route[] => [
  { method: 'GET', path, needs: ['describeConfigs', kind], handle: (context) => describe(type, context) },
  { method: 'PATCH', path, needs: ['alterConfigs', kind], handle: (context) => alter(type, context) },
]);

async function describe(type: Type, { cluster, params, query }: RequestContext): Promise<Settings> {
  const { all, defaults } = readQuery(query, { all: flag, defaults: flag });
  const settings = await describeSettings(cluster, { type, name: params[type] ?? '' }, all);
  return defaults ? { ...settings, entries: settings.entries.map((row) => explained(row, tables[type])) } : settings;
}

function explained(row: SettingRow, table: SettingTable): SettingRow {
  const setting = table[row.name];
  if (setting === undefined) return row;
  const usual = setting.default === UNBOUNDED ? String(2n ** 63n - 1n) : (setting.default?.toString() ?? null);
  return { ...row, default: usual, about: setting.meaning };
}

async function alter(type: Type, { node, cluster, params, body }: RequestContext): Promise<object> {
  const change = readBody(body, { set: optional(dictionary(text)), remove: optional(list(text)), validateOnly: flag });
  const { set = {}, remove = [], validateOnly } = change;
  if (Object.keys(set).length + remove.length === 0)
    throw invalidRequest('the request names no config to change', 'give the field "set" or "remove"');
  await cluster.admin.alterConfigs({ type, name: params[type] ?? '' }, { set, remove }, { validateOnly });
  const current = () => node.image.configs.of(resourceTypes[type], params[type] ?? '');
  const isApplied = () => Object.entries(set).every(([name, value]) => current().get(name) === value);
  await waitForImage(node, () => validateOnly || (isApplied() && !remove.some((name) => current().has(name))));
  return {};
}
