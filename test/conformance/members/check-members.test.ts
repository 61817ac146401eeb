import { expect, test } from 'vitest';
import { checkMembers } from './check-members.ts';
import type { MemberEvent } from './group-member.ts';

const overlap: readonly MemberEvent[] = [
  { at: 0, member: 1, type: 'assigned', partitions: [0] },
  { at: 10, member: 2, type: 'assigned', partitions: [0] },
  { at: 15, member: 1, type: 'revoked', partitions: [0] },
];
const silent: MemberEvent = { at: 5, member: 1, type: 'silent' };
const TWO_OWNERS = ['partition 0 had members 1 and 2 at once, 5 ms'];

test.each<[string, MemberEvent[], string[]]>([
  ['has its session', [], TWO_OWNERS],
  ['has lost its session', [silent], []],
  ['sent a heartbeat again in time', [silent, { at: 7, member: 1, type: 'heard' }], TWO_OWNERS],
  ['loses its session only afterwards', [{ ...silent, at: 12 }], TWO_OWNERS],
])('a partition gets a second owner while the first %s', (_, more, faults) => {
  expect(checkMembers([...overlap, ...more], [0]).faults).toEqual(faults);
});
