import type { Nodes, Quorum, QuorumRow } from '@moldau/operations/shapes';
import { nodeNotes } from '@moldau/operations/terminal';
import { count, visible } from '../../format.ts';
import { Heading } from '../../parts/heading.tsx';
import { Notes } from '../../parts/notes.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { href, type PageProps } from '../../route.ts';
import { may, session } from '../../session.ts';
import { POLL_MS, useApi } from '../../use-query.ts';
import { Balancer } from './balancer.tsx';
import { BrokerPage, quorumRole } from './broker.tsx';
import { useBrokers } from './broker-rows.tsx';
import { Elect } from './elect.tsx';
import { loadColumns, membersOf, statusColumns } from './node-columns.tsx';

export function Brokers({ route: { path } }: PageProps) {
  return path[1] === undefined ? <BrokerList /> : <BrokerPage key={path[1]} id={path[1]} tab={path[2]} />;
}

/** Lists all nodes, including those that are only controllers. The tables do not wait for the controller's response. */
function BrokerList() {
  const hasOperations = may('describe') && session.value?.nodeOperations === true;
  const nodes = useApi<Nodes>(hasOperations && 'nodes', POLL_MS);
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
        {(listed) => {
          const rows = membersOf(listed, nodes.value?.nodes ?? []);
          const table = { rows, keyOf: ({ id }: { id: number }) => id, order: 'node' };
          return (
            <>
              <Table label="Nodes" {...table} columns={statusColumns(rows, hasOperations)} />
              {(nodes.value ?? nodes.error) && (
                <Loaded result={nodes} what="the nodes">
                  {(value) => <Notes label="Node notes" notes={value.nodes.flatMap(nodeNotes)} />}
                </Loaded>
              )}
              <h2>Load</h2>
              <Table label="Load" {...table} columns={loadColumns(listed)} />
            </>
          );
        }}
      </Loaded>
      {hasOperations && <Balancer />}
      <h2>Metadata quorum</h2>
      <Loaded result={quorum} what="the quorum">
        {(value) => <QuorumTable quorum={value} />}
      </Loaded>
    </>
  );
}

function QuorumTable({ quorum }: { quorum: Quorum }) {
  const known = (value: number) => count(value < 0 ? null : value);
  const columns: Column<QuorumRow>[] = [
    { name: 'node', cell: ({ id }) => id },
    { name: 'role', cell: ({ id }) => quorumRole(quorum, id) },
    { name: 'log end', cell: ({ logEndOffset }) => known(logEndOffset), is: 'number' },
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
