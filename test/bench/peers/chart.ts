import { FLUSHING_KAFKA } from './cluster-pool.ts';
import { advantage, type Row, rangesOverlap, timesBetter } from './row.ts';
import { againstFlushingKafka, LEVEL, warningsOf } from './tables.ts';

const WIDTH = 900;
const PLOT = { left: 480, right: 825, top: 62 } as const;
const LINE = 21;
/** Exponents of two. A value outside this range is drawn at the edge. */
const SCALE = { from: -2, to: 5 } as const;

/** The chart has its own background, so it is legible when the page's theme differs from the system's. */
const STYLE = `
  text { font: 13px system-ui, sans-serif; fill: #1f2328 }
  .paper { fill: #fff } .grid { stroke: #d8dee4 } .mark { stroke: #1f2328; fill: none }
  .better { fill: #6cb0f5 } .worse { fill: #f0a04b }
  @media (prefers-color-scheme: dark) {
    text { fill: #e6edf3 }
    .paper { fill: #0d1117 } .grid { stroke: #30363d } .mark { stroke: #e6edf3 }
    .better { fill: #1f6feb } .worse { fill: #bd6210 }
  }`;

/** Returns an SVG with one bar per ratio: how many times better Moldau is than Kafka, on a log scale. */
export function chart(published: readonly Row[]): string {
  const rows = published.flatMap((row) => {
    const own = { ...row, notes: row.notes.filter((note) => !note.includes(FLUSHING_KAFKA)) };
    const flushing = againstFlushingKafka(row);
    return flushing === undefined ? own : [own, { ...flushing, metric: `against ${FLUSHING_KAFKA}` }];
  });
  const bottom = PLOT.top + rows.length * LINE;
  const height = bottom + 40;
  const grid = Array.from({ length: SCALE.to - SCALE.from + 1 }, (_, index) => {
    const times = 2 ** (SCALE.from + index);
    const rule = line(times === 1 ? 'mark' : 'grid', xOf(times), PLOT.top - 4, xOf(times), bottom);
    return `${rule}${text(xOf(times), PLOT.top - 10, times < 1 ? `1/${1 / times}` : `${times}×`, 'middle')}`;
  });
  const title = 'How many times better Moldau is than Kafka';
  return `${[
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}" role="img">`,
    `<title>${title}</title>`,
    `<style>${STYLE}</style>`,
    `<rect class="paper" width="${WIDTH}" height="${height}" rx="6"/>`,
    `<g font-weight="bold">${text(12, 24, title)}</g>`,
    ...grid,
    ...rows.map((row, index) => bar(row, PLOT.top + (index + 0.5) * LINE, rows[index - 1]?.id !== row.id)),
    legend(bottom + 20),
    '</svg>',
  ].join('\n')}\n`;
}

function bar(row: Row, y: number, beginsWorkload: boolean): string {
  const { moldau, kafka } = row;
  const [times, isLevel] = [timesBetter(row), rangesOverlap(row)];
  const [from, to] = [xOf(Math.min(1, times)), xOf(Math.max(1, times))];
  return [
    beginsWorkload ? line('grid', 12, y - LINE / 2, WIDTH - 12, y - LINE / 2) + text(12, y + 4, row.what) : '',
    text(PLOT.left - 10, y + 4, warningsOf([row]) === '' ? row.metric : `${row.metric} †`, 'end'),
    isLevel
      ? ''
      : `<rect class="${times >= 1 ? 'better' : 'worse'}" x="${from}" y="${y - 7}" width="${(to - from).toFixed(1)}" height="14"/>`,
    line('mark', xOf(advantage(row, moldau.min, kafka.max)), y, xOf(advantage(row, moldau.max, kafka.min)), y),
    text(PLOT.right + 52, y + 4, isLevel ? LEVEL : `${times.toFixed(times < 10 ? 2 : 0)}×`, 'end'),
  ].join('');
}

function legend(y: number): string {
  return (
    line('mark', 12, y, 36, y) + text(44, y + 4, 'from the worst pair of runs to the best; † the table has a warning')
  );
}

function xOf(times: number): number {
  const doublings = Math.min(SCALE.to, Math.max(SCALE.from, Math.log2(times)));
  return Math.round(PLOT.left + ((PLOT.right - PLOT.left) * (doublings - SCALE.from)) / (SCALE.to - SCALE.from));
}

function line(style: string, x1: number, y1: number, x2: number, y2: number): string {
  return `<path class="${style}" d="M${x1} ${y1}L${x2} ${y2}"/>`;
}

function text(x: number, y: number, words: string, anchor = 'start'): string {
  return `<text x="${x}" y="${y}" text-anchor="${anchor}">${words.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</text>`;
}
