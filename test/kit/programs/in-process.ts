import { AsyncLocalStorage } from 'node:async_hooks';
import { Readable, Writable } from 'node:stream';
import { runAndReport, type Translate } from '../../../packages/cli/src/main.ts';

/** The commands that neither start nor stop processes. Tests of signals and pipes use `start` or `runAsProcess`. */
const inProcessCommands: ReadonlySet<string | undefined> = new Set([
  'acls',
  'balance',
  'brokers',
  'configs',
  'consume',
  'copy',
  'doctor',
  'elect-leaders',
  'groups',
  'grpc',
  'jobs',
  'log',
  'mirror',
  'produce',
  'queues',
  'quorum',
  'quotas',
  'reassign',
  'redrive',
  'topics',
  'transactions',
  'users',
]);

const overridden = ['stdin', 'stdout', 'stderr', 'env', 'once'] as const;

/** What a command finds on `process` in place of the test's own. Commands that run at the same time each have theirs. */
const overrides = new AsyncLocalStorage<Record<(typeof overridden)[number], unknown>>();

for (const name of overridden) {
  const { get, value } = Object.getOwnPropertyDescriptor(process, name) ?? { value: process[name] };
  Object.defineProperty(process, name, {
    configurable: true,
    get: () => overrides.getStore()?.[name] ?? get?.call(process) ?? value,
  });
}

/** Help goes through `console`, which vitest intercepts. The other words make a command read file descriptor 0 directly. */
const needsProcess = /^--help$|(?:^|=)(?:-|\/dev\/stdin)$/;

/** `CLI_PROCESSES=1` gives every command its own process, as `npm run verify` does. */
export function canRunInProcess(words: readonly string[]): boolean {
  if (process.env.CLI_PROCESSES !== undefined) return false;
  const isOfStore = words[0] === 'storage' && !['format', 'mark-restored'].includes(words[1] ?? 'format');
  // The other two import the user's modules.
  const isOfRegistry = words[0] === 'schemas' && !['check', 'push'].includes(words[1] ?? 'check');
  return (
    (isOfStore || isOfRegistry || inProcessCommands.has(words[0])) && !words.some((word) => needsProcess.test(word))
  );
}

/** Runs a command with its own standard streams and environment. */
export function runInProcess(
  words: readonly string[],
  input: string | Buffer,
  bootstrap: string,
  translate?: Translate,
) {
  return runWithInput(words, Readable.from([Buffer.from(input)], { objectMode: false }), bootstrap, translate);
}

/** Like `runInProcess`, with a standard input that claims to be a terminal. */
export function runInTerminal(words: readonly string[], typed: string, bootstrap: string, { showsStderr = true } = {}) {
  const stdin = Readable.from([Buffer.from(typed)], { objectMode: false });
  return runWithInput(words, Object.assign(stdin, { isTTY: true }), bootstrap, undefined, showsStderr);
}

async function runWithInput(
  words: readonly string[],
  stdin: Readable,
  bootstrap: string,
  translate?: Translate,
  isTTY = false,
) {
  const [stdout, stderr] = [new CapturedOutput(), Object.assign(new CapturedOutput(), { isTTY })];
  const env = { ...process.env, ...(bootstrap !== '' && { MOLDAU_BOOTSTRAP: bootstrap }) };
  const once = () => process; // the command's signal handlers must not outlive it
  const code = await overrides.run({ stdin, stdout, stderr, env, once }, () => runAndReport(words, translate));
  return { code, stdout: stdout.text, stderr: stderr.text };
}

class CapturedOutput extends Writable {
  readonly #chunks: Buffer[] = [];

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: () => void): void {
    this.#chunks.push(chunk);
    done();
  }

  get text(): string {
    return Buffer.concat(this.#chunks).toString();
  }
}
