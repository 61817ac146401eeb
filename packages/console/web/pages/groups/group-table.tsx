import type { ApplicationRow, GroupRow, LagStatus } from '@moldau/operations/shapes';
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { UNKNOWN, visible } from '../../format.ts';
import { State, type Tone } from '../../parts/state.tsx';
import { CELL_CHARACTERS_MAX, type Column, numberColumn, Table, textColumn } from '../../parts/table.tsx';
import { href } from '../../route.ts';
import { tones as applicationTones, StateLabel, useApplications } from '../applications/status.tsx';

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

/** Lag says little about an application: a stopped source has none, and an idle topology has some in `NAME.tasks`. */
interface Row extends GroupRow {
  readonly application: ApplicationRow | undefined;
}

/** The status among which an application is sorted. */
const EQUIVALENTS: Readonly<Record<Tone, LagStatus>> = { bad: 'stopped', warn: 'slow', good: 'ok' };

const columns: Column<Row>[] = [
  {
    name: 'group',
    cell: ({ group }) => <a href={href(['groups', group])}>{visible(group.slice(0, CELL_CHARACTERS_MAX))}</a>,
    sort: ({ group }) => group,
  },
  {
    name: 'verdict',
    cell: (row) => (row.application ? <StateLabel state={row.application.state} /> : <LagStatusLabel {...row} />),
    sort: ({ application, verdict, lag }) =>
      badness(application ? EQUIVALENTS[applicationTones[application.state]] : verdict, lag),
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
  const { value } = useApplications();
  const rows = useMemo(() => {
    const applications = new Map(value?.applications.map((each) => [each.name, each]));
    return groups.map((row): Row => {
      const isInDoubt = value === undefined && row.topics.includes(`${row.group}.tasks`);
      return { ...row, verdict: isInDoubt ? null : row.verdict, application: applications.get(row.group) };
    });
  }, [groups, value]);
  return (
    <Table
      label="Groups"
      rows={rows}
      keyOf={({ group }) => group}
      order="verdict"
      filter={filter}
      columns={columns}
      empty={empty}
    />
  );
}
