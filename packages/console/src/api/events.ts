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
  answer: ({ node, visitor, query }) => {
    const fields = { before: optional(whole(0, Number.MAX_SAFE_INTEGER)), limit: optional(whole(1, LIMIT_MAX)) };
    const { before, limit = LIMIT } = readQuery(query, fields);
    const judged = new Map<string, boolean>();
    const mayDescribe = (topic: string) => {
      if (!judged.has(topic)) judged.set(topic, visitor.may('describe', 'topic', topic));
      return judged.get(topic)!;
    };
    return listEvents(decisionLogOf(node), node.image, { before, limit, mayDescribe });
  },
};
