import { formatDuration } from '@moldau/operations';

const WINDOW_MS = 15_000;
const MEASURED_MS_MIN = 1000;

/** Estimates the rate of a copy, and its remaining time, from the last seconds. */
export class RecordRate {
  readonly #samples: { readonly at: number; readonly done: number }[] = [];

  /** Returns a text to append to the progress, such as `, 500/s, 2m left`. It is empty while nothing moves. */
  describe(done: number, left: number): string {
    const at = performance.now();
    this.#samples.push({ at, done });
    while (at - (this.#samples[1]?.at ?? at) >= WINDOW_MS) this.#samples.shift();
    const first = this.#samples[0]!;
    if (at - first.at < MEASURED_MS_MIN || done <= first.done || left === 0) return '';
    const perSecond = (1000 * (done - first.done)) / (at - first.at);
    return `, ${Math.ceil(perSecond)}/s, ${formatDuration(1000 * Math.ceil(left / perSecond))} left`;
  }
}
