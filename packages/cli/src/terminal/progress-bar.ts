import { printable } from '@moldau/operations/terminal';

const WIDTH = 24;
const TERMINAL_INTERVAL_MS = 100;
const LOG_INTERVAL_MS = 5000;

type Output = Pick<NodeJS.WriteStream, 'write'> & { readonly isTTY?: boolean; readonly columns?: number };

/** Shows progress on stderr. On a terminal it redraws one line, and elsewhere it prints a line every few seconds. */
export class ProgressBar implements Disposable {
  readonly #output: Output;
  #shownAt: number;
  #isOnScreen = false;
  #hasShown = false;

  constructor(output: Output = process.stderr) {
    this.#output = output;
    this.#shownAt = output.isTTY ? Number.NEGATIVE_INFINITY : performance.now();
  }

  /** `fraction` is the finished share, from 0 to 1. */
  show(fraction: number, text: string): void {
    const { isTTY, columns } = this.#output;
    if (performance.now() - this.#shownAt < (isTTY ? TERMINAL_INTERVAL_MS : LOG_INTERVAL_MS)) return;
    this.#shownAt = performance.now();
    this.#hasShown = true;
    const share = Math.min(1, Math.max(0, fraction));
    const line = `${String(Math.floor(share * 100)).padStart(3)}%  ${printable(text)}`;
    if (!isTTY) return void this.#output.write(`${line}\n`);
    const bar = '█'.repeat(Math.floor(share * WIDTH)).padEnd(WIDTH, '░');
    // A line that wraps could not be redrawn.
    this.#output.write(`\r\x1b[K${`${bar} ${line}`.slice(0, (columns || 80) - 1)}`);
    this.#isOnScreen = true;
  }

  /** Erases the bar, so that other output can follow. */
  end(): void {
    if (this.#isOnScreen) this.#output.write('\r\x1b[K');
    this.#isOnScreen = false;
  }

  /** Replaces the bar with a closing line, unless the work ended before any progress was shown. */
  finish(text: string): void {
    this.end();
    if (this.#hasShown) this.#output.write(`${printable(text)}\n`);
  }

  [Symbol.dispose](): void {
    this.end();
  }
}
