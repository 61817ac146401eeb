import { type Configuration, durationOf, groupOwnSettings, parseSetting } from '@moldau/core';
import type { ClusterImage } from './cluster-image.ts';
import { ResourceType } from './configuration-image.ts';
import { SHARE_STATE_VERSION, SHARE_VERSION } from './features.ts';
import { groupSetting } from './group-setting.ts';
import { nodeSetting } from './node-setting.ts';
import { topicNameError } from './topic-names.ts';

export const DEAD_LETTER_TOPIC = 'errors.deadletterqueue.topic.name';
export const COPIES_RECORD = 'errors.deadletterqueue.copy.record.enable';
/** The topic config with which a topic's owner allows share groups to write to it. */
export const ACCEPTS_DEAD_LETTERS = 'errors.deadletterqueue.group.enable';
const DEAD_LETTER_PREFIX = 'errors.deadletterqueue.topic.name.prefix';

type Image = Pick<ClusterImage, 'configs' | 'features'>;

/** The settings by which a partition leader serves a share group. */
export interface ShareGroupSettings {
  readonly lockDurationMs: number;
  readonly deliveryLimit: number;
  readonly lockLimit: number;
  readonly waitingLimit: number;
  readonly allowsRenewal: boolean;
  /** A number is the age in milliseconds of the oldest record to deliver. */
  readonly offsetReset: 'latest' | 'earliest' | number;
  readonly isReadCommitted: boolean;
  /** Empty if the group has none, or if `share.version` disables dead letters. */
  readonly deadLetterTopic: string;
  readonly copiesRecord: boolean;
  readonly backoffMs: number;
  readonly backoffMaxMs: number;
  /** Null if the group sets none. */
  readonly backoffJitter: number | null;
}

export function shareGroupSettings(image: Image, configuration: Configuration, groupId: string): ShareGroupSettings {
  const { configs, features } = image;
  const overrides = configs.of(ResourceType.GROUP, groupId);
  const own = (name: string) => {
    const text = overrides.get(name);
    const parsed = text ? parseSetting(name, text, groupOwnSettings) : undefined;
    return parsed !== undefined && 'value' in parsed ? parsed.value : groupOwnSettings[name]!.default;
  };
  return {
    lockDurationMs: groupSetting(configs, configuration, 'group.share.record.lock.duration.ms', groupId),
    deliveryLimit: groupSetting(configs, configuration, 'group.share.delivery.count.limit', groupId),
    lockLimit: groupSetting(configs, configuration, 'group.share.partition.max.record.locks', groupId),
    waitingLimit: configuration['group.share.partition.max.waiting.records'],
    allowsRenewal: own('share.renew.acknowledge.enable') === true,
    offsetReset: offsetResetOf(String(own('share.auto.offset.reset'))),
    isReadCommitted: own('share.isolation.level') === 'read_committed',
    deadLetterTopic: features.get(SHARE_VERSION) === 1 ? '' : String(own(DEAD_LETTER_TOPIC)),
    copiesRecord: own(COPIES_RECORD) === true,
    backoffMs: Number(own('share.retry.backoff.ms')),
    backoffMaxMs: Number(own('share.retry.backoff.max.ms')),
    backoffJitter: own('share.retry.backoff.jitter') as number | null,
  };
}

function offsetResetOf(text: string): ShareGroupSettings['offsetReset'] {
  const lower = text.toLowerCase();
  if (lower === 'latest' || lower === 'earliest') return lower;
  return Math.round(durationOf(text.slice(text.indexOf(':') + 1))!);
}

/** Whether a group config belongs to share groups, and so needs `share.state.version`. */
export function isShareGroupConfig(name: string): boolean {
  return name.startsWith('share.') || name.startsWith('errors.deadletterqueue.');
}

/** Returns why share groups are not served, or undefined. Before their first use, `share.version` has no effect. */
export function sharesDisabledReason({ features }: Pick<Image, 'features'>): string | undefined {
  if (!features.has(SHARE_STATE_VERSION) || features.has(SHARE_VERSION)) return undefined;
  return `share groups are disabled, because the feature ${SHARE_VERSION} is at level 0; raise it to 2`;
}

/** Returns why no dead-letter topic may have this name, or undefined. */
export function deadLetterNameError(
  { configs }: Pick<Image, 'configs'>,
  configuration: Configuration,
  name: string,
): string | undefined {
  const prefix = nodeSetting(configs, configuration, DEAD_LETTER_PREFIX);
  if (name.startsWith('__')) return "the name of a dead-letter topic must not begin with '__'";
  if (!name.startsWith(prefix))
    return `the name of a dead-letter topic must begin with '${prefix}' (${DEAD_LETTER_PREFIX})`;
  return topicNameError(name);
}
