import type { DescribedQueue, InflightList, InflightRow, QueueRow } from '@moldau/operations/shapes';
import type { ComponentChildren } from 'preact';
import { count, duration, partitionName, visible } from '../../format.ts';
import { Facts } from '../../parts/facts.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { State } from '../../parts/state.tsx';
import { type Column, numberColumn, Table, textColumn } from '../../parts/table.tsx';
import { href } from '../../route.ts';
import { mayOnSomeTopic } from '../../session.ts';
import { POLL_MS, useApi } from '../../use-query.ts';

type Place = Pick<QueueRow, 'topic' | 'partition'>;

function recordLink({ topic, partition }: Place, offset: number, text: ComponentChildren) {
  if (!mayOnSomeTopic('read')) return text;
  return <a href={href(['topics', topic, 'records'], { partition, from: `offset:${offset}` })}>{text}</a>;
}

const partitionColumns: Column<QueueRow>[] = [
  {
    name: 'partition',
    title: 'Opens the records from the oldest unfinished one',
    cell: (row) => recordLink(row, row.startOffset, visible(partitionName(row))),
    sort: (row) => row.topic,
  },
  numberColumn('ready', (row) => row.ready),
  numberColumn('in flight', (row) => row.inflight),
  numberColumn('delayed', (row) => row.delayed),
  numberColumn('archiving', (row) => row.archiving, count, 'Failed records that wait for their dead letters'),
  numberColumn('oldest', (row) => row.oldestAgeMs, duration, 'The age of the oldest unfinished record'),
  { name: 'start', cell: (row) => count(row.startOffset), is: 'number' },
  { name: 'log end', cell: (row) => count(row.highWatermark), is: 'number' },
  textColumn('held back by', (row) => (row.deadLetterFault ? 'dead letters' : (row.stall?.replace('-', ' ') ?? ''))),
];

const inflightColumns: Column<InflightRow>[] = [
  textColumn('partition', partitionName),
  {
    name: 'offset',
    cell: (row) => recordLink(row, row.offset, count(row.offset)),
    sort: (row) => row.offset,
    is: 'number',
  },
  numberColumn('attempt', (row) => row.attempt),
  numberColumn('held for', (row) => row.heldMs, duration),
  textColumn('member', ({ member, clientId, host }) =>
    host === null ? (member ?? '') : `${clientId || member} (${host})`,
  ),
];

/** The part of a group's page that is particular to a share group. */
export function Queue({ path }: { path: string }) {
  const described = useApi<DescribedQueue>(`${path}/queue`, POLL_MS);
  const inflight = useApi<InflightList>(`${path}/inflight`, POLL_MS);
  return (
    <Loaded result={described} what="the queue">
      {(queue) => (
        <>
          <p>
            {queue.isStalled && <State is="warn">stalled</State>} {visible(queue.diagnosis)}
          </p>
          <QueueFacts queue={queue} />
          <Table
            label="Partitions"
            rows={queue.partitions}
            keyOf={partitionName}
            columns={partitionColumns}
            empty="The queue has no progress yet."
          />
          <h2>In flight</h2>
          <Loaded result={inflight} what="the records in flight">
            {({ records }) => (
              <>
                {records.length > 0 && queue.inflight > 2 * records.length && (
                  <p>These are the records that are held longest.</p>
                )}
                <Table
                  label="In flight"
                  rows={records}
                  keyOf={(row) => `${partitionName(row)}@${row.offset}`}
                  sortName="inflight"
                  columns={inflightColumns}
                  empty="No worker holds a record."
                />
              </>
            )}
          </Loaded>
        </>
      )}
    </Loaded>
  );
}

function QueueFacts({ queue }: { queue: DescribedQueue }) {
  const { deadLetterTopic: topic, deadLetters } = queue;
  const dead =
    topic === null ? (
      'discarded'
    ) : (
      <a href={href(['topics', topic])} title={topic}>
        {count(deadLetters)}
      </a>
    );
  return (
    <Facts
      facts={[
        ['ready', count(queue.ready)],
        ['in flight', count(queue.inflight)],
        ['delayed', count(queue.delayed)],
        ['dead letters', dead],
        ['oldest', duration(queue.oldestAgeMs)],
        ['workers', count(queue.members.length)],
        ['attempts', count(queue.maxAttempts)],
        ['lock', duration(queue.lockMs)],
        ['coordinator', queue.coordinator],
      ]}
    />
  );
}
