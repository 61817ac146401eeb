import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { get as getSecured } from 'node:https';
import { text } from 'node:stream/consumers';
import type { NodeProcess } from '../kit/clusters/node-process.ts';
import { metricsSecurity, SECURED } from './secured.ts';

/** The number of requests for each API and version. A key looks like `Fetch 11`. */
export type RequestCounts = ReadonlyMap<string, number>;

/** Reads the request counts from the metrics of the nodes. */
export async function countRequests(nodes: readonly Pick<NodeProcess, 'http'>[]): Promise<RequestCounts> {
  const counts = new Map<string, number>();
  for (const { http } of nodes) {
    const page = await metricsPage(http);
    for (const [, api, version, count] of page.matchAll(/^moldau_requests\{api="(\w+)",version="(\d+)"\} (\d+)/gm))
      counts.set(`${api} ${version}`, (counts.get(`${api} ${version}`) ?? 0) + Number(count));
  }
  return counts;
}

/** `secured` is the cluster's directory if the cluster is secured. */
export async function metricsPage(http: string, secured = process.env[SECURED]): Promise<string> {
  // Use a new connection, because the node may have restarted since the last request.
  const request =
    secured === undefined
      ? get(`http://${http}/metrics`, { agent: false })
      : getSecured(`https://${http}/metrics`, { agent: false, ...metricsSecurity(secured) });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  return text(response);
}

/** Returns the requests between two counts. The result is accurate only if no node restarted in between. */
export function requestsBetween(before: RequestCounts, after: RequestCounts): RequestCounts {
  const more = [...after].map(([request, count]) => [request, count - (before.get(request) ?? 0)] as const);
  return new Map(more.filter(([, count]) => count !== 0));
}

/** Returns the highest version of each API among the requests. */
export function highestVersions(requests: RequestCounts): Map<string, number> {
  const versions = new Map<string, number>();
  for (const request of requests.keys()) {
    const [api, version] = request.split(' ') as [string, string];
    versions.set(api, Math.max(versions.get(api) ?? 0, Number(version)));
  }
  return versions;
}
