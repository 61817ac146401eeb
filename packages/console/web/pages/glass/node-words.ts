import type { NodeFrame } from '../../../src/shapes/glass.ts';
import type { Moment } from '../../../src/stats/history.ts';
import type { Tone } from '../../parts/state.tsx';
import { waysCut } from './fault-buttons.tsx';

export type Words = readonly [text: string, tone?: Tone | undefined];

const UNRESPONSIVE: Readonly<Record<Exclude<NodeFrame['state'], 'heard'>, Words>> = {
  awaited: ['connecting…'],
  silent: ['silent', 'warn'],
  gone: ['gone', 'bad'],
  older: ['older version'],
};
const CUT = { both: 'cut off', out: 'cannot call', in: 'cannot be called' } as const;

/** The node's role for the partition, as the node itself reports it. */
export function roleOf({ id, state, replica }: NodeFrame, { agreed }: Moment): Words {
  if (state !== 'heard') return UNRESPONSIVE[state];
  if (replica === null) return [agreed?.replicas.includes(id) ? 'starting' : 'no replica'];
  if (replica.role === 'follower') return ['follower'];
  if (replica.role !== 'leader') return ['has no leader', 'warn'];
  return replica.leaderEpoch < (agreed?.leaderEpoch ?? 0) ? ['believes it leads', 'warn'] : ['♛ leader'];
}

/** The node's ISR membership, and any network cut that affects it. */
export function membershipOf({ id }: NodeFrame, { agreed, cuts }: Moment): string {
  const ways = waysCut(id, cuts);
  const membership = agreed?.replicas.includes(id) ? (agreed.isr.includes(id) ? 'in sync' : 'out of sync') : [];
  return [membership, ways ? CUT[ways] : []].flat().join(', ');
}

/** A voter's role in the metadata quorum. */
export function quorumRoleOf({ id, state, member }: NodeFrame): Words {
  if (state !== 'heard' || member === null) return UNRESPONSIVE[state === 'heard' ? 'awaited' : state];
  const { role, epoch, leader, votedFor } = member;
  const vote = votedFor < 0 || votedFor === id ? '' : `, voted for ${votedFor}`;
  if (role === 'leader') return [`♛ leads, epoch ${epoch}`];
  if (role === 'follower') return [`follows ${leader}, epoch ${epoch}${vote}`];
  const doing = { prospective: 'requests pre-votes', candidate: 'requests votes', resigned: 'has resigned' };
  return [
    `${Object.hasOwn(doing, role) ? doing[role as keyof typeof doing] : 'knows no leader'}, epoch ${epoch}${vote}`,
    'warn',
  ];
}

export function epochColor(epoch: number): string {
  return epoch < 0 ? 'var(--frame)' : `var(--epoch-${epoch % 6})`;
}
