import {
  Errors,
  errorInfo,
  mapConcurrently,
  maxOf,
  pushAll,
  type TopicConfiguration,
  topicSettings,
  type Uuid,
  uuidFromBytes,
} from '@moldau/core';
import { type ClusterImage, drawRemoteId, isDrill, type RemotePointer } from '@moldau/metadata';
import { topicConfiguration } from '@moldau/replication';
import { type messages, methods } from '@moldau/rpc';
import { isRemoteId } from '../format/object-keys.ts';
import { RemoteError } from '../remote-error.ts';
import { REQUESTS_AT_ONCE } from '../store/remote-store.ts';
import { storedPartitions } from '../store/stored-objects.ts';
import type { Tier } from '../tier.ts';
import { callController } from '../tiering-host.ts';
import { type FoundPartition, findPartition, MANIFEST_MISSING } from './find-partition.ts';
import { borrowersOf } from './list-stored-topics.ts';
import { type ManifestFacts, newestDescription } from './manifest-facts.ts';

const RETENTION = ['retention.ms', 'retention.bytes'] as const;
const IMAGE_WAIT_MS = 100;
const IMAGE_WAITS_MAX = 50;

/** Creates a topic from the manifests of a prefix. It reads the store, and writes only to the metadata. */
export async function restoreTopic(
  { store, host, lifetime }: Tier,
  request: messages.client.RestoreTopicRequest,
  requestId: Buffer,
): Promise<Partial<messages.client.RestoreTopicResponse>> {
  const { remoteId: sourceId, takeOver, skipDamaged, validateOnly } = request;
  if (!isRemoteId(sourceId)) throw unknownPrefix(sourceId);
  if (takeOver) checkIsNoDrill(host.clusterId);
  const found = await mapConcurrently(await storedPartitions(store, sourceId), REQUESTS_AT_ONCE, (partition) =>
    findPartition(store, sourceId, partition),
  );
  const manifests = found.flatMap(({ chosen }) => chosen?.manifest ?? []);
  const topic = newestDescription(manifests);
  const partitions = withAbsent(found, topic?.partitions ?? 0, manifests);
  const damaged = skipDamaged ? undefined : [...partitions, ...found].find(({ damage }) => damage !== undefined);
  if (damaged !== undefined)
    throw new RemoteError(
      `partition ${damaged.partition} is damaged: ${damaged.damage}; put the objects back, or restore what is left with --skip-damaged`,
      Errors.CORRUPT_MESSAGE,
    );
  if (topic === undefined) throw unknownPrefix(sourceId);
  const name = request.name || topic.name;
  const defaults = topicConfiguration(host.image, host.nodeId, host.configuration, name);
  const { configs, replacedConfigs } = restoredConfigs(topic.configs, defaults);
  const inheritedIds = takeOver ? [sourceId, ...inheritable(host.image, manifests)] : [];
  const usedIds = new Set([sourceId, ...manifests.flatMap(({ remoteIds }) => remoteIds)]);
  const warnings = [...partitionWarnings(name, partitions), ...drillWarnings(host.image, name, inheritedIds)];
  pushAll(warnings, configWarnings(name, topic.configs, configs));
  const remoteId = drawRemoteId(host.random);
  const intact = new Set(found.flatMap(({ partition, chosen, damage }) => (chosen && !damage ? partition : [])));
  const response = await callController(host, lifetime, methods.Controller.RestoreRemoteTopic, {
    name,
    partitions: topic.partitions,
    replicationFactor: request.replicationFactor || topic.replicationFactor,
    configs,
    remoteId,
    sourceId,
    intactPartitions: [...intact],
    borrowedIds: [...usedIds.difference(new Set(inheritedIds))],
    inheritedIds,
    storedName: topic.name,
    leaderEpoch: maxOf(found.map(({ leaderEpoch }) => leaderEpoch)) + 1,
    pointers: found.flatMap(({ chosen }) => chosen?.pointer ?? []),
    validateOnly,
    requestId,
  });
  if (response === undefined)
    throw new RemoteError(
      'no active controller responds; start a majority of the voters, and upgrade all nodes',
      Errors.NOT_CONTROLLER,
    );
  if (response.error !== Errors.NONE) throw new RemoteError(response.message, errorInfo(response.error).code);
  // The controller prefers the committed pointers of a source that is still in use here.
  const applied = validateOnly ? undefined : await appliedRemoteId({ host, lifetime }, remoteId, requestId);
  if (!validateOnly && applied === undefined && host.image.remote.ownerOf(sourceId) !== undefined)
    warnings.push(
      `the metadata of broker ${host.nodeId} lags, so the offsets of '${name}' may differ from those shown`,
    );
  const committed = ({ partition }: FoundPartition) =>
    intact.has(partition) ? host.image.remote.pointerIn(applied ?? sourceId, partition) : undefined;
  const restored = partitions.map((each) => restoredPartition(each, committed(each)));
  return { name, partitions: restored, replacedConfigs, warnings };
}

