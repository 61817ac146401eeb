import { MoldauError, type NewTopic } from '@moldau/client';
import type { LibraryClient } from '@moldau/client/internal';
import { describeTopics, type TopicFacts } from './topic-descriptions.ts';

/** Only closed segments are compacted or purged, and by default a segment closes at 1 GiB or after a week. */
const SMALL_SEGMENTS = { 'segment.bytes': String(64 * 1024 * 1024), 'segment.ms': '3600000' } as const;
export const CHANGELOG: Readonly<Record<string, string>> = { ...SMALL_SEGMENTS, 'cleanup.policy': 'compact' };
/** The settings of a topic whose records are deleted only after they are processed. */
export const PURGED: Readonly<Record<string, string>> = {
  ...SMALL_SEGMENTS,
  'cleanup.policy': 'delete',
  'retention.ms': '-1',
  'retention.bytes': '-1',
};

/** A source keeps its position under this key in `NAME.tasks`, which a topology of that name would also use. */
export const SOURCE_POSITION_KEY = 'position';

/**
 * Creates only the topics that are missing, so a client needs no permission to create those that exist. A replication
 * factor that `isInherited` from other topics or the cluster is no mistake of the user's, so too few brokers are an outage.
 */
export async function ensureTopics(
  client: LibraryClient,
  topics: readonly NewTopic[],
  signal: AbortSignal,
  isInherited = false,
): Promise<Map<string, TopicFacts>> {
  const names = topics.map(({ name }) => name);
  for (let graceMs: number | undefined = 0; ; graceMs = undefined) {
    const found = await describeTopics(client, names, signal, graceMs);
    const missing = topics.filter(({ name }) => !found.has(name));
    if (missing.length === 0) return found;
    for (const { name, error } of await client.admin.createTopics(missing, { signal })) {
      if (error === undefined || error.error === 'TOPIC_ALREADY_EXISTS') continue;
      if (!isInherited || error.error !== 'INVALID_REPLICATION_FACTOR') throw error;
      const hint = 'make more brokers available, or set the option replicationFactor';
      throw new MoldauError('NOT_ENOUGH_REPLICAS', `cannot create ${name}`, {
        detail: error.parts().detail,
        hint,
        isLocal: true,
      });
    }
  }
}
