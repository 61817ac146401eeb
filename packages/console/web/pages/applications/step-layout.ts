// Places the steps of a topology from top to bottom, each in a row below all its parents. The unit is the pixel.

export const BOX_WIDTH = 256;
/** The space between two rows, and between two columns. */
const GAP = 28;

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly height: number;
}

export interface Layout {
  readonly boxes: readonly Box[];
  /** SVG paths, each from the bottom of a step to the top of one that it feeds. */
  readonly edges: readonly string[];
  readonly width: number;
  readonly height: number;
}

interface Cell {
  readonly row: number;
  readonly column: number;
}

/** The parents of a step are indexes of earlier steps. */
export function layOut(steps: readonly { readonly parents: readonly number[]; readonly height: number }[]): Layout {
  const cells: Cell[] = [];
  const heights: number[] = [];
  for (const { parents, height } of steps) {
    const row = parents.reduce((lowest, parent) => Math.max(lowest, cells[parent]!.row + 1), 0);
    let column = parents.map((parent) => cells[parent]!.column).sort((a, b) => a - b)[0] ?? 0;
    while (cells.some((cell) => cell.row === row && cell.column === column)) column++;
    cells.push({ row, column });
    heights[row] = Math.max(heights[row] ?? 0, height);
  }
  const topOf = (row: number) => heights.slice(0, row).reduce((sum, height) => sum + height + GAP, 0);
  const boxes = cells.map(({ row, column }) => ({
    left: column * (BOX_WIDTH + GAP),
    top: topOf(row),
    height: heights[row]!,
  }));
  return {
    boxes,
    edges: steps.flatMap(({ parents }, index) => parents.map((parent) => edge(boxes[parent]!, boxes[index]!))),
    width: boxes.reduce((last, { left }) => Math.max(last, left), 0) + BOX_WIDTH + GAP,
    height: topOf(heights.length) - GAP,
  };
}

/** An edge that skips rows runs between two columns, so that it passes behind no step. */
function edge(from: Box, to: Box): string {
  const [start, end, bottom] = [from.left + BOX_WIDTH / 2, to.left + BOX_WIDTH / 2, from.top + from.height];
  const bend = (x: number, y: number, toX: number) => `C${x} ${y + GAP / 2} ${toX} ${y + GAP / 4} ${toX} ${y + GAP}`;
  if (to.top === bottom + GAP) return `M${start} ${bottom}${bend(start, bottom, end)}`;
  const between = to.left < from.left ? from.left - GAP / 2 : from.left + BOX_WIDTH + GAP / 2;
  return `M${start} ${bottom}${bend(start, bottom, between)}V${to.top - GAP}${bend(between, to.top - GAP, end)}`;
}
