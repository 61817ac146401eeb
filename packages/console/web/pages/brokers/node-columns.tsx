import type { NodeRow } from '@moldau/operations/shapes';
import { distanceFromMean } from '../../../src/stats/rate.ts';
import { bytes, count, rate, share, UNKNOWN } from '../../format.ts';
import { State, type Tone } from '../../parts/state.tsx';
import { type Column, textColumn } from '../../parts/table.tsx';
import { href } from '../../route.ts';
import { type Broker, BrokerState, brokerColumns, diskUsed, sum } from './broker-rows.tsx';

/** A node without the broker role has no `broker`. `node` is missing while the controller does not describe the node. */
export interface Member extends Partial<Broker> {
  readonly id: number;
  readonly broker: Broker | undefined;
  readonly node: NodeRow | undefined;
}

const TONES: Readonly<Record<string, Tone>> = { active: 'good', down: 'bad' };

/** Joins both lists by id. A broker's own stats take precedence, because they are more recent. */
export function membersOf(brokers: readonly Broker[], nodes: readonly NodeRow[]): Member[] {
  const ids = new Set([...brokers, ...nodes].map(({ id }) => id).sort((a, b) => a - b));
  return [...ids].map((id) => {
    const [broker, node] = [brokers.find((each) => each.id === id), nodes.find((each) => each.id === id)];
    const disk = node?.disk && { diskTotalBytes: node.disk.totalBytes, diskUsableBytes: node.disk.usableBytes };
    return { ...broker, ...(broker?.diskTotalBytes == null && disk), id, broker, node };
  });
}

const idColumn: Column<Member> = {
  name: 'node',
  cell: ({ id, broker }) => (broker ? <a href={href(['brokers', id])}>{id}</a> : id),
  sort: ({ id }) => id,
};

/** The controller's view of the node follows the broker's state if it adds something. */
function MemberState({ broker, node }: Member) {
  if (broker === undefined) return <State is={TONES[node!.state] ?? 'warn'}>{node!.state}</State>;
  return (
    <>
      <BrokerState broker={broker} />
      {node && !['active', broker.state].includes(node.state) && <span class="quiet"> ({node.state})</span>}
    </>
  );
}

const operationColumns: readonly Column<Member>[] = [
  textColumn('goals', ({ node }) => node && (node.goals.join(', ') || 'none')),
  {
    name: 'safe to restart',
    cell: ({ node }) =>
      node ? <State is={node.restart.isSafe ? 'good' : 'warn'}>{node.restart.isSafe ? 'yes' : 'no'}</State> : UNKNOWN,
  },
  textColumn('roles', ({ node }) => node?.roles.join(', ')),
  textColumn('quorum', ({ node }) => node?.quorumRole),
];

export function statusColumns(all: readonly Member[], hasOperations: boolean): (Column<Member> | false)[] {
  const rackOf = ({ rack, node }: Member) => rack ?? node?.rack;
  return [
    idColumn,
    { name: 'state', cell: (row) => <MemberState {...row} />, sort: ({ state, node }) => state ?? node?.state },
    ...(hasOperations ? operationColumns : []),
    textColumn('address', ({ broker }) => broker && `${broker.host}:${broker.port}`),
    hasOperations && textColumn('peer address', ({ node }) => node?.address),
    all.some(rackOf) && textColumn('rack', rackOf),
    textColumn('version', ({ version, node }) => version ?? node?.version),
    brokerColumns.uptime,
  ];
}

export function loadColumns(brokers: readonly Broker[]): Column<Member>[] {
  const { disk, cpu, memory, loop, flush } = brokerColumns;
  const beside = (main: string, aside: string) => (
    <>
      {main} <span class="aside">{aside !== UNKNOWN && aside}</span>
    </>
  );
  const held = (name: 'leaders' | 'replicas'): Column<Member> => {
    const all = brokers.map((each) => each[name]);
    return {
      ...brokerColumns[name],
      is: 'number paired',
      title: 'With the deviation from the mean of all brokers',
      cell: ({ broker, node }) =>
        beside(count((broker ?? node)?.[name]), signed(broker ? distanceFromMean(broker[name], all) : null)),
    };
  };
  const carried = (name: 'bytesIn' | 'bytesOut'): Column<Member> => ({
    ...brokerColumns[name],
    is: 'number paired',
    title: "With its share of the cluster's total",
    cell: (row) =>
      beside(rate(row[name]), share((row[name] ?? Number.NaN) / (sum(brokers.map((each) => each[name])) ?? 0))),
  });
  const used = (row: Member) => share(diskUsed(row)) + (row.diskTotalBytes ? ` of ${bytes(row.diskTotalBytes)}` : '');
  return [
    idColumn,
    ...[held('leaders'), held('replicas'), carried('bytesIn'), carried('bytesOut')],
    ...[{ ...disk, cell: used }, cpu, memory, loop, flush],
  ];
}

function signed(distance: number | null): string {
  if (distance === null) return UNKNOWN;
  if (distance === 0) return '±0 %';
  return `${distance > 0 ? '+' : '−'}${share(Math.abs(distance))}`;
}
