import { maxOf } from '@moldau/core';
import type { ClassicMember } from './classic-member.ts';

type Voter = Pick<ClassicMember, 'protocols'>;

/** The protocols that all members support. */
export function commonProtocols(members: Iterable<Voter>): ReadonlySet<string> {
  let common: ReadonlySet<string> | undefined;
  for (const { protocols } of members) {
    const names = new Set(protocols.map(({ name }) => name));
    common = common === undefined ? names : common.intersection(names);
  }
  return common ?? new Set();
}

/** Each member votes for its most preferred common protocol. The group leader's order of preference breaks ties. */
export function chooseProtocol(members: readonly Voter[], leader: Voter): string {
  const common = commonProtocols(members);
  const votes = new Map<string, number>();
  for (const { protocols } of members) {
    const vote = protocols.find(({ name }) => common.has(name))?.name ?? '';
    votes.set(vote, (votes.get(vote) ?? 0) + 1);
  }
  const most = maxOf(votes.values());
  return leader.protocols.find(({ name }) => votes.get(name) === most)?.name ?? '';
}
