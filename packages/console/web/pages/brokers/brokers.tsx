import type { Quorum, QuorumRow } from '@moldau/operations/shapes';
import { distanceFromMean } from '../../../src/stats/rate.ts';
import { count, rate, share, UNKNOWN, visible } from '../../format.ts';
import { Heading } from '../../parts/heading.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { href, type PageProps } from '../../route.ts';
import { may } from '../../session.ts';
import { POLL_MS, useApi } from '../../use-query.ts';
import { BrokerPage, quorumRole } from './broker.tsx';
import { type Broker, brokerColumns, sum, useBrokers } from './broker-rows.tsx';
import { Elect } from './elect.tsx';

export function Brokers({ route: { path } }: PageProps) {
  return path[1] === undefined ? <BrokerList /> : <BrokerPage key={path[1]} id={path[1]} tab={path[2]} />;
}

function BrokerList() {
  const { brokers } = useBrokers();
  const quorum = useApi<Quorum>('quorum', POLL_MS);
  const actions = may('alter') && (
    <>
      <Elect />
      <a class="button" href={href(['moves', 'new'], { what: 'balance' })}>
        Balance
      </a>
    </>
  );
  return (
    <>
      <Heading title="Brokers" actions={actions} />
      <Loaded result={brokers} what="the brokers">
        {(rows) => (
          <Table label="Brokers" rows={rows} keyOf={({ id }) => id} order="broker" columns={columnsFor(rows)} />
        )}
      </Loaded>
      <h2>Metadata quorum</h2>
      <Loaded result={quorum} what="the quorum">
        {(value) => <QuorumTable quorum={value} />}
      </Loaded>
    </>
  );
}

function columnsFor(all: readonly Broker[]): (Column<Broker> | false)[] {
  const { id, state, leaders, replicas, bytesIn, bytesOut, disk, cpu, memory, loop, flush, uptime } = brokerColumns;
  const beside = (main: string, aside: string) => (
    <>
      {main} <span class="aside">{aside !== UNKNOWN && aside}</span>
    </>
  );
  const held = (column: Column<Broker>, name: 'leaders' | 'replicas'): Column<Broker> => ({
    ...column,
    title: 'With the deviation from the mean of all brokers',
    cell: (row) =>
      beside(
        count(row[name]),
        signed(
          distanceFromMean(
            row[name],
            all.map((each) => each[name]),
          ),
        ),
      ),
  });
  const carried = (column: Column<Broker>, name: 'bytesIn' | 'bytesOut'): Column<Broker> => ({
    ...column,
    title: "With its share of the cluster's total",
    cell: (row) =>
      beside(rate(row[name]), share((row[name] ?? Number.NaN) / (sum(all.map((each) => each[name])) ?? 0))),
  });
  return [
    id,
    state,
    { name: 'address', cell: ({ host, port }) => visible(`${host}:${port}`) },
    all.some(({ rack }) => rack) && {
      name: 'rack',
      cell: ({ rack }) => visible(rack ?? UNKNOWN),
      sort: ({ rack }) => rack,
    },
    held(leaders, 'leaders'),
    held(replicas, 'replicas'),
    carried(bytesIn, 'bytesIn'),
    carried(bytesOut, 'bytesOut'),
    ...[disk, cpu, memory, loop, flush, uptime],
    { name: 'version', cell: ({ version }) => visible(version ?? UNKNOWN), sort: ({ version }) => version },
  ];
}

function signed(distance: number | null): string {
  if (distance === null) return UNKNOWN;
  if (distance === 0) return '±0 %';
  return `${distance > 0 ? '+' : '−'}${share(Math.abs(distance))}`;
}

function QuorumTable({ quorum }: { quorum: Quorum }) {
  const known = (value: number) => count(value < 0 ? null : value);
  const columns: Column<QuorumRow>[] = [
    { name: 'node', cell: ({ id }) => id },
    { name: 'role', cell: ({ id }) => quorumRole(quorum, id) },
    { name: 'log end', cell: ({ logEndOffset }) => known(logEndOffset), is: 'number mono' },
    { name: 'behind', cell: ({ logEndOffset, lag }) => known(logEndOffset < 0 ? -1 : lag), is: 'number' },
  ];
  return (
    <div class="narrow">
      <p class="quiet">
        Epoch {quorum.leaderEpoch}, committed up to {count(quorum.highWatermark)}. The cluster id is{' '}
        <code>{visible(quorum.clusterId)}</code>.
      </p>
      <Table
        label="Quorum"
        rows={[...quorum.voters, ...quorum.observers]}
        keyOf={({ id, directoryId }) => `${id}/${directoryId}`}
        columns={columns}
      />
    </div>
  );
}
