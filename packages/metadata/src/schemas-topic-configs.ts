import { SCHEMAS_TOPIC } from '@moldau/core';
import type { ClusterImage } from './cluster-image.ts';
import { internalReplication } from './internal-replication.ts';
import type { Mirror } from './mirror-image.ts';

export const SCHEMAS_RECORD_BYTES_MAX = 4 * 1024 * 1024;

/** The registry depends on these values, so they do not follow the cluster's defaults. */
const FIXED_CONFIGS: Readonly<Record<string, string>> = {
  'cleanup.policy': 'compact',
  'compression.type': 'producer',
  // Ten years. A mirror that resumes inside a transaction still finds its marker.
  'delete.retention.ms': '315360000000',
  'log.durability': 'fsync',
  'max.message.bytes': String(SCHEMAS_RECORD_BYTES_MAX),
  'message.timestamp.type': 'LogAppendTime',
  'segment.bytes': String(4 * SCHEMAS_RECORD_BYTES_MAX),
  'unclean.leader.election.enable': 'false',
};

export const OWNED_BY_REGISTRY = `only the schema registry may create, write or change the topic ${SCHEMAS_TOPIC}`;

/** The registry's topic is replicated like `__transaction_state`. */
export function schemasTopicSpec(node: Parameters<typeof internalReplication>[0]): {
  readonly replicationFactor: number;
  readonly configs: Readonly<Record<string, string>>;
} {
  return {
    replicationFactor: internalReplication(node, 'transaction.state.log.replication.factor'),
    configs: {
      ...FIXED_CONFIGS,
      'min.insync.replicas': String(internalReplication(node, 'transaction.state.log.min.isr')),
    },
  };
}

/** False for a topic of that name that a client has created under an earlier version. */
export function hasSchemasConfigs(configs: ReadonlyMap<string, string>): boolean {
  return ['cleanup.policy', 'delete.retention.ms'].every((name) => configs.get(name) === FIXED_CONFIGS[name]);
}

/** A pattern such as `.*` does not count, because it does not show that the source has such a topic. */
export function namesSchemasTopic({
  prefix,
  topics,
  excludedTopics,
}: Pick<Mirror, 'prefix' | 'topics' | 'excludedTopics'>): 'included' | 'excluded' | undefined {
  if (prefix !== '' || excludedTopics.includes(SCHEMAS_TOPIC)) return 'excluded';
  return topics.includes(SCHEMAS_TOPIC) ? 'included' : undefined;
}

/** Explains why the registry is read-only, if this mirror names its topic and has not created it. */
export function missingSchemasProblem(image: ClusterImage, mirror: Mirror): string | undefined {
  if (namesSchemasTopic(mirror) !== 'included' || image.topicNamed(SCHEMAS_TOPIC) !== undefined) return undefined;
  return `mirror '${mirror.name}' has not copied ${SCHEMAS_TOPIC}, so the schema registry here is read-only; to give the source's schemas up, delete the mirror or exclude that topic, and run moldau schemas skip-ids before producers start`;
}

/** Whether an operator may change this config of the registry's topic. */
export function isTunableSchemasConfig(name: string): boolean {
  return /^(?:min\.insync\.replicas|segment\.ms|min\.cleanable\.dirty\.ratio|.+\.throttled\.replicas)$/.test(name);
}
