import type { FileSystem } from '@moldau/core';
import { SEGMENT_KINDS } from '../segment/segment-files.ts';

/** Each kind of file that is useless without another file of the same offset. */
const BELONGS_TO = new Map<string, string>([
  ...SEGMENT_KINDS.map((kind) => [kind, 'log'] as const),
  ['producers', 'snapshot'],
]);

/**
 * Removes what a crash has left in a replica's directory: deleted segments, unfinished files, and indexes without a
 * segment, on which Kafka's tools fail.
 */
export async function removeLeftovers(files: FileSystem, path: string, names: readonly string[]): Promise<void> {
  const present = new Set(names);
  for (const name of names) {
    const [, offset, kind = ''] = /^(\d+)\.(\w+)$/.exec(name) ?? [];
    const isOrphan = BELONGS_TO.has(kind) && !present.has(`${offset}.${BELONGS_TO.get(kind)}`);
    if (isOrphan || /\.deleted$|^(?:\d+\.|leader-epoch-|partition\.).+\.tmp$/.test(name))
      await files.remove(`${path}/${name}`);
  }
}
