import type { NodeId, Uuid } from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';

/** The record that reserves a node id for good, for the directory that it was assigned to. It needs `operations.version` 1. */
export function usedNodeIdRecord(nodeId: NodeId, directoryId: Uuid): MetadataRecord {
  return metadataRecord('NoOpRecord', { usedNodeId: { nodeId, directoryId } });
}
