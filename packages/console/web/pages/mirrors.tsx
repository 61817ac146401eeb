import type { MirrorList, MirrorRow, MirrorTopicRow } from '@moldau/operations/shapes';
import { count, counted, duration, visible } from '../format.ts';
import { Heading } from '../parts/heading.tsx';
import { Notes } from '../parts/notes.tsx';
import { Loaded } from '../parts/problem.tsx';
import { State } from '../parts/state.tsx';
import { type Column, numberColumn, Table } from '../parts/table.tsx';
import { href } from '../route.ts';
import { POLL_MS, useApi } from '../use-query.ts';

/** The state and lag of every mirror topic. Changes are made with `moldau mirror`. */
export function Mirrors() {
  const result = useApi<MirrorList>('mirrors', POLL_MS);
  return (
    <>
      <Heading title="Mirrors" />
      <Loaded result={result} what="the mirrors">
        {({ mirrors }) => (
          <>
            {mirrors.length === 0 && <p>This cluster has no mirrors.</p>}
            {mirrors.map((mirror) => (
              <Mirror key={mirror.name} mirror={mirror} />
            ))}
          </>
        )}
      </Loaded>
    </>
  );
}

function Mirror({
  mirror: { name, source, sourceClusterId, securityProtocol, topics, problems, notes: unselected },
}: {
  mirror: MirrorRow;
}) {
  const notes = [...topics.flatMap(({ message }) => message || []), ...unselected, ...problems];
  return (
    <>
      <h2>{visible(name)}</h2>
      <p>{visible(`Cluster ${sourceClusterId} at ${source.join(', ')} (${securityProtocol})`)}</p>
      <Table label={`Topics of ${name}`} rows={topics} keyOf={(topic) => topic.name} order="topic" columns={columns} />
      <Notes label={`Notes on ${name}`} notes={notes} />
    </>
  );
}

function TopicState({ state, faults, lateRecords, message }: MirrorTopicRow) {
  if (faults.length > 0) return <State is="bad">{faults.join(', ')}</State>;
  if (lateRecords > 0) return <State is="bad">{`promoted, ${counted(lateRecords, 'late record')}`}</State>;
  return <State is={state === 'paused' || message !== '' ? 'warn' : 'good'}>{state}</State>;
}

const columns: readonly Column<MirrorTopicRow>[] = [
  { name: 'topic', cell: ({ name }) => <a href={href(['topics', name])}>{name}</a>, sort: ({ name }) => name },
  { name: 'state', cell: (topic) => <TopicState {...topic} />, sort: ({ state }) => state },
  { name: 'partitions', cell: ({ partitions }) => count(partitions), is: 'number' },
  numberColumn('lag', ({ lagRecords }) => lagRecords),
  numberColumn('behind', ({ lagMs }) => lagMs, duration),
];
