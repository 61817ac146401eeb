import { describe, expect, test } from 'vitest';
import { TransactionHistory } from './transaction-history.ts';

/** Two transactions of a producer over inputs 0 to 1 and 2, with a record in each of two partitions. */
function twoTransactions() {
  const history = new TransactionHistory();
  const attempts = [history.begin('payer', 0, 2), history.begin('payer', 2, 3)] as const;
  const [a, b] = attempts.map((attempt) => [history.write(attempt), history.write(attempt)]);
  return { history, attempts, a: a!, b: b! };
}

const at = (offset: number) => new Map([['payer', offset]]);

describe('the transaction history', () => {
  test('accepts logs that match the results of the producers', () => {
    const { history, attempts, a, b } = twoTransactions();
    attempts[0].outcome = 'committed';
    const committed = [[a[0]!, b[0]!], [a[1]!, b[1]!]]; // biome-ignore format: by partition
    expect(() => history.check(committed, at(3))).not.toThrow();
    attempts[1].outcome = 'unknown';
    expect(() => history.check([[a[0]!], [a[1]!]], at(2))).not.toThrow();
  });

  test.each([
    ['X1', 'half a transaction', [[0, 2], [1]], 3],
    ['X3', 'a committed one that is gone', [[], []], 0],
    [
      'X10',
      'the result of an input twice',
      [
        [0, 2, 2],
        [1, 3],
      ],
      3,
    ],
    [
      'X10',
      'results in another order',
      [
        [2, 0],
        [1, 3],
      ],
      3,
    ],
    [
      'X9',
      'an offset that is not committed with its records',
      [
        [0, 2],
        [1, 3],
      ],
      2,
    ],
  ])('%s: %s', (check, _, counted, offset) => {
    const { history, attempts } = twoTransactions();
    attempts[0].outcome = 'committed';
    expect(() => history.check(counted, at(offset))).toThrow(`${check} `);
  });

  test('X3: an aborted transaction that is visible', () => {
    const { history, attempts } = twoTransactions();
    attempts[1].outcome = 'aborted';
    expect(() => history.check([[0, 2], [1, 3]], at(3))).toThrow('X3 '); // biome-ignore format: by partition
  });

  test('X10: a transaction over inputs that another one has processed', () => {
    const { history } = twoTransactions();
    const again = history.begin('payer', 1, 3);
    expect(() => history.check([[0, history.write(again)], [1]], at(3))).toThrow('X10 ');
  });

  test('X9: an offset that decreases or was never committed', () => {
    const { history, attempts } = twoTransactions();
    attempts[0].outcome = 'committed';
    attempts[1].outcome = 'aborted';
    const floor = history.floor('payer');
    expect(() => history.fetched('payer', 2, floor)).not.toThrow();
    for (const offset of [0, 3]) expect(() => history.fetched('payer', offset, floor)).toThrow('X9 ');
  });
});
