import type { Cluster } from '@moldau/client';
import { expect, test, vi } from 'vitest';
import { copyProgress, progressOf } from './copy-progress.ts';

const replica = (id: number, logEndOffset: number) => ({
  id,
  logEndOffset,
  writtenOffset: 0,
  flushedOffset: 0,
  inSync: false,
  caughtUpMsAgo: -1,
});

test('estimates copied and remaining bytes from the log end offsets', () => {
  const state = { topic: 'web', partition: 0, logStartOffset: 100, highWatermark: 300, logEndOffset: 300, bytes: 1000 };
  expect(progressOf({ ...state, replicas: [replica(1, 300), replica(4, 150)] }, [4])).toEqual({
    copied: 250,
    left: 750,
  });
  expect(progressOf({ ...state, replicas: [replica(1, 300)] }, [4, 5])).toEqual({ copied: 0, left: 2000 });
  expect(progressOf({ ...state, replicas: [replica(4, -1)] }, [4])).toEqual({ copied: 0, left: 1000 });
  expect(progressOf({ ...state, logEndOffset: 100, bytes: 0, replicas: [] }, [4])).toEqual({ copied: 0, left: 0 });
});

test('skips partitions without a leader and reports no progress for them', async () => {
  const state = { logStartOffset: 0, highWatermark: 10, logEndOffset: 10, bytes: 500, replicas: [] };
  const partitions = [-1, 2].map((leader, partition) => ({ partition, leader }));
  const describeReplicas = vi.fn(async (places: object[]) => places.map((place) => ({ ...place, ...state })));
  const admin = { metadata: async () => ({ topics: [{ name: 'web', partitions }] }), describeReplicas };
  const reassignments = [0, 1].map((partition) => ({ topic: 'web', partition, adding: [3] }));
  const progress = await copyProgress({ admin } as unknown as Cluster, reassignments);
  expect(progress).toEqual([undefined, { copied: 0, left: 500 }]);
  expect(describeReplicas).toHaveBeenCalledWith([{ topic: 'web', partition: 1 }]);
});
