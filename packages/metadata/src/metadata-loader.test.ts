import type { LeaderEpoch, Offset, Timestamp, TopicId } from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import { describe, expect, test } from 'vitest';
import { imageContents } from './image-contents.ts';
import type { ImageDelta } from './image-delta.ts';
import { encodeMetadataBatch } from './metadata-batch.ts';
import { MetadataLoader } from './metadata-loader.ts';
import { encodeSnapshot } from './snapshot.ts';

const time = 1_700_000_000_000 as Timestamp;
const idOf = (n: number) => Buffer.alloc(16, n).toString('base64url') as TopicId;

function topicOf(n: number): MetadataRecord[] {
  const partition = { partitionId: 0, topicId: idOf(n), replicas: [1, 2], isr: [1, 2] };
  return [
    metadataRecord('TopicRecord', { name: `topic-${n}`, topicId: idOf(n) }),
    metadataRecord('PartitionRecord', { ...partition, removingReplicas: [], addingReplicas: [], leader: 1 }),
  ];
}

function batch(loader: MetadataLoader, records: MetadataRecord[], epoch = 1): Buffer {
  return encodeMetadataBatch(records, time, {
    baseOffset: loader.loadedOffset,
    leaderEpoch: epoch as LeaderEpoch,
  });
}

describe('MetadataLoader', () => {
  test('publishes one delta per load, and skips batches that it has already loaded', () => {
    const loader = new MetadataLoader();
    const deltas: ImageDelta[] = [];
    loader.listen((_, delta) => deltas.push(delta));
    const chunk = batch(loader, topicOf(1));
    loader.load(chunk);
    loader.load(chunk);
    expect(deltas.map(({ topics }) => topics.size)).toEqual([1, 0]);
    expect([loader.loadedOffset, loader.loadedEpoch, loader.image.endOffset]).toEqual([2, 1, 2]);
  });

  test('publishes a large delta in parts, with all changes other than partitions in the first', () => {
    const loader = new MetadataLoader(500);
    const deltas: ImageDelta[] = [];
    loader.listen((_, delta) => deltas.push(delta));
    const [topic, partition] = topicOf(1);
    const many = Array.from({ length: 1200 }, (_, partitionId) => ({ ...partition!, partitionId }) as MetadataRecord);
    loader.load(batch(loader, [topic!, ...many]));
    expect([deltas.length, loader.isPublishing, loader.image.topics.get(idOf(1))!.partitions.length]).toEqual([
      1,
      true,
      1200,
    ]);
    expect(loader.publishedOffset).toBe(0);
    loader.load(batch(loader, topicOf(2)));
    expect([loader.isPublishing, loader.publishedOffset]).toEqual([false, loader.image.endOffset]);
    const numbers = deltas.slice(0, 3).flatMap((delta) => [...delta.partitions()].map(({ after }) => after!.partition));
    expect(numbers).toEqual(many.map((_, i) => i));
    expect(deltas.map(({ topics }) => topics.size)).toEqual([1, 0, 0, 1]);
  });

  test('applies a metadata transaction atomically at its end, or not at all', () => {
    const loader = new MetadataLoader();
    loader.load(batch(loader, [metadataRecord('BeginTransactionRecord', { name: 'long' }), ...topicOf(1)]));
    expect([loader.image.topics.size, loader.image.endOffset, loader.inTransaction]).toEqual([0, 0, true]);
    loader.load(batch(loader, [metadataRecord('EndTransactionRecord', {})]));
    expect([loader.image.topics.size, loader.image.endOffset, loader.inTransaction]).toEqual([1, 4, false]);

    loader.load(batch(loader, [metadataRecord('BeginTransactionRecord', {}), ...topicOf(2)]));
    loader.load(batch(loader, [metadataRecord('AbortTransactionRecord', {}), ...topicOf(3)], 2));
    expect([...loader.image.topics.values()].map(({ name }) => name)).toEqual(['topic-1', 'topic-3']);
  });

  test('replaces the image with a snapshot, and publishes the difference as a delta', () => {
    const source = new MetadataLoader();
    source.load(batch(source, [...topicOf(1), ...topicOf(2)], 3));
    source.load(
      batch(source, [metadataRecord('FeatureLevelRecord', { name: 'metadata.version', featureLevel: 34 })], 3),
    );
    source.load(batch(source, [metadataRecord('RemoveTopicRecord', { topicId: idOf(1) })], 3));
    const snapshot = Buffer.concat([...encodeSnapshot(source.image, time)]);

    const late = new MetadataLoader();
    late.load(batch(late, topicOf(1)));
    let seen: ImageDelta | undefined;
    late.listen((_, delta) => {
      seen = delta;
    });
    late.loadSnapshot(snapshot, { endOffset: source.image.endOffset, epoch: 3 as LeaderEpoch });
    expect(imageContents(late.image)).toEqual(imageContents(source.image));
    expect([late.loadedOffset, late.loadedEpoch]).toEqual([source.loadedOffset, 3]);
    expect([...(seen?.topics.values() ?? [])].map(({ before, after }) => [before?.name, after?.name])).toEqual([
      ['topic-1', undefined],
      [undefined, 'topic-2'],
    ]);
  });

  test('rejects a snapshot without a footer', () => {
    const loader = new MetadataLoader();
    loader.load(batch(loader, topicOf(1)));
    const torn = Buffer.concat([...encodeSnapshot(loader.image, time)].slice(0, -1));
    const id = { endOffset: 9 as Offset, epoch: 1 as LeaderEpoch };
    expect(() => new MetadataLoader().loadSnapshot(torn, id)).toThrow('ends before its footer');
  });
});
