import { Errors, type Instant, type Random, type TopicId } from '@moldau/core';
import { apis, completed, type RequestOf } from '@moldau/kafka-protocol';
import { describe, expect, test } from 'vitest';
import { type FetchContext, FetchSessions } from './fetch-sessions.ts';
import type { FetchedPartition } from './requested-partitions.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const MINUTE = 60_000;

function sessionsWith(slots: number, partitionsMax?: number) {
  let drawn = 0;
  const sessions = new FetchSessions(slots, { integer: () => drawn++ } as unknown as Random, partitionsMax);
  const begin = (sessionId: number, sessionEpoch: number, partitions: number, minute: number) => {
    const requested = Array.from({ length: partitions }, (_, partition) => ({ partition, fetchOffset: 0 }));
    const request = { sessionId, sessionEpoch, topics: [{ topicId: WEB, partitions: requested }] };
    const whole = completed(apis.fetch.request.fields, request as never) as unknown as RequestOf<'fetch'>;
    return sessions.begin(whole, true, (minute * MINUTE) as Instant);
  };
  const conclude = (round: FetchContext | number, minute: number) => {
    if (typeof round === 'number') throw new Error(`no round but error ${round}`);
    const responses = round.partitions.map(({ topic, params: request }): FetchedPartition => {
      return {
        topic,
        response: {
          partitionIndex: request.partition,
          errorCode: 0,
          highWatermark: 0,
          abortedTransactions: null,
          records: null,
        },
      };
    });
    return round.complete(responses, (minute * MINUTE) as Instant);
  };
  const open = (partitions: number, minute = 0) => conclude(begin(0, 0, partitions, minute), minute).sessionId;
  return { sessions, begin, conclude, open };
}

describe('FetchSessions', () => {
  test('get distinct ids, and none when the cache has no slots', () => {
    const { sessions, open } = sessionsWith(2);
    expect([open(1), open(1), open(9)]).toEqual([1, 2, 0]);
    expect(sessions.size).toBe(2);
    expect(sessionsWith(0).open(1)).toBe(0);
  });

  test('evict a session that has been unused for two minutes', () => {
    const { begin, conclude, open } = sessionsWith(2);
    const [first, second] = [open(5), open(5)];
    conclude(begin(first, 1, 0, 1), 1);
    expect(open(1, 2)).toBe(0);
    expect(open(1, 2.5)).toBe(3);
    expect(begin(second, 1, 0, 2.5)).toBe(Errors.FETCH_SESSION_ID_NOT_FOUND);
    expect(conclude(begin(first, 2, 0, 2.5), 2.5).sessionId).toBe(first);
  });

  test('evict the smallest session for a larger one, unless it is new', () => {
    const { begin, conclude, open } = sessionsWith(2);
    const [large, small] = [open(5), open(3)];
    const use = (epoch: number, minute: number) => {
      for (const id of [large, small]) conclude(begin(id, epoch, 0, minute), minute);
    };
    use(1, 1);
    expect(open(9, 1.5)).toBe(0);
    use(2, 2.5);
    expect(open(3, 2.5)).toBe(0);
    expect(open(4, 2.5)).toBe(3);
    expect(begin(small, 3, 0, 2.5)).toBe(Errors.FETCH_SESSION_ID_NOT_FOUND);
    expect(conclude(begin(large, 3, 0, 2.5), 2.5).errorCode).toBe(Errors.NONE);
  });

  test('limit the total number of cached partitions', () => {
    const { begin, conclude, open } = sessionsWith(1000, 10);
    const [large, growing] = [open(6), open(3)];
    expect(open(2)).toBe(0);
    expect(begin(growing, 1, 5, 0)).toBe(Errors.FETCH_SESSION_ID_NOT_FOUND);
    expect(open(4)).toBe(3);
    expect(conclude(begin(large, 1, 6, 0), 0).errorCode).toBe(Errors.NONE);
    expect(open(10, 3)).toBe(4); // two were evicted
  });

  test('do not confuse the response to an abandoned request with that to the next one', () => {
    const { begin, conclude, open } = sessionsWith(1);
    const id = open(2);
    const [slow, quick] = [begin(id, 1, 0, 0), begin(id, 2, 0, 0)];
    expect(conclude(quick, 0)).toMatchObject({ errorCode: Errors.NONE });
    expect(conclude(slow, 0)).toEqual({
      errorCode: Errors.INVALID_FETCH_SESSION_EPOCH,
      sessionId: id,
      fetched: [],
    });
  });
});
