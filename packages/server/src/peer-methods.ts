import { methods } from '@moldau/rpc';

export function pathsOf(service: Readonly<Record<string, { readonly path: string }>>): string[] {
  return Object.values(service).map(({ path }) => path);
}

const { Broker, Participants, Replication, Shares } = methods;

/** The paths of the methods by which a node changes the partitions of another. */
export const partitionMethods: ReadonlySet<string> = new Set([
  ...[Replication, Participants, Shares].flatMap(pathsOf),
  Broker.Forward.path,
  Broker.HandOver.path,
]);
