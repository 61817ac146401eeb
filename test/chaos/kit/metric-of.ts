import type { NodeProcess } from '../../kit/clusters/node-process.ts';

/** Returns the value of a metric without labels. Throws if the node does not have it. */
export async function metricOf({ http }: NodeProcess, name: string): Promise<number> {
  return metricIn(await (await fetch(`http://${http}/metrics`)).text(), name);
}

/** Like `metricOf`, for a page that was already fetched. */
export function metricIn(page: string, name: string): number {
  const value = new RegExp(`^${name} (\\S+)`, 'm').exec(page)?.[1];
  if (value === undefined) throw new Error(`the node has no metric ${name}`);
  return Number(value);
}
