import type { ComponentChildren } from 'preact';
import type { NodeFrame, ReplicaFrame } from '../../../src/shapes/glass.ts';
import type { Moment } from '../../../src/stats/history.ts';
import { offsetsShown, piecesOf, type Range, roundNumbers } from '../../../src/stats/log-rows.ts';
import { count } from '../../format.ts';
import { State } from '../../parts/state.tsx';
import { epochColor, membershipOf, roleOf } from './node-words.ts';

/** The empty share of a row to the right of the longest log. */
const HEADROOM = 0.04;

interface Props {
  readonly moment: Moment;
  readonly buttons?: ((id: number) => ComponentChildren) | undefined;
}

/** Draws one row per node. The Replicas table has the same data for screen readers. */
export function ReplicaRows({ moment, buttons }: Props) {
  const shown = offsetsShown(moment);
  const range = { from: shown.from, to: shown.to + (shown.to - shown.from) * HEADROOM };
  const lastTick = range.to - (range.to - range.from) / 10; // a later label would be clipped
  const ticks = moment.agreed ? roundNumbers(shown, 6).filter((offset) => offset <= lastTick) : [];
  return (
    <div class={buttons ? 'glass-rows with-buttons' : 'glass-rows'}>
      <div class="glass-axis" aria-hidden="true">
        {ticks.map((offset) => (
          <span key={offset} style={{ left: percent(offset, range) }}>
            {count(offset)}
          </span>
        ))}
      </div>
      {moment.nodes.map((node) => {
        const [role, tone] = roleOf(node, moment);
        return (
          // biome-ignore lint/a11y/useSemanticElements: a fieldset is no grid
          <div key={node.id} class="glass-row" role="group" aria-label={`node ${node.id}`}>
            <div class="glass-name">
              <strong>node {node.id}</strong> <State is={tone}>{role}</State>
              <small>{membershipOf(node, moment)}</small>
            </div>
            <Track node={node} moment={moment} range={range} />
            {buttons && <div class="glass-buttons">{buttons(node.id)}</div>}
          </div>
        );
      })}
    </div>
  );
}

function Track({ node, moment, range }: { node: NodeFrame; moment: Moment; range: Range }) {
  const { id, state, replica } = node;
  const { agreed, truncations } = moment;
  if (agreed === null) return <div class="glass-track" />;
  if (!agreed.replicas.includes(id)) return <div class="glass-track none" />;
  const classes = ['glass-track', agreed.isr.includes(id) ? '' : 'out-of-sync', state === 'heard' ? '' : 'unheard'];
  return (
    <div class={classes.join(' ')} aria-hidden={state !== 'older'}>
      {state === 'older' && <span class="glass-tag">Upgrade this node to see its replica.</span>}
      {replica && <Log replica={replica} range={range} isHeard={state === 'heard'} />}
      {truncations
        .filter(({ node, to }) => node === id && to > range.from)
        .map(({ from, to, time }) => (
          <span key={time} class="glass-truncated" style={stretch({ from, to }, range)}>
            <b>✂ {count(to - from)} truncated</b>
          </span>
        ))}
    </div>
  );
}

function Log({ replica, range, isHeard }: { replica: ReplicaFrame; range: Range; isHeard: boolean }) {
  const { highWatermark, logEndOffset } = replica;
  const span = range.to - range.from;
  const newest = range.from + span / (1 + HEADROOM);
  return (
    <>
      {piecesOf(replica, range).map((piece) => (
        <span
          key={`${piece.epoch} ${piece.stage}`}
          class={`glass-piece ${piece.stage}`}
          style={{ ...stretch(piece, range), '--epoch': epochColor(piece.epoch) }}
        >
          {piece.stage === 'flushed' && piece.epoch >= 0 && <b data-epoch={piece.epoch} />}
        </span>
      ))}
      {highWatermark >= range.from && highWatermark < logEndOffset && (
        <span class="glass-open" style={stretch({ from: highWatermark, to: logEndOffset }, range)} />
      )}
      {highWatermark >= range.from && (
        <span
          class={highWatermark - range.from < span / 4 ? 'glass-watermark early' : 'glass-watermark'}
          style={{ left: percent(highWatermark, range) }}
        >
          <b>{count(highWatermark)}</b>
        </span>
      )}
      {range.from > 0 && logEndOffset <= range.from && (
        <span class="glass-tag">
          ← {count(newest - logEndOffset)} behind{isHeard ? '' : ', when last seen'}
        </span>
      )}
    </>
  );
}

export function Legend() {
  return (
    <ul class="glass-legend" aria-hidden="true">
      {['flushed', 'written', 'in-memory'].map((stage) => (
        <li key={stage}>
          <span class={`glass-piece ${stage}`} /> {stage.replace('-', ' ')}
        </li>
      ))}
      <li>
        <span class="glass-watermark" /> its high watermark
      </li>
      <li>
        <span class="glass-open" /> not known to be committed
      </li>
      <li>
        <span class="glass-track out-of-sync" /> out of sync
      </li>
    </ul>
  );
}

export function percent(value: number, { from, to }: Range): string {
  return `${(100 * Math.min(1, Math.max(0, (value - from) / (to - from)))).toFixed(3)}%`;
}

export function stretch(part: Range, range: Range): { readonly left: string; readonly right: string } {
  return { left: percent(part.from, range), right: `calc(100% - ${percent(part.to, range)})` };
}
