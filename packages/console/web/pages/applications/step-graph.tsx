import type { ApplicationStep } from '@moldau/operations/shapes';
import type { JSX } from 'preact';
import { counted, perSecond, recently, visible } from '../../format.ts';
import { State } from '../../parts/state.tsx';
import { href } from '../../route.ts';
import { BOX_WIDTH, layOut } from './step-layout.ts';

/** As in pages.css. */
const [LINE_HEIGHT, PADDING] = [24, 10];

/** The steps are a list, which a screen reader can follow. Only the arrows are SVG. */
export function StepGraph({ steps }: { steps: readonly ApplicationStep[] }) {
  const details = steps.map(detailsOf);
  const { boxes, edges, width, height } = layOut(
    steps.map(({ parents }, index) => ({ parents, height: PADDING + LINE_HEIGHT * (1 + details[index]!.length) })),
  );
  return (
    <section class="graph">
      <h2>Steps</h2>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a wide drawing */}
      <figure class="scroller" tabIndex={0} aria-label="Steps">
        <svg width={width} height={height} aria-hidden="true">
          <marker id="arrow" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="5" markerHeight="5" orient="auto">
            <polygon points="0,0 8,4 0,8" />
          </marker>
          {edges.map((path, index) => (
            <path key={index} d={path} marker-end="url(#arrow)" />
          ))}
        </svg>
        <ol>
          {steps.map(({ label, topic, parents, rate, records }, index) => {
            const { left, top, height } = boxes[index]!;
            return (
              <li
                key={index}
                style={{ left: `${left}px`, top: `${top}px`, width: `${BOX_WIDTH}px`, height: `${height}px` }}
              >
                <div class="step">
                  <strong title={visible(label)}>{visible(shortLabel(label, topic))}</strong>
                  <span title={`${counted(records, 'record')} since the start`}>{perSecond(rate)}</span>
                </div>
                {parents.length > 0 && (
                  <span class="unseen">after step {parents.map((each) => each + 1).join(' and ')}</span>
                )}
                {details[index]}
              </li>
            );
          })}
        </ol>
      </figure>
    </section>
  );
}

/** Turns `map after stream 'a'` into `map`, and `stream 'a'` into `stream`. An arrow or a link shows the rest. */
function shortLabel(label: string, topic: string | null): string {
  return label.replace(/ after .*/, '').replace(` '${topic}'`, '');
}

/** One line for each fact that applies to the step. */
function detailsOf({ topic, watermark, late, deadLetters }: ApplicationStep): JSX.Element[] {
  const lines = [
    topic !== null && <a href={href(['topics', topic])}>{visible(topic)}</a>,
    watermark !== null && <span class="quiet">watermark {recently(watermark)}</span>,
    late > 0 && <State is="warn">{counted(late, 'late record')}</State>,
    deadLetters > 0 && <State is="warn">{counted(deadLetters, 'dead letter')}</State>,
  ];
  return lines.filter((line) => line !== false).map((line, index) => <div key={index}>{line}</div>);
}
