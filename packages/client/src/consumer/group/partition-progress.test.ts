import { describe, expect, test } from 'vitest';
import { NO_TOPIC_ID } from './group-member.ts';
import { type CommitKind, PartitionProgress } from './partition-progress.ts';

const web = { topic: 'web', partition: 0, topicId: NO_TOPIC_ID };
const kinds: readonly CommitKind[] = ['explicit', 'processed', 'start', 'marked'];

/** The application has processed offsets 10 to 14, and a poll has delivered 15 to 19. */
function afterTwoPolls(committed = 10): PartitionProgress {
  const progress = new PartitionProgress(web);
  progress.initialize(committed, 'new');
  progress.hold();
  progress.deliverToPoll(10, 14);
  progress.finishPoll();
  progress.deliverToPoll(15, 19);
  return progress;
}

function offsetsToCommit(progress: PartitionProgress): (number | undefined)[] {
  return kinds.map((kind) => progress.offsetToCommit(kind, 20));
}

describe(`the offsets that commits of the kinds ${kinds.join(', ')} get`, () => {
  const none = undefined;
  const cases: [name: string, expected: (number | undefined)[], act: (progress: PartitionProgress) => void][] = [
    ['an unfinished poll', [15, 15, none, none], () => {}],
    ['a finished poll', [20, 20, none, none], (progress) => progress.finishPoll()],
    ['a marked record', [17, 17, 17, 17], (progress) => progress.markBelow(17)],
    ['a commit by the application', [18, 18, none, none], (progress) => progress.acceptCommit(18, 20)],
    ['a stored offset', [none, none, none, none], (progress) => progress.stored(15)],
    ['an open transaction', [15, none, none, none], (progress) => progress.enterTransaction()],
    [
      'a finished poll that a transaction has claimed',
      [20, 15, none, none],
      (progress) => {
        progress.claim(progress.lastPoll!);
        progress.finishPoll();
      },
    ],
    [
      'a finished poll whose transaction has failed',
      [15, 15, none, none],
      (progress) => {
        progress.fail(progress.lastPoll!, 'presumed');
        progress.finishPoll();
      },
    ],
  ];

  test.each(cases)('after %s are %j', (_, expected, act) => {
    const progress = afterTwoPolls();
    act(progress);
    expect(offsetsToCommit(progress)).toEqual(expected);
  });

  test('include the start if the group has no offset', () => {
    expect(offsetsToCommit(afterTwoPolls(-1))).toEqual([15, 15, 15, none]);
  });
});

test('a partition that is released before its offset is known is never announced or committed', () => {
  const progress = new PartitionProgress(web);
  progress.release();
  expect([progress.state, progress.isAnnounced]).toEqual(['canceling', false]);
  expect(progress.offsetToCommit('explicit', 20)).toBeUndefined();
});

test.each([
  ['presumed', undefined],
  ['certain', 15],
] as const)('after a %s failure, commit() leaves the rewind at %s', (certainty, offset) => {
  const progress = afterTwoPolls();
  progress.fail(progress.lastPoll!, certainty);
  progress.clearPresumedFailures();
  expect(progress.rewindOffset).toBe(offset);
});

test('a late failure redelivers only the records that no rewind has delivered again', () => {
  const progress = afterTwoPolls();
  const [both, last] = [progress.uncommitted!, progress.lastPoll!];
  progress.rewind(15);
  progress.fail(last, 'certain');
  expect(progress.rewindOffset).toBeUndefined();
  progress.fail(both, 'certain');
  expect(progress.rewindOffset).toBe(10);
});

test('a seek forgets the claims, marks and failures of earlier records, and ignores their late outcomes', () => {
  const progress = afterTwoPolls();
  const input = progress.lastPoll!;
  progress.claim(input);
  progress.fail(input, 'certain');
  progress.markBelow(17);
  progress.seek();
  progress.fail(input, 'certain');
  expect(offsetsToCommit(progress)).toEqual([20, 20, undefined, undefined]);

  progress.deliverToRun(15);
  progress.beginWork();
  progress.endWork(input.generation, 15, true);
  progress.stopWork(input.generation);
  expect([progress.firstUnfinished, progress.isInProgress]).toEqual([15, true]);
});
