import type { Instant, NodeId } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { silentLogger } from '@moldau/test-kit';
import { expect, test, vi } from 'vitest';
import { CorruptReplicas } from './corrupt-replicas.ts';
import type { Partition } from './partition.ts';

test('a replica that an older controller leaves in the ELR is kept, and seldom reported again', () => {
  const state = { isr: [2], elr: [1], inDoubt: [] };
  const image = { partition: () => state } as unknown as ClusterImage;
  const [corrupt, quarantine] = [vi.fn(), vi.fn()];
  const replicas = new CorruptReplicas({ nodeId: 1 as NodeId, image, logger: silentLogger, corrupt });
  const partition = {} as Partition;
  const readAt = (now: number) => {
    replicas.report(partition, quarantine, now as Instant);
    replicas.registered([partition]);
    replicas.settle(now as Instant, () => {});
    return [corrupt.mock.calls.length, quarantine.mock.calls.length];
  };
  expect(readAt(0)).toEqual([1, 0]);
  state.elr = [];
  expect(readAt(1000)).toEqual([1, 0]);
  expect(readAt(600_000)).toEqual([2, 1]);
  expect(readAt(600_001)).toEqual([2, 1]);
});
