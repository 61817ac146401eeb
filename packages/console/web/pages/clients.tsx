import type { ClientList, ClientRow } from '@moldau/operations/shapes';
import { perSecond, UNKNOWN, visible } from '../format.ts';
import { useFind } from '../parts/find-field.tsx';
import { Heading } from '../parts/heading.tsx';
import { Loaded } from '../parts/problem.tsx';
import { Silent } from '../parts/silent.tsx';
import { type Column, numberColumn, Table, textColumn } from '../parts/table.tsx';
import { address } from '../route.ts';
import { POLL_MS, useApi } from '../use-query.ts';

const columns: Column<ClientRow>[] = [
  textColumn('client', (row) => row.clientId),
  textColumn('principal', (row) => row.principal),
  textColumn('address', (row) => row.address),
  textColumn('library', (row) => row.software),
  {
    name: 'listener',
    cell: (row) => `${visible(row.listener || UNKNOWN)}, ${row.protocol === 'grpc' ? 'gRPC' : 'Kafka'}`,
    sort: (row) => row.listener,
  },
  { name: 'broker', cell: (row) => row.broker, sort: (row) => row.broker, is: 'number' },
  numberColumn('requests', (row) => row.requestRate, perSecond),
];

export function Clients() {
  return (
    <>
      <Heading title="Connections" />
      <ClientTable />
    </>
  );
}

/** Lists the connections of one broker, or of all brokers. */
export function ClientTable({ broker }: { broker?: string }) {
  const result = useApi<ClientList>(address(['clients'], { broker }), POLL_MS);
  const { filter, field } = useFind<ClientRow>('find a connection', (row) =>
    [row.clientId, row.principal, row.address, row.software].join(' '),
  );
  return (
    <Loaded result={result} what="the connections">
      {({ clients, silent }) => (
        <>
          <div class="toolbar">{field}</div>
          <Silent nodes={silent} things="connections" />
          <Table
            label="Connections"
            rows={clients}
            keyOf={(row) => `${row.broker} ${row.connection}`}
            order="client"
            filter={filter}
            columns={columns}
            empty={clients.length === 0 ? 'No client is connected.' : 'No connection matches.'}
          />
        </>
      )}
    </Loaded>
  );
}
