import { expect, test } from 'vitest';
import { type Output, PipelineHistory } from './pipeline-history.ts';

const output = (partition: number, sequence: number, copiedTo?: string): Output => ({ partition, sequence, copiedTo });

/** Two input partitions with two records each. */
function historyWith(...outputs: readonly Output[]): PipelineHistory {
  const history = new PipelineHistory(2);
  for (const partition of [0, 0, 1, 1]) history.nextInput(partition);
  for (const each of outputs) history.readOutput(each);
  return history;
}

test('the outputs of different input partitions may interleave', () => {
  expect(historyWith(output(1, 0), output(0, 0), output(0, 1), output(1, 1)).backlog).toBeUndefined();
});

test('input without output is a backlog', () => {
  expect(historyWith(output(0, 0), output(0, 1), output(1, 0)).backlog).toContain(
    '1 of 2 records of input partition 1',
  );
});

test('skipped and repeated input is a violation', () => {
  expect(() => historyWith(output(0, 1))).toThrow('skips to record 1 of input partition 0');
  expect(() => historyWith(output(0, 0), output(0, 0))).toThrow('repeats record 0 of input partition 0');
});

test('a new partition has exactly the copies that the output announces', () => {
  const [first, second] = [output(0, 0, 'new-0'), output(1, 0, 'new-0')];
  const history = historyWith(first, output(0, 1), second);
  expect(() => history.checkCopies('new-0', [second, first])).not.toThrow();
  expect(() => history.checkCopies('new-0', [first])).toThrow('none where that of 1:0 belongs');
  expect(() => history.checkCopies('new-0', [first, second, second])).toThrow('1:0 where that of none belongs');
});
