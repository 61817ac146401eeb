import type { LeaderEpoch, NodeId, Offset, Timestamp, Uuid } from '@moldau/core';
import { decodeControlRecords, encodeControlBatch } from '@moldau/records';
import { peerAddress, peerEndpoint } from './peer-address.ts';

/** A member of the metadata quorum. Its key is the node id with the directory id; the address is a hint (R22). */
export interface QuorumVoter {
  readonly id: NodeId;
  readonly directoryId: Uuid;
  /** The address of its peer listener, as host:port. */
  readonly address: string;
}

/** Encodes a control batch with one VotersRecord (KIP-853). */
export function encodeVotersBatch(
  voters: readonly QuorumVoter[],
  timestamp: Timestamp,
  position: { readonly baseOffset?: Offset; readonly leaderEpoch?: LeaderEpoch } = {},
): Buffer {
  return encodeControlBatch({
    type: 'kraft-voters',
    voters: voters.map(({ id, directoryId, address }) => ({
      voterId: id,
      voterDirectoryId: directoryId,
      endpoints: address === '' ? [] : [peerEndpoint(address)],
      kRaftVersionFeature: { minSupportedVersion: 0, maxSupportedVersion: 1 },
    })),
    timestamp,
    ...position,
  });
}

/** Returns the voters in a control batch, or undefined if it holds no VotersRecord. */
export function decodeVotersBatch(batch: Buffer, at = 0): QuorumVoter[] | undefined {
  const record = decodeControlRecords(batch, at).find((one) => one.type === 'kraft-voters');
  return record?.voters.map((voter) => ({
    id: voter.voterId,
    directoryId: voter.voterDirectoryId,
    address: peerAddress(voter) ?? '',
  }));
}
