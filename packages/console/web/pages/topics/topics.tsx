import type { Operation, TopicRow, TopicStats } from '@moldau/operations/shapes';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { ask } from '../../api.ts';
import { bytes, count, counted, rate, visible } from '../../format.ts';
import { Tick } from '../../parts/field.tsx';
import { useFind } from '../../parts/find-field.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Opener } from '../../parts/opener.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { State } from '../../parts/state.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { address, href, type PageProps, route, setQuery } from '../../route.ts';
import { may, mayOnSomeTopic } from '../../session.ts';
import { FIGURES_MS, type RequestContext, useAnswer } from '../../use-asked.ts';
import { useLive } from '../../use-live.ts';
import { BalanceFigure, balanceWords, useActiveBrokers } from './balance.tsx';
import { askFirstTopics, firstTopics } from './first-topics.ts';
import { NewTopic } from './new-topic.tsx';
import { TopicPage } from './topic.tsx';
import { ChangeSettings, DeleteTopics } from './topic-changes.tsx';

/** What one question for figures may name, and how long its address may get. */
const NAMES_MAX = 40;
/** Rows that only fly by are not asked about. */
const SETTLE_MS = 100;

type Ticked = ReadonlyMap<string, readonly Operation[]>;

export function Topics({ route: { path } }: PageProps) {
  return path[1] === undefined ? <TopicList /> : <TopicPage key={path[1]} name={path[1]} tab={path[2]} />;
}

function TopicList() {
  const { query } = route.value;
  const { filter, field } = useFind<TopicRow>('find a topic', ({ name }) => name);
  const topics = useTopics(filter === undefined && !query.has('sort'));
  const showsInternal = query.has('internal');
  const rows = useMemo(
    () => topics.value?.filter(({ internal }) => showsInternal || !internal) ?? [],
    [topics.value, showsInternal],
  );
  const [drawn, setDrawn] = useState<readonly TopicRow[]>([]);
  const [ticked, setTicked] = useState<Ticked>(new Map());
  const columns = useColumns(useFigures(drawn), ticked, setTicked);
  const mayCreate = may('create') || mayOnSomeTopic('create');
  const create = mayCreate && (
    <Opener label="New topic" look="primary">
      {(close) => <NewTopic onClose={close} />}
    </Opener>
  );
  const none = mayCreate ? <NoneYet /> : 'There is no topic that you may see.';
  return (
    <>
      <Heading title="Topics" actions={create}>
        {topics.value && (
          <span class="quiet">
            {count(rows.length)}
            {topics.isPart && ' so far'}
          </span>
        )}
      </Heading>
      <div class="toolbar">
        {field}
        <Tick isOn={showsInternal} onChange={(isOn) => setQuery({ internal: isOn ? 'yes' : undefined })}>
          Internal topics
        </Tick>
        <Tick isOn={query.has('columns')} onChange={(isOn) => setQuery({ columns: isOn ? 'all' : undefined })}>
          All figures
        </Tick>
        {ticked.size > 0 && <TickedActions ticked={ticked} onDone={() => setTicked(new Map())} />}
      </div>
      <Loaded asked={topics} what="the topics">
        {() => (
          <Table
            label="Topics"
            rows={rows}
            keyOf={({ name }) => name}
            order="name"
            filter={filter}
            columns={columns}
            onScreen={setDrawn}
            empty={rows.length === 0 ? none : 'No topic has this name.'}
          />
        )}
      </Loaded>
    </>
  );
}

function NoneYet() {
  return (
    <>
      No topics yet. Create one, or: <code>moldau topics create web</code>
    </>
  );
}

/** `isByName`: the list begins as that of the API does, so its first rows can be shown before the others are there. */
function useTopics(isByName: boolean): RequestContext<readonly TopicRow[]> & { readonly isPart?: boolean } {
  const live = useLive('topics');
  useLayoutEffect(() => void (live.value ?? askFirstTopics()), []);
  const first = live.value === undefined && isByName ? firstTopics.value : undefined;
  return first === undefined ? live : { ...live, value: first.topics, isPart: first.next !== undefined };
}

