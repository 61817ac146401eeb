import { type Configuration, isGiven } from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import {
  awaitsLateFounders,
  type ClusterImage,
  hasOperations,
  OPERATIONS_VERSION,
  ResourceType,
} from '@moldau/metadata';
import type { Decision } from '../decision.ts';

const MODE = 'balancer.mode';

/**
 * Adds `balancer.mode=heal` to a decision that raises an existing cluster to level 1, unless an operator has chosen a
 * mode. Its replicas were placed by hand and are not pinned, so they must not be evened out without consent.
 */
export function withUpgradedMode<Response>(
  decision: Decision<Response>,
  image: ClusterImage,
  configuration: Configuration,
): Decision<Response> {
  if (hasOperations(image) || image.topics.size === 0 || !decision.records.some(raisesLevel)) return decision;
  if (awaitsLateFounders(image) || isGiven(configuration, MODE) || decision.records.some(setsMode)) return decision;
  const setting = { resourceType: ResourceType.BROKER, resourceName: '', name: MODE, value: 'heal' };
  return { ...decision, records: [...decision.records, metadataRecord('ConfigRecord', setting)] };
}

function raisesLevel(record: MetadataRecord): boolean {
  return record.type === 'FeatureLevelRecord' && record.name === OPERATIONS_VERSION && record.featureLevel > 0;
}

function setsMode(record: MetadataRecord): boolean {
  return record.type === 'ConfigRecord' && record.name === MODE;
}
