import { describe, expect, test } from 'vitest';
import type { Violation } from '../checks/violation.ts';
import { ClientHistory, type Send } from './client-history.ts';
import { historyChecks } from './history-checks.ts';

const ordinary = { producer: 1, partition: 0, acks: 'all', idempotent: true } as const;

/** Runs a scenario through all checks and returns the codes of the invariants that it violates. */
function violatedInvariants(scenario: (history: ClientHistory) => void): string[] {
  const violations: Violation[] = [];
  scenario(new ClientHistory(historyChecks(), (violation) => violations.push(violation)));
  return [...new Set(violations.map((violation) => violation.check.split(' ')[0] as string))];
}

const finalRead = (history: ClientHistory, sends: Send[], logStartOffset = 0) =>
  history.finalRead({
    partition: 0,
    logStartOffset,
    records: sends.map((send, index) => ({ offset: logStartOffset + index, send })),
  });

const readAll = (history: ClientHistory, sends: Send[], highWatermark = 100) => {
  for (const [offset, send] of sends.entries())
    history.read({ consumer: 1, partition: 0, offset, send, highWatermark });
};

describe('the checks of a history', () => {
  test('accept a correct history', () => {
    const violated = violatedInvariants((history) => {
      const sends = [0, 1, 2].map(() => history.send(ordinary));
      for (const [offset, send] of sends.entries()) history.acknowledge(send, offset);
      readAll(history, sends);
      finalRead(history, sends);
    });
    expect(violated).toEqual([]);
  });

  test('an acknowledged record that is gone', () => {
    const violated = violatedInvariants((history) => {
      const [a, b] = [history.send(ordinary), history.send(ordinary)];
      history.acknowledge(b, 1);
      finalRead(history, [a]);
    });
    expect(violated).toEqual(['P1']);
  });

  test('but not one that retention removed, nor one that was never acknowledged', () => {
    const violated = violatedInvariants((history) => {
      const [a, b] = [history.send(ordinary), history.send(ordinary)];
      history.send(ordinary);
      history.acknowledge(a, 0);
      history.acknowledge(b, 1);
      finalRead(history, [b], 1);
    });
    expect(violated).toEqual([]);
  });

  test('a record that was read and is gone', () => {
    const violated = violatedInvariants((history) => {
      readAll(history, [history.send(ordinary)]);
      finalRead(history, []);
    });
    expect(violated).toEqual(['P1']);
  });

  test('an offset with two values, and a value at two offsets', () => {
    const violated = violatedInvariants((history) => {
      const [a, b] = [history.send(ordinary), history.send(ordinary)];
      history.acknowledge(a, 0);
      readAll(history, [b]);
      history.read({ consumer: 2, partition: 0, offset: 1, send: b, highWatermark: 9 });
    });
    expect(violated).toEqual(['P18', 'I1']);
  });

  test('records out of order', () => {
    const swapped = violatedInvariants((history) => {
      const [a, b] = [history.send(ordinary), history.send(ordinary)];
      finalRead(history, [b, a]);
    });
    const beforeItsPast = violatedInvariants((history) => {
      history.acknowledge(history.send(ordinary), 5);
      history.acknowledge(history.send({ ...ordinary, producer: 2 }), 4);
    });
    expect([swapped, beforeItsPast]).toEqual([['I2'], ['I2']]);
  });

  test('a record above the high watermark, a rejected record, a skipped and a repeated one', () => {
    const above = violatedInvariants((history) => readAll(history, [history.send(ordinary)], 0));
    const rejected = violatedInvariants((history) => {
      const send = history.send(ordinary);
      history.reject(send);
      readAll(history, [send]);
    });
    const skipped = violatedInvariants((history) => {
      const [a, b, c] = [history.send(ordinary), history.send(ordinary), history.send(ordinary)];
      history.read({ consumer: 1, partition: 0, offset: 0, send: a, highWatermark: 9 });
      history.read({ consumer: 1, partition: 0, offset: 2, send: c, highWatermark: 9 });
      finalRead(history, [a, b, c]);
    });
    const repeated = violatedInvariants((history) => {
      const send = history.send(ordinary);
      readAll(history, [send]);
      readAll(history, [send]);
    });
    expect([above, rejected, skipped, repeated]).toEqual([['P17'], ['P28'], ['P18'], ['P18']]);
  });
});
