import type { ApplicationRow, DescribedGroup, GroupTrend, LagRow, MemberRow } from '@moldau/operations/shapes';
import { callApi, named } from '../../api.ts';
import { count, duration, partitionName, perSecond, UNKNOWN, visible } from '../../format.ts';
import { ChangeDialog, exists } from '../../parts/change.tsx';
import { Chart } from '../../parts/chart.tsx';
import { useConsequences, Warnings } from '../../parts/consequences.tsx';
import { Facts } from '../../parts/facts.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Opener } from '../../parts/opener.tsx';
import { Loaded, sentence } from '../../parts/problem.tsx';
import { type Column, numberColumn, Table, textColumn } from '../../parts/table.tsx';
import { go, href } from '../../route.ts';
import { mayOnSomeTopic } from '../../session.ts';
import { POLL_MS, useApi } from '../../use-query.ts';
import { ApplicationLink, StateLabel, useApplication } from '../applications/status.tsx';
import { diagnosis, lagOf } from './diagnosis.ts';
import { badness, LagStatusLabel, stateWords } from './group-table.tsx';
import { Queue } from './queue.tsx';
import { Reset } from './reset.tsx';

const memberColumns: Column<MemberRow>[] = [
  textColumn('client', (row) => row.clientId),
  textColumn('host', (row) => row.host),
  textColumn('member id', (row) => row.instanceId || row.id, 'mono'),
  textColumn('reads', (row) => row.assignment.map(partitionName).join(' '), 'rest'),
];

export function GroupPage({ name }: { name: string }) {
  const path = `groups/${named(name)}`;
  const described = useApi<DescribedGroup>(path, POLL_MS);
  const trend = useApi<GroupTrend>(`${path}/trend`, POLL_MS).value;
  const group = described.value;
  const { value: application, error } = useApplication(name);
  // Among applications, lag means something only for a sink that runs. A group with a tasks topic may be another kind.
  const hasTasks = group?.partitions.some(({ topic }) => topic === `${name}.tasks`);
  const hasVerdict = application
    ? application.kind === 'sink' && Boolean(application.members)
    : !hasTasks || error?.status === 404;
  const actions = group && trend && (
    <>
      {trend.allowed.includes('read') && group.partitions.length > 0 && (
        <Opener label="Reset offsets">{(close) => <Reset group={group} onClose={close} />}</Opener>
      )}
      {trend.allowed.includes('delete') && group.members.length === 0 && (
        <Opener label="Delete">
          {(close) => <Delete name={name} path={path} isQueue={group.type === 'share'} onClose={close} />}
        </Opener>
      )}
    </>
  );
  return (
    <>
      <Heading title={name} actions={actions}>
        {application && <StateLabel state={application.state} />}
        {!application && hasVerdict && group && trend?.verdict && (
          <LagStatusLabel verdict={trend.verdict} lag={lagOf(group)} members={group.members.length} />
        )}
      </Heading>
      <Loaded result={described} what="the group">
        {(group) => (
          <>
            {application && <Owner application={application} />}
            {group.type === 'share' ? (
              <Queue path={path} />
            ) : (
              <ConsumerGroup group={group} trend={trend} hasVerdict={hasVerdict} />
            )}
            {group.members.length > 0 && <h2>Members</h2>}
            {group.members.length > 0 && (
              <Table
                label="Members"
                rows={group.members}
                keyOf={({ id }) => id}
                sortName="members"
                columns={memberColumns}
              />
            )}
          </>
        )}
      </Loaded>
    </>
  );
}

function Owner({ application: { name, kind, cause } }: { application: ApplicationRow }) {
  return (
    <p>
      This group belongs to the {kind} <ApplicationLink name={name} />. {sentence(cause)}
    </p>
  );
}

interface LagProps {
  readonly group: DescribedGroup;
  readonly trend: GroupTrend | undefined;
  readonly hasVerdict: boolean;
}

