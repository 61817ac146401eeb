import type { BalanceReport, Nodes as NodeList, NodeRow } from '@moldau/operations/shapes';
import { nodeNotes } from '@moldau/operations/terminal';
import { bytes, count, share, UNKNOWN, visible } from '../format.ts';
import { Heading } from '../parts/heading.tsx';
import { Loaded } from '../parts/problem.tsx';
import { State, type Tone } from '../parts/state.tsx';
import { type Column, Table } from '../parts/table.tsx';
import { href } from '../route.ts';
import { POLL_MS, useApi } from '../use-query.ts';

const TONES: Readonly<Record<string, Tone>> = { active: 'good', down: 'bad' };

/** All nodes with the goals that operators have set, what each goal waits for, and what the balancer moves. */
export function Nodes() {
  const nodes = useApi<NodeList>('nodes', POLL_MS);
  const balance = useApi<BalanceReport>('balance', POLL_MS);
  return (
    <>
      <Heading title="Nodes" />
      <Loaded result={nodes} what="the nodes">
        {({ nodes: rows }) => (
          <>
            <Table label="Nodes" rows={rows} keyOf={({ id }) => id} order="node" columns={columns} />
            <Notes label="Node notes" notes={rows.flatMap(nodeNotes)} />
          </>
        )}
      </Loaded>
      <h2>Balancer</h2>
      <Loaded result={balance} what="the balancer">
        {(report) => <Balancer report={report} />}
      </Loaded>
    </>
  );
}

function Balancer({ report: { summary, waits, moves, endedMoves } }: { report: BalanceReport }) {
  const sentences = (items: readonly { sentence: string }[]) => items.map(({ sentence }) => sentence);
  return (
    <>
      <p>{visible(summary)}</p>
      <Notes label="Waits" notes={sentences(waits)} />
      <Notes label="Moves" notes={sentences(moves)} />
      {endedMoves.length > 0 && <h3>Recent moves</h3>}
      <Notes label="Recent moves" notes={sentences(endedMoves)} />
    </>
  );
}

function Notes({ label, notes }: { label: string; notes: readonly string[] }) {
  if (notes.length === 0) return null;
  return (
    <ul aria-label={label}>
      {[...new Set(notes)].map((note) => (
        <li key={note}>{visible(note)}</li>
      ))}
    </ul>
  );
}

const columns: readonly Column<NodeRow>[] = [
  {
    name: 'node',
    cell: ({ id, roles }) => (roles.includes('broker') ? <a href={href(['brokers', String(id)])}>{id}</a> : id),
    sort: ({ id }) => id,
  },
  { name: 'state', cell: ({ state }) => <State is={TONES[state] ?? 'warn'}>{state}</State> },
  { name: 'goals', cell: ({ goals }) => goals.join(', ') || 'none' },
  {
    name: 'safe to restart',
    cell: ({ restart: { isSafe } }) => <State is={isSafe ? 'good' : 'warn'}>{isSafe ? 'yes' : 'no'}</State>,
  },
  { name: 'roles', cell: ({ roles }) => roles.join(', ') || UNKNOWN },
  { name: 'quorum', cell: ({ quorumRole }) => quorumRole },
  { name: 'peer address', cell: ({ address }) => visible(address ?? UNKNOWN) },
  { name: 'leaders', cell: ({ leaders }) => count(leaders), sort: ({ leaders }) => leaders, is: 'number' },
  { name: 'replicas', cell: ({ replicas }) => count(replicas), sort: ({ replicas }) => replicas, is: 'number' },
  {
    name: 'disk',
    cell: ({ disk }) =>
      disk ? `${share(1 - disk.usableBytes / disk.totalBytes)} of ${bytes(disk.totalBytes)}` : UNKNOWN,
    sort: ({ disk }) => disk?.usedPercent,
    is: 'number',
  },
  { name: 'version', cell: ({ version }) => visible(version ?? UNKNOWN), sort: ({ version }) => version },
];
