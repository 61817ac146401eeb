import { join } from 'node:path';
import type { AdapterSession } from '../kit/clients/adapter-session.ts';
import { java, javaOptions, startJava } from '../kit/clients/java.ts';
import type { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { runProgram } from '../kit/run-program.ts';
import type { ConformanceTest, TestContext } from './conformance-test.ts';
import { GroupMember, memberPrograms } from './members/group-member.ts';

/** One run of an Apache Kafka command-line tool, and its expected output. */
export interface ToolRun {
  /**
   * The command as a user types it, without the bootstrap address. File names are relative to the cluster's directory.
   */
  readonly command: string;
  /** The script's main class, relative to `org.apache.kafka.tools`. */
  readonly main: string;
  /** The API under test. It is omitted for a tool that only reads files. */
  readonly api?: string;
  readonly input?: string;
  /** A pattern that the output must match. The exit code must be 0. */
  readonly prints: RegExp;
  /** Put `--bootstrap-server` after the subcommand. Most tools expect it first. */
  readonly addressLast?: true;
  /** Run the tool in its own JVM, because it prints its result when the process exits. */
  readonly alone?: true;
  /** While the tool runs, KafkaJS consumes this topic as a member of this group. */
  readonly beside?: { readonly group: string; readonly topic: string };
  /** The file in which the output is saved for a later run. */
  readonly saves?: string;
}

/** Returns a test that runs the tools in order. */
export function toolTest(
  name: string,
  runs: readonly ToolRun[],
  prepare: (context: TestContext) => Promise<void>,
): ConformanceTest {
  return {
    name,
    install: () => java.install(),
    async begin(context) {
      const session = await startJava();
      await prepare(context);
      const steps = runs.map((run) => ({
        scenario: run.command,
        apis: run.api === undefined ? [] : [run.api],
        run: () =>
          run.api === undefined
            ? readFiles(session, run, context.cluster)
            : besideMember(run, context.cluster, () => runTool(session, run, context.cluster)),
      }));
      return { steps, end: () => session.close() };
    },
  };
}

class UnexpectedOutput extends Error {}

export async function runTool(session: AdapterSession, run: ToolRun, cluster: ProcessCluster): Promise<undefined> {
  const { command, main, api, input, prints, addressLast, alone, saves } = run;
  const [, ...words] = command
    .split(' ')
    .map((word) => (/^[\w/-]+\.(?:json|csv|log)$/.test(word) ? join(cluster.directory, word) : word));
  const address = api === undefined ? [] : ['--bootstrap-server', cluster.bootstrap];
  const options = addressLast ? [...words, ...address] : [...address, ...words];
  const { exit, output } = alone ? await runJava(main, options) : await session.tool(main, options, input);
  if (exit !== 0) throw new Error(`exit ${exit}: ${output.slice(-1000)}`);
  if (!prints.test(output)) throw new UnexpectedOutput(`exit 0: ${output.slice(-1000)}`);
  if (saves !== undefined) cluster.file(saves, output);
  return undefined;
}

/** A running node writes small batches to their segment up to 250 ms late. The rest is a margin for a busy machine. */
const DEFERRED_WRITE_MS_MAX = 5000;

/** Repeats the tool only if it succeeds with other output, and only if it started while a write could still be deferred. */
async function readFiles(session: AdapterSession, run: ToolRun, cluster: ProcessCluster): Promise<undefined> {
  const writtenBy = performance.now() + DEFERRED_WRITE_MS_MAX;
  for (;;) {
    const mayBeEarly = performance.now() < writtenBy;
    try {
      return await runTool(session, run, cluster);
    } catch (error) {
      if (!(error instanceof UnexpectedOutput && mayBeEarly)) throw error;
    }
  }
}

async function besideMember(
  { beside }: ToolRun,
  { bootstrap }: ProcessCluster,
  work: () => Promise<undefined>,
): Promise<undefined> {
  if (beside === undefined) return work();
  const command = await memberPrograms.kafkajs();
  const joined = Promise.withResolvers<void>();
  const member = new GroupMember('kafkajs', command, [bootstrap, beside.group, beside.topic], ({ type }) => {
    if (type === 'assigned') joined.resolve();
    if (type === 'gone') joined.reject(new Error(`the group member exited: ${member.errorOutput}`));
  });
  await joined.promise;
  await work().finally(() => member.leave());
  return undefined;
}

async function runJava(main: string, options: readonly string[]) {
  const output = await runProgram('java', [...(await javaOptions()), `org.apache.kafka.tools.${main}`, ...options]);
  return { exit: 0, output: output.toString() };
}
