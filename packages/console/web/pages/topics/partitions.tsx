import type {
  DeletedRecords,
  DescribedTopic,
  PartitionReplicas,
  PartitionRow,
  ReplicaRow,
  TopicReplicas,
} from '@moldau/operations/shapes';
import { useState } from 'preact/hooks';
import type { GlassRow, ReplicaFrame } from '../../../src/shapes/glass.ts';
import { callApi, named } from '../../api.ts';
import { bytes, count, counted, duration, UNKNOWN } from '../../format.ts';
import { useFrames } from '../../live.ts';
import { ChangeDialog, throwFailed } from '../../parts/change.tsx';
import { Dialog } from '../../parts/dialog.tsx';
import { Facts } from '../../parts/facts.tsx';
import { Field } from '../../parts/field.tsx';
import { Opener } from '../../parts/opener.tsx';
import { Problem } from '../../parts/problem.tsx';
import { State } from '../../parts/state.tsx';
import { type Column, numberColumn, Table } from '../../parts/table.tsx';
import { href, hrefWith, route, setQuery } from '../../route.ts';
import { may } from '../../session.ts';
import { tryParse, typedNumber } from '../../typed.ts';
import { POLL_MS, useApi } from '../../use-query.ts';

interface Props {
  readonly topic: DescribedTopic;
  readonly mayRead: boolean;
  readonly mayDelete: boolean;
}

const offset = (value: number | undefined) => count(value === undefined || value < 0 ? null : value);

const remoteColumns: Column<PartitionRow>[] = [
  numberColumn('remote size', ({ remote }) => remote?.bytes, bytes),
  {
    name: 'to upload',
    cell: ({ remote }) =>
      remote?.lagBytes ? `${bytes(remote.lagBytes)} for ${duration(remote.lagMs)}` : bytes(remote?.lagBytes),
    sort: ({ remote }) => remote?.lagMs,
    is: 'number',
  },
];

export function Partitions(props: Props) {
  const { topic } = props;
  const replicas = useApi<TopicReplicas>(`topics/${named(topic.name)}/replicas`, POLL_MS);
  const known = new Map(replicas.value?.partitions.map((each) => [each.partition, each]));
  const sizeOf = ({ partition }: PartitionRow) => (known.get(partition)?.error ? null : known.get(partition)?.bytes);
  const open = topic.partitions.find(({ partition }) => String(partition) === route.value.query.get('open'));
  const isTiered = topic.partitions.some(({ remote }) => remote !== undefined);
  const columns: Column<PartitionRow>[] = [
    {
      name: 'partition',
      cell: ({ partition }) => <a href={hrefWith({ open: partition })}>{partition}</a>,
      sort: (row) => row.partition,
    },
    { name: 'leader', cell: (row) => <Leader row={row} />, sort: (row) => row.leader },
    { name: 'epoch', cell: (row) => row.leaderEpoch, sort: (row) => row.leaderEpoch, is: 'number' },
    { name: 'replicas', cell: (row) => row.replicas.map((id) => withMove(row, id)).join(' ') },
    { name: 'in sync', cell: (row) => row.isr.toSorted((a, b) => a - b).join(' '), sort: (row) => row.isr.length },
    { name: 'first', cell: (row) => offset(row.logStartOffset), sort: (row) => row.logStartOffset, is: 'number' },
    {
      name: 'high watermark',
      cell: (row) => offset(row.highWatermark),
      sort: (row) => row.highWatermark,
      is: 'number',
    },
    { name: isTiered ? 'local size' : 'size', cell: (row) => bytes(sizeOf(row)), sort: sizeOf, is: 'number' },
    ...(isTiered ? remoteColumns : []),
    { name: 'behind', cell: (row) => <Behind row={row} known={known.get(row.partition)} /> },
  ];
  return (
    <>
      <Table
        label="Partitions"
        rows={topic.partitions}
        keyOf={({ partition }) => partition}
        order="partition"
        columns={columns}
      />
      {open && <Partition {...props} row={open} known={known.get(open.partition)} />}
    </>
  );
}

function Leader({ row: { leader, replicas } }: { row: PartitionRow }) {
  if (leader < 0) return <State is="bad">none</State>;
  return (
    <>
      {leader} {leader !== replicas[0] && <span class="quiet">↷ not preferred</span>}
    </>
  );
}

function withMove({ adding, removing }: PartitionRow, id: number): string {
  return `${adding.includes(id) ? '+' : removing.includes(id) ? '−' : ''}${id}`;
}

function Behind({ row, known }: { row: PartitionRow; known: PartitionReplicas | undefined }) {
  const missing = row.replicas.filter((id) => !row.isr.includes(id));
  const distance = (id: number) => {
    const end = known?.replicas.find((replica) => replica.id === id)?.logEndOffset ?? -1;
    if (end < 0) return `${id}: position unknown`;
    return `${id}: ${end < known!.logEndOffset ? counted(known!.logEndOffset - end, 'record') : 'out of sync'}`;
  };
  return missing.length === 0 ? (
    <span class="quiet">none</span>
  ) : (
    <State is="warn">{missing.map(distance).join(', ')}</State>
  );
}

