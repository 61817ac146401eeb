import type { ComponentChildren } from 'preact';
import type { NodeFrame, ReplicaFrame } from '../../../src/shapes/glass.ts';
import type { Moment } from '../../../src/stats/history.ts';
import { count } from '../../format.ts';
import { type Fact, Facts } from '../../parts/facts.tsx';
import { State } from '../../parts/state.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { membershipOf, quorumRoleOf, roleOf } from './node-words.ts';
import { Legend, ReplicaRows } from './replica-rows.tsx';
import { Marks, type Playing, Timeline } from './timeline.tsx';

interface Props extends Playing {
  /** Shown after the partition's own facts. */
  readonly facts: readonly Fact[];
  readonly buttons?: ((id: number) => ComponentChildren) | undefined;
  /** Shown while the partition does not exist. */
  readonly absent: ComponentChildren;
  /** Shown to the right of `children`, which select the partition. */
  readonly tools: ComponentChildren;
  readonly children: ComponentChildren;
}

/** Shows one moment of a live or recorded history. */
export function Stage({ facts, buttons, absent, tools, children, ...playing }: Props) {
  const moment = playing.history.at(playing.at)!;
  const voters = moment.nodes.filter(({ votes }) => votes);
  return (
    <>
      <div class="glass-head">
        {children}
        {moment.agreed ? <Facts facts={[...agreedFacts(moment), ...facts]} /> : <p class="quiet">{absent}</p>}
        {tools}
      </div>
      <ReplicaRows moment={moment} buttons={buttons} />
      {moment.agreed && <Legend />}
      <Timeline {...playing} />
      <div class="glass-below">
        <div>
          <h3>Events</h3>
          <Marks {...playing} />
        </div>
        {voters.length > 0 && (
          <div>
            <h3>Metadata quorum</h3>
            <Table label="Quorum" rows={voters} keyOf={({ id }) => id} columns={quorumColumns} />
          </div>
        )}
      </div>
      {moment.agreed && (
        <>
          <h2>Replicas</h2>
          <Table
            label="Replicas"
            rows={moment.nodes.filter(({ id }) => moment.agreed!.replicas.includes(id))}
            keyOf={({ id }) => id}
            columns={replicaColumns(moment)}
          />
        </>
      )}
    </>
  );
}

function agreedFacts({ agreed }: Moment): Fact[] {
  const { leader, leaderEpoch, replicas, isr, minInSync } = agreed!;
  const tone = isr.length < minInSync ? 'bad' : isr.length < replicas.length ? 'warn' : undefined;
  const inSync = isr.toSorted((a, b) => a - b).join(' ') || 'none';
  return [
    ['leader', leader < 0 ? <State is="bad">none</State> : `node ${leader}`],
    ['epoch', leaderEpoch],
    [`in sync, ${minInSync} needed`, <State is={tone}>{inSync}</State>],
  ];
}

/** A number that is not highlighted when it changes, as these do ten times per second. */
const numberCell = (value: number | undefined) => <>{count(value !== undefined && value < 0 ? null : value)}</>;

const quorumColumns: readonly Column<NodeFrame>[] = [
  { name: 'node', cell: ({ id }) => id },
  { name: 'role', is: 'rest', cell: (node) => <State is={quorumRoleOf(node)[1]}>{quorumRoleOf(node)[0]}</State> },
  { name: 'log end', is: 'number', cell: ({ member }) => numberCell(member?.logEndOffset) },
  { name: 'committed', is: 'number', cell: ({ member }) => numberCell(member?.highWatermark) },
];

function replicaColumns(moment: Moment): Column<NodeFrame>[] {
  const number = (name: string, field: Exclude<keyof ReplicaFrame, 'role' | 'epochs'>): Column<NodeFrame> => ({
    name,
    is: 'number',
    cell: ({ replica }) => numberCell(replica?.[field]),
  });
  const epochs = ({ replica }: NodeFrame) =>
    (replica?.epochs ?? []).slice(-4).map(({ epoch, startOffset }) => `${epoch} from ${count(startOffset)}`);
  return [
    { name: 'node', cell: ({ id }) => id },
    { name: 'role', cell: (node) => <State is={roleOf(node, moment)[1]}>{roleOf(node, moment)[0]}</State> },
    { name: 'membership', cell: (node) => membershipOf(node, moment) },
    number('epoch', 'leaderEpoch'),
    number('log start', 'logStartOffset'),
    number('high watermark', 'highWatermark'),
    number('flushed', 'flushedOffset'),
    number('written', 'writtenOffset'),
    number('log end', 'logEndOffset'),
    { name: 'last epochs in its log', is: 'rest', cell: (node) => epochs(node).join('; ') },
  ];
}
