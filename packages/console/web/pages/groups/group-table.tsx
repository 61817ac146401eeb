import type { GroupRow, LagStatus } from '@moldau/operations/shapes';
import type { ComponentChildren } from 'preact';
import { UNKNOWN, visible } from '../../format.ts';
import { State, type Tone } from '../../parts/state.tsx';
import { CELL_CHARACTERS_MAX, type Column, numberColumn, Table, textColumn } from '../../parts/table.tsx';
import { href } from '../../route.ts';

/** Ordered from worst to best. */
const tones: Readonly<Record<LagStatus, Tone>> = {
  stopped: 'bad',
  rewound: 'warn',
  stalled: 'bad',
  slow: 'warn',
  ok: 'good',
};

interface GroupStatusProps {
  readonly verdict: LagStatus | null | undefined;
  readonly lag: number | null;
  readonly members: number;
}

/** Shows a group's lag status. `ok` is based on recent commits, so a group with lag but no members shows as unread. */
export function LagStatusLabel({ verdict, lag, members }: GroupStatusProps) {
  if (verdict === 'ok' && members === 0 && lag) return <State is="warn">unread</State>;
  return verdict ? <State is={tones[verdict]}>{verdict}</State> : UNKNOWN;
}

/** A sort key: lower for a worse status and, within a status, for a greater lag. */
export function badness(verdict: LagStatus | null | undefined, lag: number | null): number {
  return Object.keys(tones).indexOf(verdict ?? 'ok') + 1 / (2 + Math.log1p(lag ?? 0));
}

/** Formats `PreparingRebalance` as `preparing rebalance`. */
export function stateWords(state: string): string {
  return visible(state.replace(/(?<=[a-z])(?=[A-Z])|-/g, ' ').toLowerCase());
}

const columns: Column<GroupRow>[] = [
  {
    name: 'group',
    cell: ({ group }) => <a href={href(['groups', group])}>{visible(group.slice(0, CELL_CHARACTERS_MAX))}</a>,
    sort: ({ group }) => group,
  },
  {
    name: 'verdict',
    cell: (row) => <LagStatusLabel {...row} />,
    sort: ({ verdict, lag }) => badness(verdict, lag),
  },
  numberColumn('lag', ({ lag }) => lag),
  numberColumn('members', ({ members }) => members),
  textColumn('state', ({ state }) => stateWords(state)),
  textColumn('topics', ({ topics }) => topics.join(', ')),
  textColumn('protocol', ({ protocol }) => protocol),
  { name: 'coordinator', cell: ({ coordinator }) => coordinator, sort: ({ coordinator }) => coordinator, is: 'number' },
];

interface Props {
  readonly groups: readonly GroupRow[];
  readonly filter?: ((row: GroupRow) => boolean) | undefined;
  readonly empty: ComponentChildren;
}

export function GroupTable({ groups, filter, empty }: Props) {
  return (
    <Table
      label="Groups"
      rows={groups}
      keyOf={({ group }) => group}
      order="verdict"
      filter={filter}
      columns={columns}
      empty={empty}
    />
  );
}
