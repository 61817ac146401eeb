import type { MoldauError } from '@moldau/core';
import { type DescribedQueue, describedQueue, HttpError, type InflightList, inflightList } from '@moldau/operations';
import { withAges } from '../records/lag-ages.ts';
import type { RequestContext, Route } from './route.ts';

/** The number of records in a response. */
const INFLIGHT_MAX = 200;

export const queueRoutes: readonly Route[] = [
  { method: 'GET', path: 'groups/:group/queue', needs: ['describe', 'group'], handle: describe },
  { method: 'GET', path: 'groups/:group/inflight', needs: ['describe', 'group'], handle: inflight },
];

async function describe(context: RequestContext): Promise<DescribedQueue> {
  const group = context.params.group!;
  const queue = await context.cluster.admin.describeQueue(group, { ages: false }).catch(throwExplained(group));
  const lags = queue.partitions.map((row) => ({ ...row, row, offset: row.startOffset, lagMs: row.oldestAgeMs }));
  const partitions = (await withAges(context, lags)).map(({ row, lagMs }) => ({ ...row, oldestAgeMs: lagMs }));
  return describedQueue({ ...queue, partitions });
}

async function inflight({ cluster, params }: RequestContext): Promise<InflightList> {
  const group = params.group!;
  const records = await cluster.admin.listInflight(group, { limit: INFLIGHT_MAX }).catch(throwExplained(group));
  const [described] = await cluster.admin.describeGroups([group]);
  return inflightList(group, records, described!.members);
}

function throwExplained(group: string): (error: MoldauError) => never {
  return (error) => {
    if (error.error !== 'GROUP_ID_NOT_FOUND') throw error;
    throw new HttpError(404, error.error, `no queue '${group}'`, '', 'see moldau queues list');
  };
}
