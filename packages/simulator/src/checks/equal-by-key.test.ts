import type { Offset, ProducerId, Timestamp } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { encodeBatch, encodeControlBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import type { ClusterMember } from '../cluster/cluster-member.ts';
import { Directory, DirectoryTree } from '../disk/directory-tree.ts';
import { SimulatedFile } from '../disk/simulated-file.ts';
import { SOURCE_TOPICS } from '../source/source-topics.ts';
import { unequalByKey } from './equal-by-key.ts';

const TOPIC = SOURCE_TOPICS.compacted;
const END = 6;
const timestamp = 0 as Timestamp;
const producer = { producerId: 7 as ProducerId, producerEpoch: 0 };

function put(offset: number, key: string, value: string, transactional = false): Buffer {
  const records = [{ timestamp, key: Buffer.from(key), value: Buffer.from(value) }];
  const transaction = transactional && { ...producer, baseSequence: offset, transactional };
  return encodeBatch({ records, baseOffset: offset as Offset, ...transaction });
}

function commit(offset: number): Buffer {
  const position = { baseOffset: offset as Offset, timestamp };
  return encodeControlBatch({ type: 'commit', coordinatorEpoch: 0, ...producer, ...position });
}

/** Compaction has removed the records of the second transaction, but not yet its marker at offset 3. */
const whole = [put(0, 'a', '1', true), commit(1), commit(3), put(4, 'b', '2'), put(5, 'c', '3')];
const withoutMarker = whole.toSpliced(2, 1);

/** Compares two replicas in both orders. */
function differences(other: readonly Buffer[], promotion: object | undefined): (string | undefined)[] {
  const members = [whole, other].map((batches) => {
    const [tree, data, replica, segment] = [new DirectoryTree(), new Directory(), new Directory(), new SimulatedFile()];
    segment.write(batches, 0);
    tree.root.entries.set('data', data);
    data.entries.set(`${TOPIC}-0`, replica);
    replica.entries.set('0.log', segment);
    const log = { gapsBelow: END, endOffset: END, producers: { promotion } };
    const machine = { disk: { tree }, state: { durable: () => undefined, find: () => undefined } };
    return { machine, running: { node: { logs: { get: () => log } } } } as unknown as ClusterMember;
  });
  const topic = { name: TOPIC, partitions: [{ partition: 0, replicas: [1, 2] }] };
  const image = { topics: new Map([['id', topic]]) } as unknown as ClusterImage;
  return [members, members.toReversed()].map((ordered) => unequalByKey(ordered, image)?.what);
}

test.each([{}, { producersFrom: 4 }])("a promoted log may have dropped a source's marker (%o)", (promotion) => {
  expect(differences(withoutMarker, promotion)).toEqual([undefined, undefined]);
});

test.each([
  ['a last marker of a log that was never promoted', withoutMarker, undefined, 'the marker of producer 7'],
  ['a last marker from after the promotion', withoutMarker, { producersFrom: 3 }, 'the marker of producer 7'],
  ["a source's record", whole.toSpliced(3, 1), {}, 'key b'],
  ["the value of a source's record", whole.with(3, put(4, 'b', 'other')), {}, 'key b'],
  ["the markers that commit a source's record", whole.toSpliced(1, 2), {}, 'key a'],
])('replicas must not differ in %s', (_, other, promotion, what) => {
  expect(differences(other, promotion)).toEqual([expect.stringContaining(what), expect.stringContaining(what)]);
});
