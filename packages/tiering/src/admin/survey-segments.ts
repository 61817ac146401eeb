import type { Uuid } from '@moldau/core';
import type { Manifest, RemoteSegment } from '../format/manifest.ts';
import { type ParsedKey, parseKey, partitionPrefix, segmentFolder } from '../format/object-keys.ts';
import type { RemoteStore } from '../store/remote-store.ts';

export interface Survey {
  readonly partition: number;
  readonly manifest: Manifest | undefined;
  /** The prefixes to list, besides those that the manifest names. */
  readonly remoteIds: readonly Uuid[];
  /** Called for each object that a broker has written. `isNamed` says whether it belongs to a segment of the manifest. */
  found(key: string, parsed: ParsedKey, isNamed: boolean): void;
}

/**
 * Lists the objects of a partition page by page. Returns the segments that lack their index, their state, or some of the
 * parts and bytes that were uploaded.
 */
export async function surveySegments(
  store: RemoteStore,
  { partition, manifest, remoteIds, found }: Survey,
): Promise<RemoteSegment[]> {
  const unseen = new Map<string | undefined, { objects: number; bytes: number }>();
  for (const segment of manifest?.segments() ?? [])
    unseen.set(segmentFolder(segment), { objects: segment.parts + 2, bytes: segment.bytes });
  for (const remoteId of new Set([...remoteIds, ...(manifest?.remoteIds ?? [])]))
    for await (const { objects } of store.pages(partitionPrefix(remoteId, partition)))
      for (const { key, bytes } of objects) {
        const parsed = parseKey(key);
        if (parsed === undefined) continue;
        const left = unseen.get(parsed.folder);
        found(key, parsed, left !== undefined);
        if (left === undefined || key.endsWith('.tmp')) continue;
        left.objects--;
        if (key.endsWith('.log')) left.bytes -= bytes;
      }
  const isIncomplete = (segment: RemoteSegment) => {
    const { objects, bytes } = unseen.get(segmentFolder(segment))!;
    return objects !== 0 || bytes !== 0;
  };
  return [...(manifest?.segments().filter(isIncomplete) ?? [])];
}
