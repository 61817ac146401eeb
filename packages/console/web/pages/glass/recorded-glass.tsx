import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { PartitionRecording, Recording } from '../../../src/shapes/recording.ts';
import { History } from '../../../src/stats/history.ts';
import { visible } from '../../format.ts';
import { Choice } from '../../parts/field.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Stage } from './stage.tsx';
import type { Playing } from './timeline.tsx';
import { useRedraw } from './use-redraw.ts';

const TICK_MS = 50;
const SPEEDS = [
  ['0.25', '0.25×'],
  ['1', '1×'],
  ['4', '4×'],
] as const;

interface Props {
  readonly recording: Recording;
  readonly chooser: ComponentChildren;
  readonly problem: ComponentChildren;
  onClose(): void;
}

/** Plays a simulator recording from its start. */
export function RecordedGlass({ recording, chooser, problem, onClose }: Props) {
  const [chosen, setChosen] = useState(0);
  const [speed, setSpeed] = useState('1');
  const reel = recording.reels[chosen] ?? recording.reels[0]!;
  const playing = usePlaying(recording, reel, Number(speed));
  const top = useRef<HTMLDivElement>(null);
  useEffect(() => {
    top.current?.closest('main')?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }, [recording]);
  const reels = recording.reels.map(
    ({ topic, partition }, at) => [String(at), visible(`${topic}-${partition}`)] as const,
  );
  const close = (
    <button type="button" onClick={onClose}>
      Back to the cluster
    </button>
  );
  return (
    <div ref={top}>
      <Heading title={`Recording: ${recording.title}`} actions={close} />
      {problem}
      <Stage
        {...playing}
        facts={[]}
        absent="The topic does not exist yet."
        tools={<Choice label="speed" value={speed} options={SPEEDS} onChange={setSpeed} />}
      >
        <Choice
          label="partition"
          value={String(recording.reels.indexOf(reel))}
          options={reels}
          onChange={(to) => setChosen(Number(to))}
        />
      </Stage>
      <div class="toolbar glass-recording">{chooser}</div>
    </div>
  );
}

/** Switching to another partition of the same recording keeps the playback position. */
function usePlaying(recording: Recording, reel: PartitionRecording, speed: number): Playing {
  const history = useMemo(() => historyOf(reel), [reel]);
  const [begin, end] = [history.moments[0]!.time, history.moments.at(-1)!.time];
  const position = useMemo(() => ({ at: 0 }), [recording]);
  const [stopped, setStopped] = useState<{ of: Recording }>();
  const isPlaying = stopped?.of !== recording;
  const redraw = useRedraw();
  useEffect(() => {
    if (!isPlaying) return;
    const timer = setInterval(() => {
      if (position.at >= end) return setStopped({ of: recording });
      position.at = Math.max(begin, position.at) + TICK_MS * speed;
      redraw();
    }, TICK_MS);
    return () => clearInterval(timer);
  }, [isPlaying, speed, history]);
  return {
    history,
    at: Math.min(end, Math.max(begin, position.at)),
    until: end,
    timeText: (time) => `${(time / 1000).toFixed(3)} s`,
    toggleWord: isPlaying ? 'Freeze' : 'Play',
    onToggle: () => {
      if (!isPlaying && position.at >= end) position.at = begin;
      setStopped(isPlaying ? { of: recording } : undefined);
    },
    onSeek: (time) => {
      position.at = time;
      setStopped({ of: recording });
    },
  };
}

function historyOf({ frames, marks }: PartitionRecording): History {
  const history = new History();
  for (const mark of marks) history.marks.push(mark);
  for (const frame of frames) history.add(frame);
  return history;
}
