import type { Survey } from '@moldau/operations';
import { expect, test } from 'vitest';
import { stalledLeader } from './take-survey.ts';

function at(highWatermark: number): Survey {
  const discovered = { nodeId: 1, directoryId: 'disk-1', logEndOffset: 19, highWatermark };
  return { nodes: [{ discovered, report: { role: 'leader' } }] } as unknown as Survey;
}

test('a leader is stalled only if its high watermark stays behind its log', async () => {
  expect(await stalledLeader(at(14), async () => at(15))).toBeUndefined();
  expect(await stalledLeader(at(19), async () => at(19))).toBeUndefined();
  expect(await stalledLeader(at(14), async () => at(14))).toBe(1);
});
