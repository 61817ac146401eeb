import { decisionLogOf } from '../events/decision-log.ts';
import { listEvents } from '../events/list-events.ts';
import { optional, readQuery, whole } from './read-json.ts';
import type { Route } from './route.ts';

const LIMIT = 50;
const LIMIT_MAX = 1000;

export const eventsRoute: Route = {
  method: 'GET',
  path: 'events',
  needs: ['describe', 'cluster'],
  handle: ({ node, user, query }) => {
    const fields = { before: optional(whole(0, Number.MAX_SAFE_INTEGER)), limit: optional(whole(1, LIMIT_MAX)) };
    const { before, limit = LIMIT } = readQuery(query, fields);
    const decisions = new Map<string, boolean>();
    const mayDescribe = (topic: string) => {
      if (!decisions.has(topic)) decisions.set(topic, user.may('describe', 'topic', topic));
      return decisions.get(topic)!;
    };
    return listEvents(decisionLogOf(node), node.image, { before, limit, mayDescribe });
  },
};
