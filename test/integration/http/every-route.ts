import { routes } from '../../../packages/console/src/api/routes.ts';

export interface Call {
  /** As in the route table, such as `GET topics/:topic`. */
  readonly route: string;
  readonly line: string;
  readonly body: unknown;
  readonly changes: boolean;
}

/** A request for every route, about this topic and group, that is complete enough to reach the authorization check. */
export function everyRoute(topic: string, group: string): Call[] {
  const names: Readonly<Record<string, string>> = {
    topic,
    group,
    subject: `${topic}-value`,
    version: '1',
    job: 'id',
    user: 'eve',
    role: 'ops',
    id: '1',
    broker: '1',
    partition: '0',
    offset: '0',
  };
  const bodies: Readonly<Record<string, unknown>> = {
    'POST topics': { name: topic },
    'POST consequences': { action: 'delete-topics', names: [topic] },
    'POST redrive': { topic, to: 'elsewhere' },
  };
  const queries: Readonly<Record<string, string>> = {
    'GET topics/figures': `?names=${topic}`,
    'GET live': '?views=cluster,brokers,figures,groups,reassignments',
  };
  return routes.map(({ method, path, changesNothing }) => {
    const route = `${method} ${path}`;
    const line = route.replace(/:(\w+)/g, (_, name: string) => names[name]!) + (queries[route] ?? '');
    return {
      route,
      line,
      body: method === 'GET' ? undefined : (bodies[route] ?? {}),
      changes: method !== 'GET' && !changesNothing,
    };
  });
}
