import { join } from 'node:path';
import { runProgram } from '../kit/run-program.ts';
import type { ScratchCluster } from '../kit/scratch-cluster.ts';
import type { AdapterSession } from './adapter-session.ts';
import { java, javaOptions, startJava } from './clients/java.ts';
import { GroupMember, memberPrograms } from './members/group-member.ts';
import type { Stage, Trial } from './trial.ts';

/** One of Apache Kafka's console tools, and what it must say. */
export interface ToolRun {
  /** As a user types it: the script's name and what follows, without the address. Files are in the directory of the cluster. */
  readonly command: string;
  /** The class behind the script, below `org.apache.kafka.tools`. */
  readonly main: string;
  /** None where it reads files only. */
  readonly api?: string;
  readonly input?: string;
  /** In what it prints; the exit code must be 0. */
  readonly prints: RegExp;
  /** Behind the subcommand, where most tools want the address before it. */
  readonly addressLast?: true;
  /** It says the last things when its process ends. */
  readonly alone?: true;
  /** Meanwhile KafkaJS reads this topic as a member of this group. */
  readonly beside?: { readonly group: string; readonly topic: string };
  /** Its output goes to this file, for a later run. */
  readonly saves?: string;
}

/** Runs tools in an order in which each finds what it needs. */
export function toolTrial(name: string, runs: readonly ToolRun[], prepare: (stage: Stage) => Promise<void>): Trial {
  return {
    name,
    install: () => java.install(),
    async begin(stage) {
      const session = await startJava();
      await prepare(stage);
      const steps = runs.map((run) => ({
        scenario: run.command,
        apis: run.api === undefined ? [] : [run.api],
        run: () => besideMember(run, stage.cluster, () => runTool(session, run, stage.cluster)),
      }));
      return { steps, end: () => session.close() };
    },
  };
}

export async function runTool(session: AdapterSession, run: ToolRun, cluster: ScratchCluster): Promise<undefined> {
  const { command, main, api, input, prints, addressLast, alone, saves } = run;
  const [, ...words] = command
    .split(' ')
    .map((word) => (/^[\w/-]+\.(?:json|csv|log)$/.test(word) ? join(cluster.directory, word) : word));
  const address = api === undefined ? [] : ['--bootstrap-server', cluster.bootstrap];
  const options = addressLast ? [...words, ...address] : [...address, ...words];
  const { exit, output } = alone ? await runJava(main, options) : await session.tool(main, options, input);
  if (exit !== 0 || !prints.test(output)) throw new Error(`exit ${exit}: ${output.slice(-1000)}`);
  if (saves !== undefined) cluster.file(saves, output);
  return undefined;
}

async function besideMember(
  { beside }: ToolRun,
  { bootstrap }: ScratchCluster,
  work: () => Promise<undefined>,
): Promise<undefined> {
  if (beside === undefined) return work();
  const command = await memberPrograms.kafkajs();
  const joined = Promise.withResolvers<void>();
  const member = new GroupMember('kafkajs', command, [bootstrap, beside.group, beside.topic], ({ type }) => {
    if (type === 'assigned') joined.resolve();
    if (type === 'gone') joined.reject(new Error(`its member ended: ${member.complaint}`));
  });
  await joined.promise;
  await work().finally(() => member.leave());
  return undefined;
}

async function runJava(main: string, options: readonly string[]) {
  const output = await runProgram('java', [...(await javaOptions()), `org.apache.kafka.tools.${main}`, ...options]);
  return { exit: 0, output: output.toString() };
}
