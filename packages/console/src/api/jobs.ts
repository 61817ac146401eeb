import type { JobPage, JobRequest, WaitingJob } from '@moldau/operations';
import { cancelJob, changelogOf, describeApplication, noScheduler, requestsOf, runJob } from '@moldau/operations';
import { topicNamed } from '../cache/visible-cluster.ts';
import { readJobs } from '../records/read-jobs.ts';
import { withLookup } from './application-lookup.ts';
import { openProducer } from './produce.ts';
import { optional, readBody, readQuery, text, whole } from './read-json.ts';
import type { RequestContext, Route } from './route.ts';

const LIMIT = 50;
const LIMIT_MAX = 200;
const JOBS = 'applications/:group/jobs';

export const jobRoutes: readonly Route[] = [
  { method: 'GET', path: JOBS, needs: 'own', handle: list },
  { method: 'GET', path: `${JOBS}/:job`, needs: 'own', handle: get },
  { method: 'DELETE', path: `${JOBS}/:job`, needs: 'own', handle: cancel },
  { method: 'POST', path: `${JOBS}/:job/run`, needs: 'own', handle: run },
];

function list(context: RequestContext): Promise<JobPage> {
  const fields = { after: optional(text), limit: optional(whole(1, LIMIT_MAX)) };
  const { after, limit = LIMIT } = readQuery(context.query, fields, ['after']);
  const query = { after, limit, now: context.node.clock.wall() };
  return readJobs(context, context.params.group!, 'list', (index, log) => index.list(log, query));
}

function get(context: RequestContext): Promise<WaitingJob> {
  const { group, job } = context.params;
  return readJobs(context, group!, 'one', (index, log) => index.get(log, job!));
}

async function cancel(context: RequestContext): Promise<JobRequest> {
  const scheduler = authorizeRequest(context);
  return await cancelJob(await openProducer(context, [requestsOf(scheduler)]), scheduler, context.params.job!);
}

async function run(context: RequestContext): Promise<JobRequest> {
  const scheduler = authorizeRequest(context);
  const { due } = readBody(context.body, { due: whole(0, Number.MAX_SAFE_INTEGER) });
  const application = await withLookup(context, (lookup) => describeApplication(lookup, scheduler));
  return await runJob(await openProducer(context, [requestsOf(scheduler)]), application, context.params.job!, due);
}

/** Returns the scheduler's name. The changelog shows that the topic of requests is not one of the user's own. */
function authorizeRequest({ node, user, params }: RequestContext): string {
  const scheduler = params.group!;
  const [requests, changelog] = [requestsOf(scheduler), changelogOf(scheduler)];
  user.authorize('write', 'topic', requests);
  if (user.may('describe', 'topic', changelog) && !node.image.topicNamed(changelog)) throw noScheduler(scheduler);
  topicNamed(node, requests);
  return scheduler;
}
