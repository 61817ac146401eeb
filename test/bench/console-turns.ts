import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Recording } from './loop-probe.ts';

/** One turn of an event loop; in ms. */
interface Turn {
  /** In microseconds of `process.hrtime`. */
  readonly at: number;
  /** Processor time of the thread, for whomever. */
  ran: number;
  /** Of that, with the console's bundle on the stack. */
  own: number;
  /** The same by the clock: time in which the system ran others counts too. */
  elapsed: number;
  /** `own`, by the innermost function of the console. */
  readonly by: Map<string, number>;
}

const TURN_MS_MAX = 5;
const PATIENCE_MS = 30_000;
/** In the node's own bundle. What Node takes to read and compile the console counts too. */
const LOADING = /^(?:loadConsole|builtConsole)$/;

/** Tells whose code has held the loop of one node: V8's profiler says who, and the thread's processor time how long. */
export class ConsoleTurns implements Disposable {
  readonly #folder = mkdtempSync(join(tmpdir(), 'moldau-profile-'));
  readonly #spans: { readonly name: string; readonly from: number; readonly to: number }[] = [];

  /** For the nodes. */
  get env(): NodeJS.ProcessEnv {
    return { NODE_OPTIONS: `--import=${new URL('loop-probe.ts', import.meta.url)}`, LOOP_PROBE: this.#folder };
  }

  /** Some lines for each `span` within `work`. */
  async record(pid: number, work: () => Promise<void>): Promise<string[]> {
    await this.#signal(pid, 'recording');
    await work();
    const turns = turnsIn(JSON.parse(await this.#signal(pid, 'recording.json')));
    return this.#spans.flatMap(({ name, from, to }) => {
      const within = turns.filter(({ at }, index) => at <= to && (turns[index + 1]?.at ?? at) >= from);
      return [`${name}:`, ...describe(within, (to - from) / 1000).map((line) => `  ${line}`)];
    });
  }

  /** What `work` resolves to is added to the name. */
  async span(name: string, work: () => Promise<string | undefined>): Promise<void> {
    const micros = () => Number(process.hrtime.bigint() / 1000n);
    const from = micros();
    const more = await work();
    this.#spans.push({ name: more === undefined ? name : `${name} (${more})`, from, to: micros() });
  }

  [Symbol.dispose](): void {
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #signal(pid: number, answer: string): Promise<string> {
    const file = join(this.#folder, answer);
    process.kill(pid, 'SIGUSR2');
    for (const deadline = Date.now() + PATIENCE_MS; !existsSync(file); await sleep(20))
      if (Date.now() > deadline) throw new Error(`process ${pid} has not written ${file}`);
    return readFileSync(file, 'utf8');
  }
}

function describe(turns: readonly Turn[], ms: number): string[] {
  const its = turns.filter(({ own }) => own > 0);
  if (its.length === 0) return ['no sample has the console on its stack'];
  const worst = (time: 'own' | 'elapsed' | 'ran') =>
    its.reduce((one, other) => (other[time] > one[time] ? other : one));
  const figures = (time: 'own' | 'elapsed') =>
    `${((100 * its.reduce((sum, turn) => sum + turn[time], 0)) / ms).toFixed(1)} % of the time, ${worst(time)[time].toFixed(1)} ms at most, ` +
    `${its.filter((turn) => turn[time] > TURN_MS_MAX).length} of ${its.length} turns over ${TURN_MS_MAX} ms`;
  const [heaviest] = [...worst('own').by].sort((one, other) => other[1] - one[1]);
  return [
    `the console's processor time: ${figures('own')}; most of the longest in ${heaviest![0]}`,
    `by the clock, with the time in which the node did not run: ${figures('elapsed')}`,
    `with the node's own work and garbage collection, the longest of these turns ran for ${worst('ran').ran.toFixed(1)} ms`,
  ];
}

/** The time between two marks is shared among the samples in it. Where there is none, the last one before it counts. */
function turnsIn({ profile, at, ran, turn }: Recording): Turn[] {
  const { samples = [], timeDeltas = [] } = profile;
  const functions = functionsOfConsole(profile);
  const idle = profile.nodes.find(({ callFrame }) => callFrame.functionName === '(idle)')?.id;
  const turns: Turn[] = [];
  let [next, nextAt] = [0, profile.startTime + timeDeltas[0]!];
  for (let mark = 0; mark + 1 < at.length; mark++) {
    if (turn[mark] !== turn[mark - 1]) turns.push({ at: at[mark]!, ran: 0, own: 0, elapsed: 0, by: new Map() });
    const its = turns.at(-1)!;
    const ms = (ran[mark + 1]! - ran[mark]!) / 1000;
    const taken: number[] = [];
    for (; nextAt < at[mark + 1]!; nextAt += timeDeltas[++next] ?? Number.POSITIVE_INFINITY) {
      if (nextAt < at[mark]! || samples[next] === idle) continue;
      taken.push(samples[next]!);
      if (functions.has(samples[next]!)) its.elapsed += (timeDeltas[next + 1] ?? 0) / 1000;
    }
    if (taken.length === 0) taken.push(samples[next - 1]!);
    its.ran += ms;
    for (const name of taken.flatMap((id) => functions.get(id) ?? [])) {
      its.own += ms / taken.length;
      its.by.set(name, (its.by.get(name) ?? 0) + ms / taken.length);
    }
  }
  return turns;
}

/** For each place of the profile that has the console's bundle on its stack, the innermost function of that. */
function functionsOfConsole({ nodes }: Profiler.Profile): Map<number, string> {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const functions = new Map<number, string>();
  const walk = ({ id, callFrame: { url, functionName }, children = [] }: Profiler.ProfileNode, outer?: string) => {
    const isIts = url.includes('serve-console') || LOADING.test(functionName);
    const name = isIts ? functionName || outer || 'a function without a name' : outer;
    if (name !== undefined) functions.set(id, name);
    for (const child of children) walk(byId.get(child)!, name);
  };
  walk(nodes[0]!);
  return functions;
}
