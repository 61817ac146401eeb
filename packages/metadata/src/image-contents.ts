import { hash } from 'node:crypto';
import type { ClusterImage } from './cluster-image.ts';

/**
 * The image's contents as one string per entity, for comparing images. It serializes the in-memory objects rather than
 * their metadata records, so that a comparison also detects a field that is lost in the conversion to records.
 */
export function imageContents(image: ClusterImage): Set<string> {
  const topics = Array.from(image.topics.values(), ({ id, name }) => ({ id, name }));
  const partitions = [...image.topics.values()].flatMap((topic) => topic.partitions);
  const settings = Array.from(image.configs.entries(), ({ resource, settings }) => [resource, [...settings].sort()]);
  const others = [
    ...image.brokers.values(),
    ...image.features,
    ...image.usedNodeIds,
    ...image.completedRequests.entries(),
    ...image.mirrors.all.values(),
    ...image.mirrors.topics(),
    ...image.remote.topics.values(),
    ...image.remote.pointers(),
    ...image.remote.deletions,
    ...(image.remote.storeId === undefined ? [] : [{ storeId: image.remote.storeId }]),
  ];
  const quotas = Array.from(image.quotas.entries(), ({ entity, limits }) => [entity, [...limits].sort()]);
  // Credentials are hashed, because callers print the strings that differ (W14).
  const credentials = image.credentials.users().map((user) => {
    return { user, credentials: hash('sha256', JSON.stringify(image.credentials.of(user), inOrder)) };
  });
  const security = [...image.acls.entries(), ...quotas, ...credentials];
  const all = [...topics, ...partitions, ...settings, ...others, ...security, { nextProducerId: image.nextProducerId }];
  const quorum = [...image.controllers.values(), ...(image.voters ?? []), ...(image.quorum ? [image.quorum] : [])];
  return new Set(
    [...all, ...quorum, ...(image.recovery ? [image.recovery] : []), ...image.nodeGoals.values()].map((one) =>
      JSON.stringify(one, inOrder),
    ),
  );
}

/** A JSON replacer that sorts object keys. */
function inOrder(_key: string, value: unknown): unknown {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
