/** How a mutant was detected. */
export interface Detection {
  /** The first failing seed, or the model or test that failed. Undefined if the mutant survived. */
  readonly by: number | 'model' | 'test' | undefined;
  readonly problem: string;
}

/** Returns the median number of seeds needed per range, including the seed that found the bug. */
export function medianSeeds(detections: readonly Pick<Detection, 'by'>[], starts: readonly number[]): number {
  const needed = detections.map(({ by }, range) => Number(by) - starts[range]! + 1).sort((a, b) => a - b);
  return needed[Math.floor(needed.length / 2)]!;
}
