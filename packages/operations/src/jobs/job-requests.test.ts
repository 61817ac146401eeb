import type { Producer } from '@moldau/client';
import { expect, test } from 'vitest';
import type { DescribedApplication } from '../shapes/index.ts';
import { runJob } from './job-requests.ts';

test.each([
  [null, 'Describe on the group and on jobs.tasks'],
  [0, 'none of its processes is running'],
  [1, 'not all of its processes have reported'],
])('a job that cannot be run by hand names the cause (members: %s)', async (members, cause) => {
  const scheduler = { name: 'jobs', requests: [], members } as unknown as DescribedApplication;
  const error = await runJob({} as Producer, scheduler, 'id', 0).catch((thrown: unknown) => thrown);
  expect(JSON.stringify(error)).toContain(cause);
});
