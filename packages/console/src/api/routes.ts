import { clusterRoutes } from './cluster.ts';
import { configRoutes } from './configs.ts';
import { eventsRoute } from './events.ts';
import { groupRoutes } from './groups.ts';
import { liveRoute } from './live.ts';
import { moveRoutes } from './moves.ts';
import { produceRoutes } from './produce.ts';
import { recordRoutes } from './records.ts';
import type { Route } from './route.ts';
import { securityRoutes } from './security.ts';
import { topicRoutes } from './topics.ts';

/** All of `api/v1` but `session`, which comes before there is a visitor. The first that fits answers. */
export const routes: readonly Route[] = [
  ...clusterRoutes,
  ...topicRoutes,
  ...configRoutes,
  ...recordRoutes,
  ...produceRoutes,
  ...groupRoutes,
  ...moveRoutes,
  eventsRoute,
  ...securityRoutes,
  liveRoute,
];
