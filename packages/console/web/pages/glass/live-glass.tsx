import type { TopicRow } from '@moldau/operations/shapes';
import type { ComponentChildren } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import { type FaultState, GLASS_TOPIC } from '../../../src/shapes/faults.ts';
import type { GlassFrame, GlassRow, NodeFrame } from '../../../src/shapes/glass.ts';
import { History } from '../../../src/stats/history.ts';
import type { ErrorText } from '../../api.ts';
import { clock, visible } from '../../format.ts';
import { useFrames } from '../../live.ts';
import { Choice } from '../../parts/field.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Loading, Problem } from '../../parts/problem.tsx';
import { go } from '../../route.ts';
import { session } from '../../session.ts';
import { useApi } from '../../use-query.ts';
import { NodeButtons, type Ways, WriteButtons, writerFacts } from './fault-buttons.tsx';
import { Stage } from './stage.tsx';
import { useFaults } from './use-faults.ts';
import { useRedraw } from './use-redraw.ts';

const KEPT_MS = 5 * 60_000;
/** The maximum length of the topic and partition menus. Others can be opened from their topic's page. */
const CHOICES_MAX = 500;
const WAYS = [
  ['both', 'both directions'],
  ['out', 'outgoing calls'],
  ['in', 'incoming calls'],
] as const;

interface Props {
  readonly path: readonly string[];
  readonly chooser: ComponentChildren;
  readonly problem: ComponentChildren;
}

/** Shows the live cluster. Without a topic in the URL, it shows the Write button's topic, or else the first topic. */
export function LiveGlass({ path: [, named, index = '0'], chooser, problem }: Props) {
  const { value, error, retry } = useApi<{ topics: TopicRow[] }>('topics');
  const topics = value?.topics.filter(({ internal }) => !internal);
  const first = useRef<string | undefined>(undefined);
  first.current ??= topics && ((topics.find(({ name }) => name === GLASS_TOPIC) ?? topics[0])?.name ?? GLASS_TOPIC);
  const topic = named ?? first.current;
  const name = topic && `${topic}-${index}`;
  const { history, faults, viewError } = useHistory(name);
  const [ways, setWays] = useState<Ways>('both');
  const [frozen, setFrozen] = useState<{ of: History; at: number; until: number }>();
  const still = frozen?.of === history ? frozen : undefined;
  const now = history.moments.at(-1)?.time;
  const onWrite = () => {
    retry?.(); // Write may have created its topic
    if (name !== `${GLASS_TOPIC}-0`) go(['glass', GLASS_TOPIC, 0]);
  };
  const seek = (at: number) => setFrozen({ of: history, at, until: Math.max(at, still?.until ?? now!) });
  return (
    <>
      <Heading
        title={name ? `Glass (replication): ${name}` : 'Glass (replication)'}
        actions={<WriteButtons faults={faults} onWrite={onWrite} />}
      />
      <Problem error={faults.error ?? viewError ?? (topic === undefined ? error : undefined)} />
      {problem}
      {now === undefined ? (
        (viewError ?? error) === undefined && <Loading what="the replicas" />
      ) : (
        <Stage
          history={history}
          at={still?.at ?? now}
          until={still?.until ?? now}
          timeText={(time) => clock(time, true)}
          toggleWord={still ? 'Go live' : 'Freeze'}
          onToggle={() => (still ? setFrozen(undefined) : seek(now))}
          onSeek={seek}
          facts={faults.state && topic === GLASS_TOPIC ? writerFacts(faults.state) : []}
          buttons={faults.state && ((id) => <NodeButtons id={id} faults={faults} ways={ways} />)}
          tools={
            faults.state && (
              <Choice label="cut off" value={ways} options={WAYS} onChange={(to) => setWays(to as Ways)} />
            )
          }
          absent={<Absent name={name!} canWrite={faults.state !== undefined && topic === GLASS_TOPIC} />}
        >
          <PartitionChoice topics={topics ?? []} topic={topic!} index={index} />
        </Stage>
      )}
      <div class="toolbar glass-recording">{chooser}</div>
    </>
  );
}

function useHistory(name: string | undefined) {
  const history = useMemo(() => new History(KEPT_MS), [name]);
  const [viewError, setViewError] = useState<{ of: History; error: ErrorText }>();
  const redraw = useRedraw();
  const known = useRef<FaultState | undefined>(undefined);
  const add = (frame: GlassFrame) => history.add(withProcesses(frame, known.current), known.current?.cuts);
  const faults = useFaults(session.value?.faults === true, (state) => {
    known.current = state;
    for (const mark of state.marks) history.mark(mark);
    // No frames arrive while the page fails over to another node, or after the last node has stopped.
    const last = history.moments.at(-1);
    const isNews = last && withProcesses(last, state).nodes.some((node, index) => node !== last.nodes[index]);
    if (last && (isNews || !state.nodes.some(({ process }) => process === 'running')))
      add({ ...last, time: Date.now() });
    redraw();
  });
  useFrames<GlassRow>(name && `glass:${name}`, ({ set, error }) => {
    setViewError(error && { of: history, error });
    for (const row of set.toReversed()) {
      if ('frame' in row) add(row.frame);
      else history.mark({ time: row.event.time, source: 'decision', text: row.event.text });
    }
    redraw();
  });
  return { history, faults, viewError: viewError?.of === history ? viewError.error : undefined };
}

/**
 * Overrides node states with the process states from `moldau up`. It notices an exit sooner than other nodes do, and it
 * is the only source once no node is running.
 */
function withProcesses(frame: GlassFrame, faults: FaultState | undefined): GlassFrame {
  const noneRuns = faults?.nodes.every(({ process }) => process !== 'running');
  const nodes = frame.nodes.map((node): NodeFrame => {
    const process = faults?.nodes.find(({ id }) => id === node.id)?.process;
    const state = process === 'stopped' ? 'gone' : process === 'paused' && noneRuns ? 'silent' : node.state;
    return state === node.state ? node : { ...node, state };
  });
  return { ...frame, nodes };
}

function PartitionChoice({ topics, topic, index }: { topics: readonly TopicRow[]; topic: string; index: string }) {
  const names = [...new Set([...topics.slice(0, CHOICES_MAX).map(({ name }) => name), topic])].sort();
  const length = Math.min(CHOICES_MAX, topics.find(({ name }) => name === topic)?.partitionCount ?? 0);
  const indexes = [...new Set([...Array.from({ length }, (_, each) => String(each)), index])];
  const shown = (values: readonly string[]) => values.map((value) => [value, visible(value)] as const);
  return (
    <>
      <Choice label="topic" value={topic} options={shown(names)} onChange={(to) => go(['glass', to, 0])} />
      <Choice label="partition" value={index} options={shown(indexes)} onChange={(to) => go(['glass', topic, to])} />
    </>
  );
}

function Absent({ name, canWrite }: { name: string; canWrite: boolean }) {
  if (canWrite) return <>No records yet. Write creates a topic and produces ten records per second with acks=all.</>;
  return (
    <>
      There is no partition {visible(name)}. Choose another, or create a topic: <code>moldau topics create web</code>
    </>
  );
}
