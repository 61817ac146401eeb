import { maxOf } from '@moldau/core';
import type { Manifest, TopicDescription } from '../format/manifest.ts';

/** What a listing or a restore keeps of a manifest. It does not grow with the partition's history. */
export type ManifestFacts = Pick<Manifest, 'topic' | 'lineage' | 'writtenAt' | 'remoteIds' | 'last'>;

export function factsOf({ topic, lineage, writtenAt, remoteIds, last }: Manifest): ManifestFacts {
  return { topic, lineage, writtenAt, remoteIds, last };
}

/** The topic as the most recent of its manifests has it. A partition count never falls. */
export function newestDescription(manifests: readonly ManifestFacts[]): TopicDescription | undefined {
  const [newest] = manifests.toSorted((a, b) => b.writtenAt - a.writtenAt);
  return newest && { ...newest.topic, partitions: maxOf(manifests.map(({ topic }) => topic.partitions)) };
}
