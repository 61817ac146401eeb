import { ZERO_UUID } from '@moldau/core';
import { expect, test } from 'vitest';
import { CompletedRequests } from './completed-requests.ts';

test('a stored response retains no more memory than its own bytes', () => {
  const requests = new CompletedRequests();
  requests.add(ZERO_UUID, { responseVersion: 0, response: Buffer.from('created') });
  const { response } = requests.get(ZERO_UUID)!;
  expect([String(response), response.buffer.byteLength]).toEqual(['created', 7]);
});
