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
  const heartbeat = (sessions: BrokerSessions, id: number, now: number) =>
    sessions.heartbeat(id as NodeId, epoch, id, 0 as Offset, at(now));

  test('gives the other brokers one second once the first has connected', () => {
    const sessions = inherit(5);
    expect(sessions.takeExpired(at(2900))).toBeUndefined();
    heartbeat(sessions, 1, 2900);
    expect(sessions.nextDeadline()).toBe(3000);
    const soon = inherit(5);
    heartbeat(soon, 1, 20);
    expect(soon.takeExpired(at(1019))).toBeUndefined();
    expect(soon.takeExpired(at(1020))).toBe(2);
  });

  test('shortens the wait once most brokers have connected', () => {
    const sessions = inherit(3);
    heartbeat(sessions, 1, 20);
    expect(sessions.nextDeadline()).toBe(1020);
    heartbeat(sessions, 3, 50);
    expect(sessions.nextDeadline()).toBe(350);
    expect(sessions.takeExpired(at(350))).toBe(2);
    expect(sessions.takeExpired(at(2000))).toBeUndefined();
  });

  test('keeps the session of a last broker that connects in time', () => {
    const sessions = inherit(3);
    for (const [id, now] of [
      [1, 20],
      [3, 50],
      [2, 340],
    ] as const)
      heartbeat(sessions, id, now);
    expect(sessions.takeExpired(at(3019))).toBeUndefined();
  });
});

describe('a broker that sends heartbeats but ignores pings', () => {
  /** All brokers send a heartbeat every 500 ms until `end`. Those in `silent` do not respond to pings. */
  function heartbeatUntil(
    end: number,
    { brokers = 3, silent = [2], sessions = new BrokerSessions(3000), from = 0 } = {},
  ) {
    for (let now = from; now <= end; now += 500)
      for (let id = 1; id <= brokers; id++) {
        sessions.heartbeat(id as NodeId, epoch, id, 0 as Offset, at(now));
        if (!silent.includes(id)) sessions.reached(id as NodeId, epoch);
      }
    return sessions;
  }
  const unreachable = (sessions: BrokerSessions) =>
    [1, 2, 3, 4, 5].filter((id) => sessions.isUnreachable(id as NodeId));

  test('is unreachable after the session timeout, until it responds', () => {
    expect(unreachable(heartbeatUntil(2500))).toEqual([]);
    const sessions = heartbeatUntil(3000);
    expect(unreachable(sessions)).toEqual([2]);
    sessions.reached(2 as NodeId, 6 as BrokerEpoch); // This is a previous incarnation.
    expect(unreachable(sessions)).toEqual([2]);
    sessions.reached(2 as NodeId, epoch);
    expect(unreachable(sessions)).toEqual([]);
  });

  test('is not unreachable when half of all brokers seem to be', () => {
    expect(unreachable(heartbeatUntil(9000, { silent: [2, 3] }))).toEqual([]);
    expect(unreachable(heartbeatUntil(9000, { brokers: 2 }))).toEqual([]);
    expect(unreachable(heartbeatUntil(9000, { brokers: 1, silent: [1] }))).toEqual([]);
    expect(unreachable(heartbeatUntil(9000, { brokers: 5, silent: [2, 3] }))).toEqual([2, 3]);
  });

  test('is not blamed when the controller loses the other brokers slightly later', () => {
    const sessions = heartbeatUntil(1000, { silent: [2] });
    heartbeatUntil(3500, { sessions, from: 1500, silent: [2, 3] });
    expect(unreachable(sessions)).toEqual([]);
  });

  test('is not blamed when the controller itself was stalled', () => {
    const sessions = heartbeatUntil(500);
    heartbeatUntil(20_000, { sessions, from: 20_000 });
    expect(unreachable(sessions)).toEqual([]);
  });
});
