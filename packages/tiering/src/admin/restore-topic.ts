import { Errors, errorInfo, maxOf, type Offset, type TopicConfiguration, topicSettings } from '@moldau/core';
import { drawRemoteId } from '@moldau/metadata';
import { topicConfiguration } from '@moldau/replication';
import { type messages, methods } from '@moldau/rpc';
import { isRemoteId } from '../format/object-keys.ts';
import { RemoteError } from '../remote-error.ts';
import { mapConcurrently } from '../slots.ts';
import type { Tier } from '../tier.ts';
import { callController } from '../tiering-host.ts';
import { type FoundPartition, findPartition } from './find-partition.ts';
import { newestDescription, REQUESTS_AT_ONCE, storedPartitions } from './list-stored-topics.ts';

const RETENTION = ['retention.ms', 'retention.bytes'] as const;

/** Creates a topic from the manifests of a prefix. It reads the store, and writes only to the metadata. */
export async function restoreTopic(
  { store, host, lifetime }: Tier,
  request: messages.client.RestoreTopicRequest,
): Promise<Partial<messages.client.RestoreTopicResponse>> {
  const { remoteId: sourceId, takeOver, skipDamaged, validateOnly } = request;
  if (!isRemoteId(sourceId)) throw unknownPrefix(sourceId);
  const found = await mapConcurrently(await storedPartitions(store, sourceId), REQUESTS_AT_ONCE, (partition) =>
    findPartition(store, sourceId, partition),
  );
  const damaged = skipDamaged ? undefined : found.find(({ damage }) => damage !== undefined);
  if (damaged !== undefined)
    throw new RemoteError(
      `partition ${damaged.partition} is damaged: ${damaged.damage}; put the objects back, or restore what is left with --skip-damaged`,
      Errors.CORRUPT_MESSAGE,
    );
  const manifests = found.flatMap(({ chosen }) => chosen?.manifest ?? []);
  const topic = newestDescription(manifests);
  if (topic === undefined) throw unknownPrefix(sourceId);
  const name = request.name || topic.name;
  const defaults = topicConfiguration(host.image, host.nodeId, host.configuration, name);
  const { configs, replacedConfigs } = restoredConfigs(topic.configs, defaults);
  const earlierIds = [...new Set(manifests.flatMap(({ remoteIds }) => remoteIds))].filter((id) => id !== sourceId);
  const pointers = found.flatMap(({ partition, chosen }) => (chosen === undefined ? [] : pointerOf(partition, chosen)));
  const response = await callController(host, lifetime, methods.Controller.RestoreRemoteTopic, {
    name,
    partitions: topic.partitions,
    replicationFactor: request.replicationFactor || topic.replicationFactor,
    configs,
    remoteId: drawRemoteId(host.random),
    // The source itself may only have borrowed the earlier prefixes, so they are never taken over with it.
    borrowedIds: takeOver ? earlierIds : [sourceId, ...earlierIds],
    inheritedIds: takeOver ? [sourceId] : [],
    leaderEpoch: maxOf(found.map(({ leaderEpoch }) => leaderEpoch)) + 1,
    pointers,
    validateOnly,
  });
  if (response === undefined)
    throw new RemoteError(
      'no active controller responds; start a majority of the voters, and upgrade all nodes',
      Errors.NOT_CONTROLLER,
    );
  if (response.error !== Errors.NONE) throw new RemoteError(response.message, errorInfo(response.error).code);
  const byPartition = new Map(found.map((each) => [each.partition, each]));
  const partitions = Array.from({ length: topic.partitions }, (_, partition) => {
    const { chosen, damage = '' } = byPartition.get(partition) ?? {};
    const { manifest, startOffset = 0 as Offset } = chosen ?? {};
    const { endOffset = 0, startOffset: storedStart = 0 } = manifest ?? {};
    const bytes = manifest?.summary(startOffset).bytes ?? 0;
    return { partition, startOffset, endOffset, bytes, skippedOffsets: startOffset - storedStart, damage };
  });
  return { name, partitions, replacedConfigs };
}

export function unknownPrefix(remoteId: string): RemoteError {
  return new RemoteError(
    `the store has no topic with the id '${remoteId}'; moldau storage list shows the ids`,
    Errors.RESOURCE_NOT_FOUND,
  );
}

function pointerOf(
  partition: number,
  { key, manifest, startOffset }: NonNullable<FoundPartition['chosen']>,
): messages.peer.RemotePointer {
  const { endOffset, lastEpoch, crc: manifestCrc } = manifest;
  return {
    partition,
    version: 1,
    startOffset,
    endOffset,
    lastEpoch,
    ...manifest.summary(startOffset),
    manifestKey: key,
    manifestCrc,
  };
}

/** The old retention would expire an old backup at once, so it goes on to limit only what the brokers keep. */
function restoredConfigs(
  stored: Readonly<Record<string, string>>,
  defaults: TopicConfiguration,
): Record<'configs' | 'replacedConfigs', Map<string, string>> {
  const configs = new Map(Object.entries(stored).filter(([name]) => Object.hasOwn(topicSettings, name)));
  const replacedConfigs = new Map<string, string>();
  for (const name of RETENTION) {
    const local = `local.${name}` as const;
    const value = configs.get(name) ?? String(defaults[name]);
    if (value !== '-1' && configs.has(name)) replacedConfigs.set(name, value);
    if (value !== '-1' && (configs.get(local) ?? String(defaults[local])) === '-2') configs.set(local, value);
    configs.set(name, '-1');
  }
  configs.delete('remote.log.copy.disable');
  configs.set('remote.storage.enable', 'true');
  return { configs, replacedConfigs };
}
