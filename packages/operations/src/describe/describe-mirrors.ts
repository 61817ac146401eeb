import type { MirrorDescription, MirrorTopicDescription } from '@moldau/client';
import { maxOf } from '@moldau/core';
import type { MirrorRow, MirrorTopicRow } from '../shapes/index.ts';

export function mirrorRow(mirror: MirrorDescription): MirrorRow {
  const { name, options, sourceClusterId, securityProtocol, problems, notes } = mirror;
  const topics = mirror.topics.map(mirrorTopicRow);
  return { name, source: options.bootstrapServers, sourceClusterId, securityProtocol, topics, problems, notes };
}

export function mirrorTopicRow({ name, sourceName, state, partitions }: MirrorTopicDescription): MirrorTopicRow {
  const known = (values: number[]) => (state === 'promoted' || values.includes(-1) ? undefined : values);
  const lagMs = known(partitions.map((partition) => partition.lagMs));
  const faulty = partitions.filter(({ fault }) => fault !== '');
  const shown = faulty[0] ?? partitions.find(({ message }) => message !== '');
  return {
    name,
    sourceName,
    state,
    partitions: partitions.length,
    lagRecords: known(partitions.map(({ lagRecords }) => lagRecords))?.reduce((sum, lag) => sum + lag, 0) ?? null,
    lagMs: lagMs === undefined ? null : maxOf(lagMs, 0),
    lateRecords: partitions.reduce((sum, { lateRecords }) => sum + Math.max(0, lateRecords), 0),
    faults: [...new Set(faulty.map(({ fault }) => fault))],
    message: shown === undefined ? '' : `${name}-${shown.partition}: ${shown.message}`,
  };
}
