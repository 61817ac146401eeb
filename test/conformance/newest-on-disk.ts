import { join } from 'node:path';
import { batchBytes, decodeBatch, isControl } from '@moldau/records';
import { readReplica } from '../kit/replica-bytes.ts';
import { type KeyedRecord, keepLatest } from './keyed-load.ts';

interface StoredTopic {
  readonly bytes: number;
  /** The last record of each key. */
  readonly newest: Map<string, KeyedRecord>;
}

interface PartitionEnd {
  readonly partition: number;
  readonly highWatermark: number;
}

/** Reads an idle topic from a node's segment files. Throws while the node is still writing or swapping them. */
export function newestOnDisk(dir: string, topic: string, ends: readonly PartitionEnd[]): StoredTopic {
  const newest = new Map<string, KeyedRecord>();
  let bytes = 0;
  for (const { partition, highWatermark } of ends) {
    const batches = readReplica(join(dir, `${topic}-${partition}`), highWatermark).all;
    bytes += batches.length;
    for (let at = 0; at < batches.length; at += batchBytes(batches, at))
      if (!isControl(batches, at)) for (const record of decodeBatch(batches, at)) keepLatest(newest, record);
  }
  return { bytes, newest };
}
