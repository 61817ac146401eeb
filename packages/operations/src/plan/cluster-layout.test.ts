import type { Cluster } from '@moldau/client';
import { MoldauError } from '@moldau/core';
import { expect, test } from 'vitest';
import { readLayout } from './cluster-layout.ts';

test.each([
  ['REQUEST_TIMED_OUT', expect.stringMatching(/storage status failed.*REQUEST_TIMED_OUT.*cannot avoid brokers/)],
  ['CLUSTER_AUTHORIZATION_FAILED', expect.stringMatching(/^without Describe on the cluster.*cannot avoid brokers/)],
  ['UNSUPPORTED_VERSION', undefined],
] as const)('a layout whose storage status fails with %s', async (error, warning) => {
  const admin = {
    metadata: async () => ({ brokers: [], topics: [] }),
    describeNodes: async () => ({ nodes: [] }),
    storage: { status: () => Promise.reject(new MoldauError(error, 'broker-1:9092')) },
  };
  expect((await readLayout({ admin } as unknown as Cluster)).tieringWarning).toEqual(warning);
});
