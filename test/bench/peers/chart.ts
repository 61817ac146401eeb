import { advantage, type Bound, type Row, verdictOf } from './row.ts';

const WIDTH = 880;
const PLOT = { left: 400, right: 745, top: 62 } as const;
const LINE = 21;
/** Powers of two; what lies beyond is drawn at the edge. */
const SCALE = { from: -2, to: 5 } as const;

/** It brings its own background, so it is legible on a page whose theme is not that of the system. */
const STYLE = `
  text { font: 13px system-ui, sans-serif; fill: #1f2328 }
  .paper { fill: #fff } .grid { stroke: #d8dee4 } .mark { stroke: #1f2328; fill: none } .aim { fill: #fff; stroke: #1f2328 }
  .met { fill: #6cb0f5 } .missed { fill: #f0a04b } .unbound { fill: #b6bec7 }
  @media (prefers-color-scheme: dark) {
    text { fill: #e6edf3 }
    .paper { fill: #0d1117 } .grid { stroke: #30363d } .mark { stroke: #e6edf3 } .aim { fill: #0d1117; stroke: #e6edf3 }
    .met { fill: #1f6feb } .missed { fill: #bd6210 } .unbound { fill: #59636e }
  }`;

/** An SVG with one bar for each row: how many times better Moldau is than its rival, on a scale of doublings. */
export function chart(rows: readonly Row[]): string {
  const bottom = PLOT.top + rows.length * LINE;
  const height = bottom + 40;
  const grid = Array.from({ length: SCALE.to - SCALE.from + 1 }, (_, index) => {
    const times = 2 ** (SCALE.from + index);
    const rule = line(times === 1 ? 'mark' : 'grid', xOf(times), PLOT.top - 4, xOf(times), bottom);
    return `${rule}${text(xOf(times), PLOT.top - 10, times < 1 ? `1/${1 / times}` : `${times}×`, 'middle')}`;
  });
  const title = 'How many times better Moldau is than its rival';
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
  const times = advantage(row, moldau.median, kafka.median);
  const [from, to] = [xOf(Math.min(1, times)), xOf(Math.max(1, times))];
  const verdict = verdictOf(row);
  const colour = verdict === undefined ? 'unbound' : verdict.replace('aim ', '');
  const marked = (bound: Bound | undefined, mark: (x: number, y: number) => string) =>
    bound?.ratio === undefined ? '' : mark(xOf(advantage(row, bound.ratio, 1)), y);
  return [
    beginsWorkload
      ? line('grid', 12, y - LINE / 2, WIDTH - 12, y - LINE / 2) + text(12, y + 4, `${row.id} ${row.what}`)
      : '',
    text(PLOT.left - 10, y + 4, row.metric, 'end'),
    `<rect class="${colour}" x="${from}" y="${y - 7}" width="${(to - from).toFixed(1)}" height="14"/>`,
    line('mark', xOf(advantage(row, moldau.min, kafka.max)), y, xOf(advantage(row, moldau.max, kafka.min)), y),
    marked(row.least, leastMark),
    marked(row.aim, aimMark),
    text(PLOT.right + 52, y + 4, `${times.toFixed(times < 10 ? 2 : 0)}×`, 'end'),
    text(PLOT.right + 62, y + 4, verdict ?? ''),
  ].join('');
}

function legend(y: number): string {
  return [
    line('mark', 12, y, 36, y) + text(44, y + 4, 'from the worst pair of runs to the best'),
    leastMark(PLOT.left, y) + text(PLOT.left + 10, y + 4, 'at least'),
    aimMark(PLOT.left + 90, y) + text(PLOT.left + 100, y + 4, 'aim'),
  ].join('');
}

function leastMark(x: number, y: number): string {
  return `<path class="mark" stroke-width="2.5" d="M${x} ${y - 8}v16"/>`;
}

function aimMark(x: number, y: number): string {
  return `<circle class="aim" cx="${x}" cy="${y}" r="3.5"/>`;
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