function ConsumerGroup({ group, trend, hasVerdict }: LagProps) {
  return (
    <>
      {hasVerdict && <p>{visible(diagnosis(group, trend))}</p>}
      <GroupFacts group={group} trend={trend} />
      {trend !== undefined && trend.history.length > 1 && <Chart name="lag" points={trend.history} />}
      <Lags group={group} trend={trend} hasVerdict={hasVerdict} />
    </>
  );
}

function GroupFacts({ group, trend }: { group: DescribedGroup; trend: GroupTrend | undefined }) {
  const ages = group.partitions.flatMap(({ lagMs }) => lagMs ?? []);
  return (
    <Facts
      facts={[
        ['lag', count(lagOf(group))],
        ['behind', duration(ages.length === 0 ? null : ages.reduce((a, b) => Math.max(a, b)))],
        ['in', perSecond(trend?.recordsIn)],
        ['out', perSecond(trend?.recordsOut)],
        ['members', count(group.members.length)],
        ['state', stateWords(group.state)],
        ['protocol', visible([group.type, group.assignor].filter(Boolean).join(', '))],
        ['coordinator', group.coordinator],
      ]}
    />
  );
}

function Lags({ group, trend, hasVerdict }: LagProps) {
  const trends = new Map(trend?.partitions.map((each) => [partitionName(each), each]));
  const trendOf = (row: LagRow) => trends.get(partitionName(row));
  const ago = (time: number | null | undefined) =>
    time == null ? UNKNOWN : `${duration(Math.max(1000, Date.now() - time))} ago`;
  const nextRecords = ({ topic, partition, currentOffset, lag }: LagRow) =>
    href(['topics', topic, 'records'], { partition, from: lag ? `offset:${currentOffset}` : undefined });
  const columns: (Column<LagRow> | false)[] = [
    {
      name: 'partition',
      title: 'Opens the records that the group will consume next',
      cell: (row) =>
        mayOnSomeTopic('read') ? (
          <a href={nextRecords(row)}>{visible(partitionName(row))}</a>
        ) : (
          visible(partitionName(row))
        ),
      sort: (row) => row.topic,
    },
    numberColumn('lag', (row) => row.lag),
    numberColumn('behind', (row) => row.lagMs, duration, 'The age of the first unconsumed record'),
    hasVerdict && {
      name: 'verdict',
      cell: (row) => <LagStatusLabel verdict={trendOf(row)?.verdict} lag={row.lag} members={group.members.length} />,
      sort: (row) => badness(trendOf(row)?.verdict, row.lag),
    },
    {
      name: 'committed',
      cell: (row) => count(row.currentOffset) + (row.outside ? ` (${row.outside.replace('-', ' the ')})` : ''),
      is: 'number',
    },
    { name: 'log end', cell: (row) => count(row.logEndOffset), is: 'number' },
    textColumn('member', (row) => (row.consumerId ? `${row.clientId || row.consumerId} (${row.host})` : '')),
    { name: 'last commit', cell: (row) => <span>{ago(trendOf(row)?.committedAt)}</span>, is: 'number' },
  ];
  return (
    <Table
      label="Lag"
      rows={group.partitions}
      keyOf={partitionName}
      order={hasVerdict ? 'verdict' : '-lag'}
      columns={columns}
      empty="The group has no assigned partitions and no committed offsets."
    />
  );
}

function Delete({
  name,
  path,
  isQueue,
  onClose,
}: {
  name: string;
  path: string;
  isQueue: boolean;
  onClose: () => void;
}) {
  const outlook = useConsequences(!isQueue && { action: 'delete-offsets', names: [name] });
  return (
    <ChangeDialog
      title={`Delete group ${name}`}
      action="Delete"
      confirmation={name}
      command={['groups', 'delete', name]}
      run={outlook.guard(() => callApi('DELETE', path).then(() => `Deleted group ${name}.`))}
      isMade={async () => !(await exists(path))}
      onDone={() => go(['groups'])}
      onClose={onClose}
    >
      <p>
        {isQueue
          ? 'This deletes its progress. A worker that uses the name again starts at share.auto.offset.reset.'
          : 'This deletes its committed offsets. A consumer that uses the name again starts at its auto.offset.reset.'}
      </p>
      <Warnings of={outlook} />
    </ChangeDialog>
  );
}
