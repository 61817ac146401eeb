import { applicationRoutes } from './applications.ts';
import { clusterRoutes } from './cluster.ts';
import { configRoutes } from './configs.ts';
import { consequencesRoute } from './consequences.ts';
import { eventsRoute } from './events.ts';
import { groupRoutes } from './groups.ts';
import { jobRoutes } from './jobs.ts';
import { liveRoute } from './live.ts';
import { produceRoutes } from './produce.ts';
import { queueRoutes } from './queues.ts';
import { reassignmentRoutes } from './reassignments.ts';
import { recordRoutes } from './records.ts';
import type { Route } from './route.ts';
import { schemasRoute } from './schemas.ts';
import { securityRoutes } from './security.ts';
import { subjectRoutes } from './subjects.ts';
import { topicRoutes } from './topics.ts';

/** All routes of `api/v1` except `session`, which is handled before authentication. The first match wins. */
export const routes: readonly Route[] = [
  ...clusterRoutes,
  ...topicRoutes,
  schemasRoute,
  ...subjectRoutes,
  ...configRoutes,
  ...recordRoutes,
  ...produceRoutes,
  ...groupRoutes,
  ...queueRoutes,
  ...applicationRoutes,
  ...jobRoutes,
  consequencesRoute,
  ...reassignmentRoutes,
  eventsRoute,
  ...securityRoutes,
  liveRoute,
];
