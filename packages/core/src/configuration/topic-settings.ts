import { nodeSettings } from './node-settings.ts';
import type { Setting, Settings } from './setting.ts';

/** Topic settings that have no broker-level default. */
// biome-ignore format: one line of properties and one line of description per setting
export const topicOnlySettings = {
  'leader.replication.throttled.replicas': { type: 'list', default: [],
    meaning: 'Replicas to which leader.replication.throttled.rate applies, as partition:broker pairs, or * for all.' },
  'follower.replication.throttled.replicas': { type: 'list', default: [],
    meaning: 'Replicas to which follower.replication.throttled.rate applies, as partition:broker pairs, or * for all.' },
  'errors.deadletterqueue.group.enable': { type: 'boolean', default: false,
    meaning: 'Whether share groups may use the topic for their dead letters. The broker writes those without checking ACLs.' },
  'remote.storage.enable': { type: 'boolean', default: false,
    meaning: 'Whether the records are copied to the object store of remote.log.storage.url, so that the brokers can delete them after the local retention.' },
  'remote.log.copy.disable': { type: 'boolean', default: false,
    meaning: 'Stops copying segments to tiered storage, and keeps those that are already there.' },
  'remote.log.delete.on.disable': { type: 'boolean', default: false,
    meaning: 'Must be true to turn remote.storage.enable off, which deletes the records that only the object store has.' },
} as const satisfies Settings;

/** All topic settings, by their topic-level names. `node` is the node setting that applies without an override. */
export const topicSettings: Readonly<Record<string, Setting & { readonly node?: keyof typeof nodeSettings }>> = {
  ...Object.fromEntries(
    Object.entries<Setting>(nodeSettings).flatMap(([node, setting]) =>
      setting.topic === undefined ? [] : [[setting.topic, { ...setting, node }]],
    ),
  ),
  ...topicOnlySettings,
};
