import type { Mark } from '../../../src/shapes/glass.ts';
import type { History } from '../../../src/stats/history.ts';
import { type Range, roundNumbers } from '../../../src/stats/log-rows.ts';
import { visible } from '../../format.ts';
import { useKey } from '../../keyboard.ts';
import { epochColor } from './node-words.ts';
import { percent, stretch } from './replica-rows.tsx';

const SPAN_MIN_MS = 30_000;
const LISTED_MAX = 12;
/** Clicking a fault or metadata event seeks to this long after it, when its effect has become visible. */
const EFFECT_MS = 150;
const SOURCES = { fault: 'fault', decision: 'metadata', seen: 'observed' } as const;

export interface Playing {
  readonly history: History;
  /** `at` is the time shown, and `until` is the latest time available. */
  readonly at: number;
  readonly until: number;
  readonly timeText: (time: number) => string;
  /** The label of the button that freezes and resumes playback. */
  readonly toggleWord: string;
  onToggle(): void;
  /** Freezes playback at a time. */
  onSeek(time: number): void;
}

/** Shows each node's role over time, and lets the user seek to any moment. */
export function Timeline({ history, at, until, timeText, toggleWord, onToggle, onSeek }: Playing) {
  const from = Math.min(history.moments[0]!.time, until);
  const range = { from, to: Math.max(until, from + SPAN_MIN_MS) };
  const step = (by: -1 | 1) => onSeek(history.step(at, by));
  useKey('p', onToggle);
  useKey('ArrowLeft', () => step(-1));
  useKey('ArrowRight', () => step(1));
  const onKey = (event: KeyboardEvent) => {
    if (event.key === 'p') onToggle();
    else if (event.key === 'ArrowLeft' || event.key === 'ArrowRight') step(event.key === 'ArrowLeft' ? -1 : 1);
    else return;
    event.preventDefault();
  };
  return (
    <>
      <div class="heading lower">
        <h2>Timeline</h2>
        <span class="mono glass-time">{timeText(at)}</span>
        <div class="actions">
          <button type="button" onClick={() => step(-1)}>
            Step back
          </button>
          <button
            type="button"
            class={toggleWord === 'Freeze' ? 'glass-toggle' : 'glass-toggle primary'}
            onClick={onToggle}
          >
            {toggleWord}
          </button>
          <button type="button" onClick={() => step(1)}>
            Step forward
          </button>
        </div>
      </div>
      <div class="glass-timeline">
        <Phases history={history} range={range} until={until} />
        <Times range={range} timeText={timeText} />
        <div class="glass-scrub">
          <span class="glass-cursor" style={{ left: percent(at, range) }} />
          <input
            type="range"
            aria-label="Time"
            aria-valuetext={timeText(at)}
            min={0}
            max={range.to - from}
            value={at - from}
            onKeyDown={onKey}
            onInput={({ currentTarget }) => onSeek(Math.min(until, from + Number(currentTarget.value)))}
          />
        </div>
      </div>
    </>
  );
}

function Times({ range, timeText }: { range: Range } & Pick<Playing, 'timeText'>) {
  const last = range.to - (range.to - range.from) / 12; // a later label would be clipped
  const ticks = roundNumbers(range, 8).filter((time) => time <= last);
  return (
    <div class="glass-times" aria-hidden="true">
      {ticks.map((time) => (
        <span key={time} style={{ left: percent(time, range) }}>
          {timeText(time).replace('.000', '')}
        </span>
      ))}
    </div>
  );
}

function Phases({ history, range, until }: { history: History; range: Range; until: number }) {
  const nodes = [...history.phases]
    .filter(([, phases]) => phases.some(({ part }) => part !== 'no-replica'))
    .sort(([one], [other]) => one - other);
  const marks = history.marks.filter(({ time }) => time >= range.from && time <= until);
  return (
    <div aria-hidden="true">
      <div class="glass-marks">
        {marks.map(({ time, source, text }) => (
          <span key={`${time}${text}`} class={source} style={{ left: percent(time, range) }} />
        ))}
      </div>
      {nodes.map(([id, phases]) => (
        <div key={id} class="glass-phases" data-name={`node ${id}`}>
          {phases.map(({ time, part, epoch }, index) => {
            const to = Math.min(until, phases[index + 1]?.time ?? until);
            const style = { ...stretch({ from: time, to }, range), '--epoch': epochColor(epoch ?? -1) };
            return (
              time < to && (
                <span key={time} class={part} style={style}>
                  <b
                    data-words={part === 'leads' ? `♛ epoch ${epoch}` : part.replaceAll('-', ' ')}
                    data-short={epoch}
                  />
                </span>
              )
            );
          })}
        </div>
      ))}
    </div>
  );
}

/** Lists the latest events up to the time shown, newest first. */
export function Marks({ history, at, until, timeText, onSeek }: Playing) {
  const listed = history.marks.filter(({ time }) => time <= at).slice(-LISTED_MAX);
  if (listed.length === 0) return <p class="quiet">No events yet.</p>;
  const first = history.moments[0]!.time;
  const entry = ({ time, source, text }: Mark) => (
    <li key={`${time}${text}`} class={source}>
      {time < first ? (
        <span class="mono">{timeText(time)}</span>
      ) : (
        <button
          type="button"
          class="plain mono"
          onClick={() => onSeek(Math.min(until, source === 'seen' ? time : time + EFFECT_MS))}
        >
          {timeText(time)}
        </button>
      )}
      <span class="glass-source">{SOURCES[source]}</span>
      <span>{visible(text)}</span>
    </li>
  );
  return (
    <ol class="glass-entries" aria-label="Events">
      {listed.reverse().map(entry)}
    </ol>
  );
}
