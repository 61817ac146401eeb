import { expect, test } from 'vitest';
import { mirrorFaultLines } from './mirror-findings.ts';

test('a fault is shown with one remedy, which also helps a first copy that is too slow', () => {
  const [cause, remedy] = mirrorFaultLines('deletions-missed', 'the copy is behind; resume with --force', 'dr', 'web');
  expect(cause).toBe('the copy is behind');
  expect(remedy).toMatch(/moldau mirror resume dr web --force.*raise that on the source, or the mirror's --max-rate/);
});

test('a message without a remedy of its own is shown whole', () => {
  expect(mirrorFaultLines('corrupt', 'an invalid batch; it is short', 'dr', 'web')).toEqual([
    'an invalid batch; it is short',
    '  moldau mirror resume dr web tries again',
  ]);
});
