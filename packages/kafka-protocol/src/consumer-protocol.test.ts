import { expect, test } from 'vitest';
import { readAssignment, readSubscription, writeAssignment, writeSubscription } from './consumer-protocol.ts';

const owned = [{ topic: 't', partitions: [0, 2] }];

test('a subscription has the layout that consumers write', () => {
  const subscription = { topics: ['t'], userData: null, ownedPartitions: owned, generationId: 4, rackId: 'r' };
  const bytes = writeSubscription(subscription, 3);
  const topics = '00000001000174';
  const partitions = '0000000100017400000002' + '00000000' + '00000002';
  expect(bytes.toString('hex')).toBe(`0003${topics}ffffffff${partitions}00000004000172`);
  expect(readSubscription(bytes)).toEqual({ ...subscription, version: 3 });
});

test('older and newer subscription versions can be read', () => {
  const subscription = { topics: ['t'], ownedPartitions: owned, rackId: 'r' };
  const old = writeSubscription(subscription, 0);
  expect(readSubscription(old)).toMatchObject({ topics: ['t'], ownedPartitions: [], generationId: -1, rackId: null });
  const newer = Buffer.concat([writeSubscription(subscription, 3), Buffer.from('more')]);
  newer.writeInt16BE(7, 0);
  expect(readSubscription(newer)).toMatchObject({ topics: ['t'], rackId: 'r', version: 7 });
});

test('an assignment round-trips', () => {
  const assignment = { assignedPartitions: owned, userData: Buffer.from('u') };
  expect(readAssignment(writeAssignment(assignment, 1))).toEqual({ ...assignment, version: 1 });
});

test.each(['', '00', '0000', 'ffff00000000ffffffff', '00007fffffff', '0000000000017fff74'])(
  'invalid metadata does not throw: %s',
  (hex) => {
    expect(readSubscription(Buffer.from(hex, 'hex'))).toBeUndefined();
    expect(readAssignment(Buffer.from(hex, 'hex'))).toBeUndefined();
  },
);

test('a subscription of version 0 that is labeled as version 1 can be read, but no truncated one', () => {
  const mislabeled = Buffer.from('0001' + '00000001000174' + '00000000', 'hex');
  expect(readSubscription(mislabeled)).toMatchObject({ topics: ['t'], ownedPartitions: [], version: 0 });
  const whole = writeSubscription({ topics: ['t'], ownedPartitions: owned }, 1);
  expect(readSubscription(whole.subarray(0, -1))).toBeUndefined();
});