/** Costly facts are asked for the rows on the screen only. */
function useFigures(drawn: readonly TopicRow[]): ReadonlyMap<string, TopicStats> {
  const names = drawn.map(({ name }) => name);
  const load = async (signal: AbortSignal) => {
    const figures: TopicStats[] = [];
    for (let at = 0; at < names.length; at += NAMES_MAX) {
      const path = address(['topics', 'figures'], { names: names.slice(at, at + NAMES_MAX).join() });
      for (const each of await ask<TopicStats[]>('GET', path, undefined, signal)) figures.push(each);
    }
    return new Map(figures.map((each) => [each.name, each]));
  };
  return (
    useAnswer(names.join() || undefined, load, { everyMs: FIGURES_MS, delayMs: SETTLE_MS, keeps: true }).value ??
    new Map()
  );
}

function useColumns(
  figures: ReadonlyMap<string, TopicStats>,
  ticked: Ticked,
  setTicked: (ticked: Ticked) => void,
): (Column<TopicRow> | false)[] {
  const brokers = useActiveBrokers();
  const showsAll = route.value.query.has('columns');
  const mayTick = may('alter') || mayOnSomeTopic('delete') || mayOnSomeTopic('alterConfigs');
  const tick = (name: string) => {
    const next = new Map(ticked);
    if (!next.delete(name)) next.set(name, figures.get(name)?.allowed ?? []);
    setTicked(next);
  };
  const balance = (name: 'skew' | 'leaderSkew' | 'spread' | 'preferred'): Column<TopicRow> => ({
    name: balanceWords[name][0],
    title: balanceWords[name][1],
    cell: (topic) => <BalanceFigure topic={topic} name={name} brokers={brokers} />,
    sort: (topic) => topic[name],
    is: 'number',
  });
  const nameCell = ({ name }: TopicRow) => (
    <span class="ticked">
      {mayTick && (
        <input
          type="checkbox"
          aria-label={`tick ${name}`}
          checked={ticked.has(name)}
          disabled={!figures.has(name)}
          onChange={() => tick(name)}
        />
      )}
      <a href={href(['topics', name])}>{visible(name)}</a>
    </span>
  );
  return [
    { name: 'name', cell: nameCell, sort: ({ name }) => name },
    {
      name: 'state',
      cell: (topic) => <TopicState topic={topic} />,
      sort: (topic) => -1000 * topic.leaderless - topic.underReplicated,
    },
    {
      name: 'partitions',
      cell: (topic) => count(topic.partitionCount),
      sort: (topic) => topic.partitionCount,
      is: 'number',
    },
    {
      name: 'replicas',
      cell: (topic) => topic.replicationFactor,
      sort: (topic) => topic.replicationFactor,
      is: 'number',
    },
    { name: 'records', cell: ({ name }) => count(figures.get(name)?.records), is: 'number' },
    { name: 'size', cell: ({ name }) => bytes(figures.get(name)?.bytes), is: 'number' },
    { name: 'in', cell: ({ name }) => rate(figures.get(name)?.bytesIn), is: 'number' },
    balance('skew'),
    balance('leaderSkew'),
    showsAll && balance('spread'),
    showsAll && balance('preferred'),
  ];
}

function TopicState({ topic: { leaderless, underReplicated } }: { topic: TopicRow }) {
  if (leaderless > 0) return <State is="bad">{count(leaderless)} without a leader</State>;
  if (underReplicated > 0) return <State is="warn">{underReplicated} % under-replicated</State>;
  return <span class="quiet">in sync</span>;
}

function TickedActions({ ticked, onDone }: { ticked: Ticked; onDone: () => void }) {
  const names = [...ticked.keys()];
  const mayOnAll = (operation: Operation) => ticked.values().every((allowed) => allowed.includes(operation));
  return (
    <div class="actions">
      <span class="quiet">{counted(names.length, 'topic')} ticked</span>
      {mayOnAll('alterConfigs') && (
        <Opener label="Settings">{(close) => <ChangeSettings names={names} onClose={close} onDone={onDone} />}</Opener>
      )}
      {may('alter') && (
        <a class="button" href={href(['moves', 'new'], { what: 'topic', topic: names.join() })}>
          Move
        </a>
      )}
      {mayOnAll('delete') && (
        <Opener label="Delete">{(close) => <DeleteTopics names={names} onClose={close} onDone={onDone} />}</Opener>
      )}
    </div>
  );
}
