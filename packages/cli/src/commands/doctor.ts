import { type Findings, hasLeader, productionFindings, quorumFindings, shellWord } from '@moldau/operations';
import type { Survey } from '@moldau/server';
import { asNodeOption, checkAsNodeAlone, openAsNode } from '../client/as-node.ts';
import { connectionOptions, connectOptions, connectWith, protocolOf } from '../client/connect-options.ts';
import { requireMoldau } from '../client/moldau-only.ts';
import { securityStage } from '../cluster/security-files.ts';
import type { Arguments, Help } from '../command.ts';
import { CommandFailure, Exit } from '../command-failure.ts';
import { clientFindings } from '../doctor/client-findings.ts';
import { writeBundle } from '../doctor/support-bundle.ts';
import { type Surveyor, stalledLeader, surveyorAsClient, surveyorAsNode } from '../doctor/take-survey.ts';
import { printJson, printLine, printNotice } from '../terminal/print.ts';
import { version } from '../version.ts';

export const options = {
  ...connectOptions,
  ...asNodeOption,
  bundle: {
    type: 'string',
    describe: 'Also write the settings, logs and metrics of all nodes to this .tar.gz file, without records or secrets',
  },
  production: {
    type: 'boolean',
    default: false,
    describe: 'Also check the production checklist, and fail for each item that is not met or cannot be checked',
  },
  json: { type: 'boolean', default: false, describe: 'Print JSON: { problems, warnings, bundle }' },
} as const;

export const help: Help = {
  notes: [
    'The command exits with 1 if it finds a problem, and with 0 if it has only warnings.',
    'A quorum that does not commit, two histories under one cluster id, and a stale voter address are problems. No spare voter, missing security and topics with a single replica are warnings.',
    '`--production` and `--bundle` read the settings of all nodes, which needs `Alter` on the cluster, or `--as-node`.',
    '`--production` knows a machine by the host name in its peer address, so it cannot see that two pods or virtual machines share one.',
  ],
  examples: [
    ['Check the cluster', 'moldau doctor'],
    ['Check whether it is ready for production', 'moldau doctor --production'],
    ['Collect what a bug report needs', 'moldau doctor --bundle moldau.tar.gz'],
  ],
};

type Print = (line: string) => void;

interface Examination extends Findings {
  /** The reports of the nodes, or why there are none. */
  readonly survey: Survey | string;
}

/** Prints each problem with its remedy. */
export async function run(args: Arguments<typeof options>): Promise<number> {
  if (args.bundle === '') throw new CommandFailure('usage', '--bundle needs a file name, such as moldau.tar.gz');
  const output: string[] = [];
  const print = (line: string) => {
    output.push(line);
    if (!args.json) printLine(line);
  };
  print(`moldau ${version()}, Node ${process.version}, ${process.platform} ${process.arch}`);
  const examination = await (args.asNode === undefined ? examineAsClient : examineAsNode)(args, print);
  const { problems, warnings, survey } = args.production ? withChecklist(examination) : examination;
  const lines = [...problems, ...warnings.map((warning) => `warning: ${warning}`)];
  for (const line of lines.length === 0 ? ['nothing found'] : lines) print(line);
  let bundle: string | null = null;
  try {
    if (args.bundle !== undefined) {
      if (typeof survey === 'string')
        throw new CommandFailure('failed', `no bundle was written: ${survey}; ${AS_NODE}`);
      (args.json ? printNotice : printLine)(writeBundle(args.bundle, survey, output, new Date()));
      bundle = args.bundle;
    }
  } finally {
    if (args.json) printJson({ problems, warnings, bundle });
  }
  return problems.length === 0 ? 0 : Exit.failed;
}

const AS_NODE =
  "on a node's machine, moldau doctor --as-node FILE works without a quorum and without client credentials";

/** A warning about an item of the checklist becomes a problem. */
function withChecklist({ problems, warnings, survey }: Examination): Examination {
  const unmet =
    typeof survey === 'string'
      ? [`the checklist was not checked: ${survey}; ${AS_NODE}`]
      : productionFindings(survey, new Date());
  return {
    problems: [...problems, ...unmet.map((finding) => `production: ${finding}`)],
    warnings: warnings.filter((warning) => !unmet.includes(warning)),
    survey,
  };
}

/** Whether the survey must include the nodes' settings and the metadata. */
function needsDetails({ bundle, production }: Arguments<typeof options>): boolean {
  return bundle !== undefined || production;
}

async function examineAsClient(args: Arguments<typeof options>, print: Print): Promise<Examination> {
  const protocol = protocolOf(args);
  requireMoldau('moldau doctor', protocol);
  const connection = await connectionOptions(args);
  const unfinished = unfinishedSecuring(args);
  await using cluster = await connectWith(connection, protocol).catch((error) => {
    for (const problem of unfinished) printNotice(problem);
    if (args.bundle !== undefined) printNotice(AS_NODE);
    throw error;
  });
  requireMoldau('moldau doctor', cluster.protocol);
  const forBundle = args.bundle !== undefined;
  // A bundle matters most when the checks fail, so they must not prevent it.
  const checked = clientFindings(cluster, print).catch((error: Error): Findings => {
    if (!forBundle) throw error;
    return { problems: [`the checks through the client port failed: ${error.message}`], warnings: [] };
  });
  const [client, quorum] = await Promise.all([
    checked,
    examineQuorum(surveyorAsClient(connection), needsDetails(args)),
  ]);
  return {
    problems: [...unfinished, ...client.problems, ...quorum.problems],
    warnings: [...client.warnings, ...quorum.warnings],
    survey: quorum.survey,
  };
}

function unfinishedSecuring({ dir, bootstrap }: Arguments<typeof options>): string[] {
  if (dir === undefined || bootstrap !== undefined || ['open', 'secured'].includes(securityStage(dir))) return [];
  return [`securing is unfinished, so some nodes may admit any client: run moldau secure --dir ${shellWord(dir)}`];
}

/** Checks only the quorum, because the peer port serves no client requests. */
async function examineAsNode(args: Arguments<typeof options>, print: Print): Promise<Examination> {
  checkAsNodeAlone(args);
  using access = await openAsNode(args.asNode!);
  const examination = await examineQuorum(surveyorAsNode(access), needsDetails(args));
  const survey = examination.survey as Survey;
  if (survey.nodes.length === 0)
    throw new CommandFailure(
      'failed',
      `no node responds at ${access.knownAddresses.join(', ')}; start one, or check its log`,
    );
  const clusterId =
    survey.nodes.find(({ discovered }) => discovered?.isMember)?.discovered?.clusterId ?? '(not founded)';
  print(
    `cluster ${clusterId}: ${survey.nodes.length} of ${survey.nodes.length + survey.silent.length} peer ports respond; --as-node checks only the quorum${args.production ? ' and the production checklist' : ''}`,
  );
  const isKnown = survey.nodes.some(({ discovered }) => discovered !== null);
  const leaderless = isKnown && !hasLeader(survey) ? ['no active controller: start a majority of the controllers'] : [];
  return { ...examination, problems: [...leaderless, ...examination.problems] };
}

async function examineQuorum(surveyor: Surveyor, forBundle: boolean): Promise<Examination> {
  const survey = await surveyor(forBundle);
  if (typeof survey === 'string') return { problems: [], warnings: [`the quorum was not checked: ${survey}`], survey };
  return { ...quorumFindings(survey, await stalledLeader(survey, surveyor), new Date()), survey };
}
