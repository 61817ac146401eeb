import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Recording } from './loop-probe.ts';

/** One event-loop iteration. Durations are in ms. */
interface Iteration {
  /** In microseconds of `process.hrtime`. */
  readonly at: number;
  /** The CPU time of the thread. */
  ran: number;
  /** The part of `ran` with the console's bundle on the stack. */
  own: number;
  /** The same as wall-clock time, which includes time in which the thread was descheduled. */
  elapsed: number;
  /** `own`, by the innermost function of the console. */
  readonly by: Map<string, number>;
}

const ITERATION_MS_MAX = 5;
const TIMEOUT_MS = 30_000;
/** Functions in the node's own bundle that load the console. Reading and compiling it counts as console time. */
const LOADING = /^(?:loadLate|findBundle)$/;

/**
 * Measures how long the console blocks a node's event loop. V8's profiler identifies the code, and the thread's CPU
 * time gives the duration.
 */
export class ConsoleProfiler implements Disposable {
  readonly #folder = mkdtempSync(join(tmpdir(), 'moldau-profile-'));
  readonly #spans: { readonly name: string; readonly from: number; readonly to: number }[] = [];

  /** The environment that the nodes need. */
  get env(): NodeJS.ProcessEnv {
    return { NODE_OPTIONS: `--import=${new URL('loop-probe.ts', import.meta.url)}`, LOOP_PROBE: this.#folder };
  }

  /** Profiles `work`, and returns report lines for each `span` within it. */
  async record(pid: number, work: () => Promise<void>): Promise<string[]> {
    await this.#signal(pid, 'recording');
    await work();
    const iterations = iterationsIn(JSON.parse(await this.#signal(pid, 'recording.json')));
    return this.#spans.flatMap(({ name, from, to }) => {
      const within = iterations.filter(({ at }, index) => at <= to && (iterations[index + 1]?.at ?? at) >= from);
      return [`${name}:`, ...describe(within, (to - from) / 1000).map((line) => `  ${line}`)];
    });
  }

  /** Marks a section of the recording. The result of `work` is appended to its name. */
  async span(name: string, work: () => Promise<string | undefined>): Promise<void> {
    const micros = () => Number(process.hrtime.bigint() / 1000n);
    const from = micros();
    const more = await work();
    this.#spans.push({ name: more === undefined ? name : `${name} (${more})`, from, to: micros() });
  }

  [Symbol.dispose](): void {
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #signal(pid: number, fileName: string): Promise<string> {
    const file = join(this.#folder, fileName);
    process.kill(pid, 'SIGUSR2');
    for (const deadline = Date.now() + TIMEOUT_MS; !existsSync(file); await sleep(20))
      if (Date.now() > deadline) throw new Error(`process ${pid} has not written ${file}`);
    return readFileSync(file, 'utf8');
  }
}

function describe(iterations: readonly Iteration[], ms: number): string[] {
  const affected = iterations.filter(({ own }) => own > 0);
  if (affected.length === 0) return ['no sample has the console on its stack'];
  const worst = (time: 'own' | 'elapsed' | 'ran') =>
    affected.reduce((one, other) => (other[time] > one[time] ? other : one));
  const summary = (time: 'own' | 'elapsed') =>
    `${((100 * affected.reduce((sum, iteration) => sum + iteration[time], 0)) / ms).toFixed(1)} % of the time, ${worst(time)[time].toFixed(1)} ms at most, ` +
    `${affected.filter((iteration) => iteration[time] > ITERATION_MS_MAX).length} of ${affected.length} iterations over ${ITERATION_MS_MAX} ms`;
  const [heaviest] = [...worst('own').by].sort((one, other) => other[1] - one[1]);
  return [
    `the console's CPU time: ${summary('own')}; most of the longest in ${heaviest![0]}`,
    `by the clock, with the time in which the node did not run: ${summary('elapsed')}`,
    `with the node's own work and garbage collection, the longest of these iterations ran for ${worst('ran').ran.toFixed(1)} ms`,
  ];
}

/** The time between two marks is divided among its samples. If it has none, the preceding sample is used. */
function iterationsIn({ profile, at, ran, iteration }: Recording): Iteration[] {
  const { samples = [], timeDeltas = [] } = profile;
  const functions = functionsOfConsole(profile);
  const idle = profile.nodes.find(({ callFrame }) => callFrame.functionName === '(idle)')?.id;
  const iterations: Iteration[] = [];
  let [next, nextAt] = [0, profile.startTime + timeDeltas[0]!];
  for (let mark = 0; mark + 1 < at.length; mark++) {
    if (iteration[mark] !== iteration[mark - 1])
      iterations.push({ at: at[mark]!, ran: 0, own: 0, elapsed: 0, by: new Map() });
    const current = iterations.at(-1)!;
    const ms = (ran[mark + 1]! - ran[mark]!) / 1000;
    const taken: number[] = [];
    for (; nextAt < at[mark + 1]!; nextAt += timeDeltas[++next] ?? Number.POSITIVE_INFINITY) {
      if (nextAt < at[mark]! || samples[next] === idle) continue;
      taken.push(samples[next]!);
      if (functions.has(samples[next]!)) current.elapsed += (timeDeltas[next + 1] ?? 0) / 1000;
    }
    if (taken.length === 0) taken.push(samples[next - 1]!);
    current.ran += ms;
    for (const name of taken.flatMap((id) => functions.get(id) ?? [])) {
      current.own += ms / taken.length;
      current.by.set(name, (current.by.get(name) ?? 0) + ms / taken.length);
    }
  }
  return iterations;
}

/** Maps each profile node with the console's bundle on its stack to the innermost console function. */
function functionsOfConsole({ nodes }: Profiler.Profile): Map<number, string> {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const functions = new Map<number, string>();
  const walk = ({ id, callFrame: { url, functionName }, children = [] }: Profiler.ProfileNode, outer?: string) => {
    const isConsole = /serve-(?:console|part)/.test(url) || LOADING.test(functionName);
    const name = isConsole ? functionName || outer || 'a function without a name' : outer;
    if (name !== undefined) functions.set(id, name);
    for (const child of children) walk(byId.get(child)!, name);
  };
  walk(nodes[0]!);
  return functions;
}
