import type { ClusterDescription, LogDirDescription } from '@moldau/client';
import type { LostBroker } from './client/lost-brokers.ts';
import { sharesRack } from './shared-rack.ts';
import { formatByteSize } from './terminal/byte-size.ts';

export interface Examined extends Pick<ClusterDescription, 'brokers' | 'topics'> {
  readonly hasController: boolean;
  readonly lost: readonly LostBroker[];
  readonly disks: readonly LogDirDescription[];
}

/** A broker keeps the last of its disk for metadata, and takes no records any more while there is room left. */
const ROOM_BYTES = 1e9;
const ROOM_SHARE = 0.1;
const NAMES_MAX = 5;

/** What makes trouble in a cluster: a line each, with what to do. */
export function findingsOf({ hasController, brokers, lost, topics, disks }: Examined): string[] {
  const partitions = topics.flatMap(({ name, partitions }) =>
    partitions.map((partition) => ({ ...partition, name: `${name}-${partition.partition}` })),
  );
  const leaderless = partitions.filter(({ leader }) => leader < 0);
  const behind = partitions.filter(({ leader, isr, replicas }) => leader >= 0 && isr.length < replicas.length);
  const crowded = partitions.filter(({ replicas, removing }) =>
    sharesRack(
      replicas.filter((id) => !removing.includes(id)),
      brokers,
    ),
  );
  return [
    !hasController && 'no active controller: start more of the controllers; until then other nodes may be down, too',
    ...brokers
      .filter(({ state }) => state !== 'active')
      .map(({ id, state }) => `broker ${id} is ${state}: start it, or see its log`),
    ...lost.map(
      ({ id, address, reason }) =>
        `broker ${id} tells clients to connect to ${address}, which fails from here (${reason}): set its advertised.listeners to where they reach it`,
    ),
    ...disks.filter(isFull).map(describeFull),
    leaderless.length > 0 &&
      `without a leader: ${some(leaderless)}: start the brokers that hold them, which moldau topics describe names`,
    behind.length > 0 && `not all replicas in sync: ${some(behind)}: moldau topics describe --replicas shows which`,
    crowded.length > 0 &&
      `two replicas in one rack while another has none: ${some(crowded)}: moldau reassign balance brings them apart`,
  ].filter((finding) => finding !== false);
}

function isFull({ totalBytes, usableBytes }: LogDirDescription): boolean {
  return usableBytes >= 0 && usableBytes < Math.min(ROOM_BYTES, totalBytes * ROOM_SHARE);
}

function describeFull({ broker, path, totalBytes, usableBytes }: LogDirDescription): string {
  const left = `${formatByteSize(usableBytes)} of ${formatByteSize(totalBytes)} left for ${path}`;
  return `the disk of broker ${broker} is full, ${left}: make room there, or lower retention.ms; without room it takes no records`;
}

/** A cluster may have thousands of them, for one reason. */
function some(found: readonly { readonly name: string }[]): string {
  const names = found.slice(0, NAMES_MAX).map(({ name }) => name);
  return `${names.join(', ')}${found.length > NAMES_MAX ? ` and ${found.length - NAMES_MAX} more` : ''}`;
}
