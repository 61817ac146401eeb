import type { TopicConfiguration } from '@moldau/core';

/** -1 means no limit. */
export interface RetentionLimits {
  readonly ms: number;
  readonly bytes: number;
}

/** The retention of the whole partition, in the store and on disk. */
export function totalRetention(settings: TopicConfiguration): RetentionLimits {
  if (!settings['cleanup.policy'].includes('delete')) return { ms: -1, bytes: -1 };
  return { ms: settings['retention.ms'], bytes: settings['retention.bytes'] };
}

export function localRetention(settings: TopicConfiguration): RetentionLimits {
  const total = totalRetention(settings);
  const [ms, bytes] = [settings['local.retention.ms'], settings['local.retention.bytes']];
  return { ms: ms === -2 ? total.ms : ms, bytes: bytes === -2 ? total.bytes : bytes };
}

export function isUnlimited({ ms, bytes }: RetentionLimits): boolean {
  return ms < 0 && bytes < 0;
}

/** The config with which a log's own retention would apply these limits. */
export function withRetention(settings: TopicConfiguration, { ms, bytes }: RetentionLimits): TopicConfiguration {
  return { ...settings, 'cleanup.policy': ['delete'], 'retention.ms': ms, 'retention.bytes': bytes };
}
