import { status } from '@grpc/grpc-js';
import { expect, test } from 'vitest';
import { endOf } from './grpc-status.ts';

test('the message for an unreachable peer contains only the cause', () => {
  const messageOf = (details: string) => (endOf(status.UNAVAILABLE, details, true) as { message?: string }).message;
  const cause = 'connect ECONNREFUSED 127.0.0.1:9092';
  expect(messageOf(`No connection established. Last error: Error: ${cause}. Resolution note: `)).toBe(cause);
  expect(
    messageOf('No connection established. Last error: Protocol error (2026-12-17T16:32:31.353Z). Resolution note: '),
  ).toBe('Protocol error');
  expect(messageOf('the connection broke')).toBe('the connection broke');
});

test.each([
  ['Write error: write after end', 'unavailable'],
  ['Failed to start HTTP/2 stream with error The session has been destroyed', 'unavailable'],
  ['a message is malformed: Write error: no room', 'failed'],
])("status 13 with '%s' is %s", (details, kind) => {
  expect(endOf(status.INTERNAL, details, true).kind).toBe(kind);
});
