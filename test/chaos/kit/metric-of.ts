import type { NodeProcess } from '../../kit/clusters/node-process.ts';

/** Returns the value of a metric without labels. Throws if the node does not have it. */
export async function metricOf({ http }: NodeProcess, name: string): Promise<number> {
  const page = await (await fetch(`http://${http}/metrics`)).text();
  const value = new RegExp(`^${name} (\\S+)`, 'm').exec(page)?.[1];
  if (value === undefined) throw new Error(`${http} has no metric ${name}`);
  return Number(value);
}
