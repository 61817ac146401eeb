import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { batchBytes, decodeBatch, isControl } from '@moldau/records';
import { type KeyedRecord, keepLatest } from './keyed-load.ts';

interface StoredTopic {
  readonly bytes: number;
  /** The last record of each key. */
  readonly newest: Map<string, KeyedRecord>;
}

/** Reads a topic from a node's segment files. The topic must be idle. */
export function newestOnDisk(dir: string, topic: string): StoredTopic {
  const newest = new Map<string, KeyedRecord>();
  let bytes = 0;
  for (const partition of readdirSync(dir).filter((name) => name.replace(/-\d+$/, '') === topic)) {
    const segments = readdirSync(join(dir, partition)).filter((name) => name.endsWith('.log'));
    for (const name of segments.sort()) {
      const batches = readFileSync(join(dir, partition, name));
      bytes += batches.length;
      for (let at = 0; at < batches.length; at += batchBytes(batches, at))
        if (!isControl(batches, at)) for (const record of decodeBatch(batches, at)) keepLatest(newest, record);
    }
  }
  return { bytes, newest };
}
