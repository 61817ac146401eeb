import { NO_EPOCH } from '@moldau/core';
import type { RaftLogView } from '@moldau/raft';
import { expect, test } from 'vitest';
import { chooseLog } from './choose-log.ts';
import { metadataPosition } from './log-contents.ts';

/** A log has one digit for each record: its epoch. */
function survivor(log: string, committed: number, nodeId = 0, isController = true) {
  const epochs = [...log].map(Number);
  const view = {
    endOffset: log.length,
    committedOffset: committed,
    lastEpoch: epochs.at(-1) ?? NO_EPOCH,
    endOffsetForEpoch(wanted: number) {
      const index = epochs.findLastIndex((epoch) => epoch <= wanted);
      return { epoch: epochs[index] ?? NO_EPOCH, endOffset: index + 1 };
    },
  };
  const position = metadataPosition(view as unknown as RaftLogView, 0, 0);
  return { nodeId, isController, position, log, committed: log.slice(0, committed) };
}

type Survivor = ReturnType<typeof survivor>;

test('the branch of a deposed leader is newest, but lacks a record that another survivor has applied', () => {
  // A leader of epoch 4 has committed the record of epoch 2. Node 2 has learned that before it got the next record.
  expect(chooseLog([survivor('13', 1, 1), survivor('12', 2, 2)]).nodeId).toBe(2);
  expect(chooseLog([survivor('13', 1, 1), survivor('12', 1, 2)]).nodeId).toBe(1);
});

test('among equal logs a controller is chosen, and then the lowest id', () => {
  const survivors = [survivor('11', 2, 3), survivor('11', 1, 1, false), survivor('11', 1, 2)];
  expect(chooseLog(survivors).nodeId).toBe(2);
});

test('every state of three survivors with up to four records and three epochs keeps all that any has applied', () => {
  const logs = [''];
  for (const log of logs)
    if (log.length < 4) for (const epoch of '123') if (epoch >= (log.at(-1) ?? '')) logs.push(log + epoch);
  const states = logs.flatMap((log) =>
    Array.from({ length: log.length + 1 }, (_, committed) => survivor(log, committed)),
  );
  const wrong: string[] = [];
  let searched = 0;
  for (const [i, one] of states.entries()) {
    const others = states.slice(i).filter((other) => mayCoexist(one, other));
    for (const [j, two] of others.entries()) {
      for (const three of others.slice(j).filter((other) => mayCoexist(two, other))) {
        const all = [one, two, three];
        const complete = all.filter(({ log }) => all.every(({ committed }) => log.startsWith(committed)));
        const chosen = [chooseLog(all), chooseLog(all.toReversed())];
        if (chosen.some((own) => !complete.includes(own) || complete.some(({ log }) => isNewer(log, own.log))))
          wrong.push(all.map(({ log, committed }) => `${log}/${committed}`).join(' '));
        searched++;
      }
    }
  }
  expect(wrong.slice(0, 5)).toEqual([]);
  expect(searched).toBeGreaterThan(10_000);
});

/** Raft guarantees that logs agree up to any record of the same epoch and offset, and that commits never differ. */
function mayCoexist(one: Survivor, other: Survivor): boolean {
  const matches = [...one.log].every(
    (epoch, at) => other.log[at] !== epoch || other.log.startsWith(one.log.slice(0, at)),
  );
  return matches && (one.committed.startsWith(other.committed) || other.committed.startsWith(one.committed));
}

function isNewer(one: string, other: string): boolean {
  const [last, otherLast] = [one.at(-1) ?? '', other.at(-1) ?? ''];
  return last > otherLast || (last === otherLast && one.length > other.length);
}
