// Writes to a scheduler's `NAME.requests`, as processing/src/jobs/scheduler.ts does.
import type { Cluster, Producer } from '@moldau/client';
import { BY_KEY } from '@moldau/client/internal';
import { HttpError } from '../http-error.ts';
import type { DescribedApplication, JobRequest } from '../shapes/index.ts';
import { shellWord } from '../text/shell-word.ts';

export function requestsOf(scheduler: string): string {
  return `${scheduler}.requests`;
}

export function cancelJob(producer: Producer, scheduler: string, id: string): Promise<JobRequest> {
  return send(producer, scheduler, id, null);
}

/**
 * Requests that the job is written now, if it is still due at `due`. Throws an HttpError unless all processes of the
 * scheduler report that they support this, because one of version 0.2.0 would make a dead letter of the request.
 */
export async function runJob(
  producer: Producer,
  { name, requests, members }: DescribedApplication,
  id: string,
  due: number,
): Promise<JobRequest> {
  if (requests.includes('run')) return await send(producer, name, id, JSON.stringify({ op: 'run', due }));
  const why =
    members === null
      ? `its group cannot be described, which needs Describe on the group and on ${name}.tasks and ${requestsOf(name)}`
      : members === 0
        ? 'none of its processes is running'
        : 'not all of its processes have reported that they support this, or you may not read their reports';
  const remedy = `see moldau apps describe ${shellWord(name)}`;
  throw new HttpError(409, 'UNSUPPORTED_REQUEST', `the scheduler '${name}' cannot run a job by hand`, why, remedy);
}

/** Whether the scheduler's group has passed the request. It needs Describe on that group. */
export async function isApplied({ admin }: Cluster, scheduler: string, request: JobRequest): Promise<boolean> {
  return (await admin.groupOffsets(scheduler)).some(
    ({ topic, partition, offset }) =>
      topic === requestsOf(scheduler) && partition === request.partition && offset > request.offset,
  );
}

async function send(producer: Producer, scheduler: string, id: string, value: string | null): Promise<JobRequest> {
  const request = { topic: requestsOf(scheduler), key: id, value, [BY_KEY]: true };
  const { partition, offset } = await producer.send(request);
  return { partition, offset };
}