function Partition({
  topic,
  row,
  known,
  mayRead,
  mayDelete,
}: Props & { row: PartitionRow; known: PartitionReplicas | undefined }) {
  const columns: Column<ReplicaRow>[] = [
    { name: 'replica', cell: ({ id }) => withMove(row, id) },
    {
      name: 'role',
      cell: ({ id, inSync }) =>
        id === row.leader ? 'leader' : inSync ? 'in sync' : <State is="warn">not in sync</State>,
    },
    { name: 'log end', cell: (replica) => offset(replica.logEndOffset), is: 'number' },
    { name: 'written', cell: (replica) => offset(replica.writtenOffset), is: 'number' },
    { name: 'flushed', cell: (replica) => offset(replica.flushedOffset), is: 'number' },
    {
      name: 'caught up',
      cell: ({ caughtUpMsAgo: ms, inSync, logEndOffset }) =>
        inSync && logEndOffset === known?.logEndOffset ? 'now' : ms < 0 ? UNKNOWN : `${duration(ms)} ago`,
      is: 'number',
    },
  ];
  return (
    <Dialog title={`${topic.name}-${row.partition}`} isPanel onClose={() => setQuery({ open: undefined })}>
      <Facts
        facts={[
          ['leader', <Leader key="leader" row={row} />],
          ['leader epoch', row.leaderEpoch],
          ['first', offset(row.logStartOffset)],
          ['high watermark', offset(row.highWatermark)],
          row.remote !== undefined && ['local start', offset(row.remote.localStartOffset)],
          row.remote !== undefined && ['remote end', offset(row.remote.endOffset)],
          row.elr.length > 0 && ['eligible leaders', row.elr.join(' ')],
          row.compaction !== undefined && [
            'compacted',
            `${bytes(row.compaction.cleanBytes)} clean, ${bytes(row.compaction.dirtyBytes)} dirty`,
          ],
        ]}
      />
      <Problem error={known?.error} />
      <Table
        label="Replicas"
        rows={known?.replicas ?? []}
        keyOf={({ id }) => id}
        columns={columns}
        empty="No leader reports the state of the replicas."
      />
      {may('describe') && <Epochs key={row.partition} view={`glass:${topic.name}-${row.partition}`} />}
      <div class="toolbar even">
        {mayRead && (
          <a class="button" href={href(['topics', topic.name, 'records'], { partition: row.partition })}>
            Show records
          </a>
        )}
        {may('describe') && (
          <a class="button" href={href(['glass', topic.name, row.partition])}>
            Open in Glass (replication)
          </a>
        )}
        {mayDelete && row.highWatermark > row.logStartOffset && (
          <Opener label="Delete records">
            {(close) => <DeleteRecords topic={topic.name} row={row} onClose={close} />}
          </Opener>
        )}
      </div>
    </Dialog>
  );
}

/** Lists the leader's epochs, newest first. */
function Epochs({ view }: { view: string }) {
  const [epochs, setEpochs] = useState<ReplicaFrame['epochs']>([]);
  useFrames<GlassRow>(view, ({ set }) => {
    const frame = set.findLast((row) => 'frame' in row)?.frame;
    const reported = frame?.nodes.find(({ id }) => id === frame.agreed?.leader)?.replica?.epochs;
    if (reported !== undefined && JSON.stringify(reported) !== JSON.stringify(epochs)) setEpochs(reported);
  });
  const columns: Column<ReplicaFrame['epochs'][number]>[] = [
    { name: 'leader epoch', cell: ({ epoch }) => epoch },
    { name: 'start offset', cell: ({ startOffset }) => offset(startOffset), is: 'number' },
  ];
  if (epochs.length === 0) return null;
  return (
    <div class="bounded">
      <h3>Leader epochs</h3>
      <Table label="Leader epochs" rows={epochs.toReversed()} keyOf={({ epoch }) => epoch} columns={columns} />
    </div>
  );
}

function DeleteRecords({ topic, row, onClose }: { topic: string; row: PartitionRow; onClose: () => void }) {
  const [text, setText] = useState(String(row.highWatermark));
  const { value: before, fault } = tryParse(() => typedNumber(text, 'offset'));
  const remove = async () => {
    const partitions = [{ partition: row.partition, before }];
    throwFailed(
      (await callApi<DeletedRecords>('DELETE', `topics/${named(topic)}/records`, { partitions })).partitions,
      '',
    );
    return `${topic}-${row.partition} begins at offset ${count(before)} now.`;
  };
  return (
    <ChangeDialog
      title={`Delete records of ${topic}-${row.partition}`}
      action="Delete"
      confirmation={topic}
      fault={fault}
      run={remove}
      isMade="it is safe to repeat the deletion with the same offset"
      onClose={onClose}
    >
      <p>This cannot be undone.</p>
      <Field label="all before offset" value={text} onChange={setText} isMono />
    </ChangeDialog>
  );
}
