import type { NodeFrame } from '../../../src/shapes/glass.ts';
import type { Moment } from '../../../src/stats/history.ts';
import type { Tone } from '../../parts/state.tsx';
import { waysCut } from './fault-buttons.tsx';

export type Words = readonly [text: string, tone?: Tone | undefined];

const UNHEARD: Readonly<Record<Exclude<NodeFrame['state'], 'heard'>, Words>> = {
  awaited: ['asked…'],
  silent: ['silent', 'warn'],
  gone: ['gone', 'bad'],
  older: ['older version'],
};
const CUT = { both: 'cut off', out: 'cannot call', in: 'cannot be called' } as const;

/** What a node is to the partition, by its own word. */
export function roleOf({ id, state, replica }: NodeFrame, { agreed }: Moment): Words {
  if (state !== 'heard') return UNHEARD[state];
  if (replica === null) return [agreed?.replicas.includes(id) ? 'starting' : 'no replica'];
  if (replica.role === 'follower') return ['follower'];
  if (replica.role !== 'leader') return ['has no leader', 'warn'];
  return replica.leaderEpoch < (agreed?.leaderEpoch ?? 0) ? ['believes it leads', 'warn'] : ['♛ leader'];
}

/** What the cluster thinks of it, and what was done to it. */
export function standingOf({ id }: NodeFrame, { agreed, cuts }: Moment): string {
  const ways = waysCut(id, cuts);
  const seat = agreed?.replicas.includes(id) ? (agreed.isr.includes(id) ? 'in sync' : 'out of sync') : [];
  return [seat, ways ? CUT[ways] : []].flat().join(', ');
}

/** What a voter is to the quorum. */
export function seatOf({ id, state, member }: NodeFrame): Words {
  if (state !== 'heard' || member === null) return UNHEARD[state === 'heard' ? 'awaited' : state];
  const { role, epoch, leader, votedFor } = member;
  const vote = votedFor < 0 || votedFor === id ? '' : `, voted for ${votedFor}`;
  if (role === 'leader') return [`♛ leads, epoch ${epoch}`];
  if (role === 'follower') return [`follows ${leader}, epoch ${epoch}${vote}`];
  const doing = { prospective: 'asks whether it could win', candidate: 'asks for votes', resigned: 'has resigned' };
  return [
    `${Object.hasOwn(doing, role) ? doing[role as keyof typeof doing] : 'knows no leader'}, epoch ${epoch}${vote}`,
    'warn',
  ];
}

export function epochColour(epoch: number): string {
  return epoch < 0 ? 'var(--frame)' : `var(--epoch-${epoch % 6})`;
}
