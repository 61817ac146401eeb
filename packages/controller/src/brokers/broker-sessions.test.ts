import type { BrokerEpoch, Instant, NodeId, Offset } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { BrokerSessions } from './broker-sessions.ts';

const epoch = 7 as BrokerEpoch;
const at = (ms: number) => ms as Instant;

describe('a new controller', () => {
  function inherit(brokers: number): BrokerSessions {
    const sessions = new BrokerSessions(3000);
    for (let id = 1; id <= brokers; id++) sessions.expect(id as NodeId, epoch, at(0));
    return sessions;
  }
  const beat = (sessions: BrokerSessions, id: number, now: number) =>
    sessions.beat(id as NodeId, epoch, id, 0 as Offset, at(now));

  test('gives the others a second once one broker has found it', () => {
    const sessions = inherit(5);
    expect(sessions.takeExpired(at(2900))).toBeUndefined();
    beat(sessions, 1, 2900);
    expect(sessions.nextDeadline()).toBe(3000);
    const soon = inherit(5);
    beat(soon, 1, 20);
    expect(soon.takeExpired(at(1019))).toBeUndefined();
    expect(soon.takeExpired(at(1020))).toBe(2);
  });

  test('waits less for the last one when most have found it', () => {
    const sessions = inherit(3);
    beat(sessions, 1, 20);
    expect(sessions.nextDeadline()).toBe(1020);
    beat(sessions, 3, 50);
    expect(sessions.nextDeadline()).toBe(350);
    expect(sessions.takeExpired(at(350))).toBe(2);
    expect(sessions.takeExpired(at(2000))).toBeUndefined();
  });

  test('hears the last one in time', () => {
    const sessions = inherit(3);
    for (const [id, now] of [
      [1, 20],
      [3, 50],
      [2, 340],
    ] as const)
      beat(sessions, id, now);
    expect(sessions.takeExpired(at(3019))).toBeUndefined();
  });
});

describe('a broker that beats, but does not answer', () => {
  /** Everybody beats every half second until `end`; only the others answer. */
  function beatUntil(end: number, { brokers = 3, silent = [2], sessions = new BrokerSessions(3000), from = 0 } = {}) {
    for (let now = from; now <= end; now += 500)
      for (let id = 1; id <= brokers; id++) {
        sessions.beat(id as NodeId, epoch, id, 0 as Offset, at(now));
        if (!silent.includes(id)) sessions.reached(id as NodeId, epoch);
      }
    return sessions;
  }
  const unreachable = (sessions: BrokerSessions) =>
    [1, 2, 3, 4, 5].filter((id) => sessions.isUnreachable(id as NodeId));

  test('is out of reach after the time that silence may last, until it answers', () => {
    expect(unreachable(beatUntil(2500))).toEqual([]);
    const sessions = beatUntil(3000);
    expect(unreachable(sessions)).toEqual([2]);
    sessions.reached(2 as NodeId, 6 as BrokerEpoch); // a former incarnation
    expect(unreachable(sessions)).toEqual([2]);
    sessions.reached(2 as NodeId, epoch);
    expect(unreachable(sessions)).toEqual([]);
  });

  test('is not out of reach when half of all seem to be: then the controller is', () => {
    expect(unreachable(beatUntil(9000, { silent: [2, 3] }))).toEqual([]);
    expect(unreachable(beatUntil(9000, { brokers: 2 }))).toEqual([]);
    expect(unreachable(beatUntil(9000, { brokers: 1, silent: [1] }))).toEqual([]);
    expect(unreachable(beatUntil(9000, { brokers: 5, silent: [2, 3] }))).toEqual([2, 3]);
  });

  test('is not blamed for a controller that reaches nobody, though the others have answered a little longer', () => {
    const sessions = beatUntil(1000, { silent: [2] });
    beatUntil(3500, { sessions, from: 1500, silent: [2, 3] });
    expect(unreachable(sessions)).toEqual([]);
  });

  test('is not blamed for a controller that stood still, with its answer still unread', () => {
    const sessions = beatUntil(500);
    beatUntil(20_000, { sessions, from: 20_000 });
    expect(unreachable(sessions)).toEqual([]);
  });
});
