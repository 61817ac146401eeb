/** `TEST_SCALE` multiplies the number of cases of every random test and sweep. */
export const TEST_SCALE = Number(process.env.TEST_SCALE || 1);
if (!(TEST_SCALE > 0)) throw new Error(`TEST_SCALE must be a positive number, not '${process.env.TEST_SCALE}'`);

/** Returns the number of cases at the current scale. `count` is that at scale 1, and `max` that of a soak. */
export function scaled(count: number, max: number): number {
  return Math.min(max, Math.ceil(count * TEST_SCALE));
}

/** Returns the distance between the steps at which a sweep crashes. Below scale 1 a sweep omits steps. */
export function scaledStride(): number {
  return Math.ceil(1 / TEST_SCALE);
}

/** Returns `count` fixed seeds, and as many from `MOLDAU_FRESH_SEED` if it is set. CI sets it for each commit. */
export function testSeeds(count = 1): number[] {
  const fresh = process.env.MOLDAU_FRESH_SEED;
  const firstSeeds = fresh === undefined ? [1] : [1, Number(fresh)];
  return firstSeeds.flatMap((first) => Array.from({ length: count }, (_, index) => first + index));
}

/** Returns the error of a seed, with the command that repeats it. `file` is a part of the test's path. */
export function seedFailure(seed: number, file: string, cause: unknown): Error {
  const command = `MOLDAU_FRESH_SEED=${seed} TEST_SCALE=${TEST_SCALE} npm test -- ${file}`;
  return new Error(`seed ${seed}: ${(cause as Error).message}\nagain: ${command}`, { cause });
}
