import { type ErrorCode, Errors, type Random, type Uuid } from '@moldau/core';
import type { MembershipOptions } from '../quorum-ports.ts';
import type { RaftLogView } from '../raft-log.ts';

interface QuorumView {
  readonly settings: { readonly membership?: MembershipOptions | undefined };
  readonly log: RaftLogView;
}

export type QuorumIdOrigin = 'founding' | 'migration' | 'recovery';

/** A quorum id begins with its origin. The other 16 characters are random. */
const prefixes: Readonly<Record<QuorumIdOrigin, string>> = {
  founding: 'found-',
  migration: 'migra-',
  recovery: 'recov-',
};

/** What a node without a quorum id sends. An older version sends nothing. */
export const NO_QUORUM_ID = 'none';

/** Draws the id that distinguishes one history of the metadata log from all others with the same cluster id (R24). */
export function newQuorumId(origin: QuorumIdOrigin, random: Pick<Random, 'uuid'>): Uuid {
  const prefix = prefixes[origin];
  return `${prefix}${random.uuid().slice(prefix.length)}` as Uuid;
}

export function quorumIdOrigin(quorumId: string): QuorumIdOrigin {
  if (quorumId.startsWith(prefixes.migration)) return 'migration';
  return quorumId.startsWith(prefixes.recovery) ? 'recovery' : 'founding';
}

/** The `quorumId` field of this node's messages. */
export function quorumIdField({ settings: { membership } }: QuorumView): { quorumId?: string } {
  return membership === undefined ? {} : { quorumId: membership.quorumId() ?? NO_QUORUM_ID };
}

/** The sender's quorum id, from the `quorumId` field of a message. */
export function sentQuorumId(field: string | undefined): Uuid | undefined {
  return field && field !== NO_QUORUM_ID ? (field as Uuid) : undefined;
}

/**
 * Why a message with this `quorumId` field must be rejected before anything is learned from it. Only a migration adds
 * an id to a history that had none, so only such an id is compatible with no id (R24). An older version would ignore a
 * VotersRecord and count the wrong majority (R26).
 */
export function historyMismatch(quorum: QuorumView, field: string | undefined): ErrorCode | undefined {
  const { membership } = quorum.settings;
  if (membership === undefined) return undefined;
  if (!field && quorum.log.voterHistory.latest !== undefined) return Errors.UNSUPPORTED_VERSION;
  return isSameHistory(membership.quorumId(), sentQuorumId(field)) ? undefined : Errors.INCONSISTENT_CLUSTER_ID;
}

/** Whether a `quorumId` field shows another history than `own`. The empty field of an older version shows nothing. */
export function isForeignHistory(own: Uuid | undefined, field: string): boolean {
  return field !== '' && !isSameHistory(own, sentQuorumId(field));
}

/** A cluster of an older version has no quorum id, and its nodes adopt that of the migration one after another. */
export function isSameHistory(one = '', other = ''): boolean {
  return one === other || ((one === '' || other === '') && quorumIdOrigin(one || other) === 'migration');
}
