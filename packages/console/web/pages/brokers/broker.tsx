import type { BrokerPartitions, HostedReplica, Quorum } from '@moldau/operations/shapes';
import { named } from '../../api.ts';
import { bytes, count, duration, partitionName, rate, share, UNKNOWN, visible } from '../../format.ts';
import { Facts } from '../../parts/facts.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Loaded, Problem } from '../../parts/problem.tsx';
import { State } from '../../parts/state.tsx';
import { type Column, numberColumn, Table } from '../../parts/table.tsx';
import { Tabs } from '../../parts/tabs.tsx';
import { href } from '../../route.ts';
import { may } from '../../session.ts';
import { POLL_MS, useApi } from '../../use-query.ts';
import { ClientTable } from '../clients.tsx';
import { Settings } from '../settings.tsx';
import { type Broker, BrokerState, diskUsed, useBrokers } from './broker-rows.tsx';
import { Elect } from './elect.tsx';

export function BrokerPage({ id, tab = '' }: { id: string; tab: string | undefined }) {
  const { brokers } = useBrokers();
  const broker = brokers.value?.find((row) => String(row.id) === id);
  const tabOf = (name: string, path: string) => ({
    name,
    href: href(['brokers', id, ...(path ? [path] : [])]),
    isOpen: tab === path,
  });
  const actions = broker !== undefined && may('alter') && (
    <>
      <Elect />
      {broker.replicas > 0 && (
        <a class="button" href={href(['moves', 'new'], { what: 'drain', broker: id })}>
          Drain
        </a>
      )}
    </>
  );
  return (
    <>
      <Heading title={`Broker ${id}`} actions={actions}>
        {broker && <BrokerState broker={broker} />}
        {broker && (
          <Tabs
            label="Broker sections"
            tabs={[
              tabOf('Partitions', ''),
              may('describeConfigs') && tabOf('Settings', 'settings'),
              tabOf('Connections', 'clients'),
            ]}
          />
        )}
      </Heading>
      <Loaded result={brokers} what="the broker">
        {() =>
          broker === undefined ? (
            <Problem error={{ what: `There is no broker ${id}`, do: 'the Brokers page lists all brokers' }} />
          ) : (
            <>
              <BrokerFacts broker={broker} />
              {tab === '' && <Held id={id} />}
              {tab === 'settings' && <Settings kind="broker" name={id} mayChange={may('alterConfigs')} />}
              {tab === 'clients' && <ClientTable broker={id} />}
            </>
          )
        }
      </Loaded>
    </>
  );
}

export function quorumRole({ leaderId, voters, observers }: Quorum, id: number): string {
  if (id === leaderId) return 'leader';
  if (voters.some((voter) => voter.id === id)) return 'voter';
  return observers.some((observer) => observer.id === id) ? 'observer' : UNKNOWN;
}

function BrokerFacts({ broker }: { broker: Broker }) {
  const quorum = useApi<Quorum>('quorum', POLL_MS).value;
  const free = broker.diskUsableBytes == null ? '' : `, ${bytes(broker.diskUsableBytes)} free`;
  return (
    <Facts
      facts={[
        ['address', visible(`${broker.host}:${broker.port}`)],
        !!broker.rack && ['rack', visible(broker.rack)],
        ['version', visible(broker.version ?? UNKNOWN)],
        ['up', duration(broker.uptimeMs)],
        ['quorum', quorum ? quorumRole(quorum, broker.id) : UNKNOWN],
        ['leaders', count(broker.leaders)],
        ['replicas', count(broker.replicas)],
        ['in', rate(broker.bytesIn)],
        ['out', rate(broker.bytesOut)],
        ['disk', share(diskUsed(broker)) + free],
        ['CPU', share(broker.cpu)],
        ['memory', bytes(broker.memoryBytes)],
        ['loop p99', duration(broker.loopDelayP99Ms)],
        ['flush p99', duration(broker.flushP99Ms)],
      ]}
    />
  );
}

const heldColumns: Column<HostedReplica>[] = [
  {
    name: 'partition',
    cell: ({ topic, partition }) => (
      <a href={href(['topics', topic], { open: partition })}>{visible(`${topic}-${partition}`)}</a>
    ),
    sort: ({ topic }) => topic,
  },
  numberColumn('size', (row) => row.bytes, bytes),
  {
    name: 'role',
    cell: ({ leads, inSync }) => (leads ? 'leader' : inSync ? 'follower' : <State is="warn">not in sync</State>),
    sort: ({ leads, inSync }) => Number(leads) + Number(inSync),
  },
];

function Held({ id }: { id: string }) {
  const result = useApi<BrokerPartitions>(`brokers/${named(id)}/partitions`, 5 * POLL_MS);
  return (
    <Loaded result={result} what="its partitions">
      {({ partitions }) => (
        <div class="narrow">
          <Table
            label="Partitions"
            rows={partitions}
            keyOf={partitionName}
            order="-size"
            columns={heldColumns}
            empty="This broker hosts no partitions."
          />
        </div>
      )}
    </Loaded>
  );
}
