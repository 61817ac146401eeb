import { SCHEMAS_TOPIC } from '@moldau/core';
import { internalReplication } from './internal-replication.ts';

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

/** Whether an operator may change this config of the registry's topic. */
export function isTunableSchemasConfig(name: string): boolean {
  return /^(?:min\.insync\.replicas|segment\..+|min\.cleanable\.dirty\.ratio|.+\.throttled\.replicas)$/.test(name);
}