function checkIsNoDrill(clusterId: Uuid): void {
  if (isDrill(clusterId))
    throw new RemoteError(
      'this cluster is a restore drill, which takes over no objects; omit --take-over',
      Errors.POLICY_VIOLATION,
    );
}

/**
 * Returns the new topic's remote id if the topic reaches this broker's image soon. The controller waits only briefly for
 * a broker that lags. The id differs from `drawn` if an earlier attempt of the client has restored the topic.
 */
async function appliedRemoteId(
  { host, lifetime }: Pick<Tier, 'host' | 'lifetime'>,
  drawn: Uuid,
  requestId: Buffer,
): Promise<Uuid | undefined> {
  for (let waits = 0; ; waits++) {
    const completed = host.image.completedRequests.get(uuidFromBytes(requestId));
    const remoteId = completed === undefined ? drawn : uuidFromBytes(completed.response);
    if (host.image.remote.ownerOf(remoteId) !== undefined) return remoteId;
    if (waits === IMAGE_WAITS_MAX) return undefined;
    await lifetime.sleep(IMAGE_WAIT_MS);
  }
}

export function unknownPrefix(remoteId: string): RemoteError {
  return new RemoteError(
    `the store has no topic with the id '${remoteId}'; moldau storage list shows the ids`,
    Errors.RESOURCE_NOT_FOUND,
  );
}

/** All partitions of the topic. One without a manifest is damaged if another manifest says that it had one. */
function withAbsent(
  found: readonly FoundPartition[],
  count: number,
  manifests: readonly ManifestFacts[],
): FoundPartition[] {
  const byPartition = new Map(found.map((each) => [each.partition, each]));
  const stored = maxOf(manifests.map(({ lineage }) => lineage.storedPartitions));
  return Array.from({ length: count }, (_, partition) => {
    const { leaderEpoch = 0, chosen, damage } = byPartition.get(partition) ?? {};
    const isLost = chosen === undefined && partition < stored;
    return { partition, leaderEpoch, chosen, damage: damage ?? (isLost ? MANIFEST_MISSING : undefined) };
  });
}

/** The earlier prefixes that the source had taken over, and not merely borrowed, unless this cluster has them already. */
function inheritable({ remote }: ClusterImage, manifests: readonly ManifestFacts[]): Uuid[] {
  const recorded = new Set(manifests.flatMap(({ lineage }) => lineage.inheritedIds));
  return [...recorded].filter((id) => remote.ownerOf(id) === undefined && !remote.deletions.has(id));
}

function drillWarnings(image: ClusterImage, name: string, inheritedIds: readonly Uuid[]): string[] {
  return borrowersOf(image, inheritedIds).map(
    (drill) =>
      `topic '${drill}' borrows objects that the retention or the deletion of '${name}' now removes; delete it if it was a drill`,
  );
}

function partitionWarnings(name: string, partitions: readonly FoundPartition[]): string[] {
  const absent = partitions.flatMap(({ partition, chosen, damage }) => (chosen || damage ? [] : partition));
  if (absent.length === 0) return [];
  const which = `${absent.length === 1 ? 'partition' : 'partitions'} ${absent.join(', ')}`;
  return [
    `the store has no manifest for ${which} of '${name}', so no records are restored there; that is right if none were uploaded, but not if this is an incomplete copy of the bucket`,
  ];
}

function configWarnings(
  name: string,
  stored: Readonly<Record<string, string>>,
  restored: ReadonlyMap<string, string>,
): string[] {
  const omitted = Object.entries(stored)
    .flatMap((config) => (restored.has(config[0]) ? [] : config.join('=')))
    .filter((config) => config !== 'remote.log.copy.disable=false');
  return omitted.length === 0 ? [] : [`topic '${name}' is restored without ${omitted.join(', ')}`];
}

function restoredPartition(
  { partition, chosen, damage = '' }: FoundPartition,
  committed: RemotePointer | undefined,
): messages.client.RestoredPartition {
  const { startOffset = 0, endOffset = 0, bytes = 0 } = committed ?? chosen?.pointer ?? {};
  return { partition, startOffset, endOffset, bytes, skippedOffsets: chosen?.skippedOffsets ?? 0, damage };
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
    if (configs.has(name)) replacedConfigs.set(name, value);
    if (value !== '-1' && (configs.get(local) ?? String(defaults[local])) === '-2') configs.set(local, value);
    configs.set(name, '-1');
  }
  configs.delete('remote.log.copy.disable');
  configs.set('remote.storage.enable', 'true');
  return { configs, replacedConfigs };
}
