import { nearestName } from '@moldau/core';
import { aclInWords, TEMPLATES, type TemplateName, templateEntries } from '@moldau/security';
import { parsePrincipal } from '../../acls/acl-options.ts';
import { checkNewAcls } from '../../acls/check-acls.ts';
import { printAcls } from '../../acls/print-acls.ts';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, jsonOption } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';
import { printNotice } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  to: { type: 'string', demandOption: true, describe: 'The principal, such as User:alice or Role:ops' },
  topic: { type: 'string', describe: "A topic name, a prefix such as 'web*', or * for all topics" },
  group: { type: 'string', describe: 'A consumer group id, a prefix, or * for all groups' },
  'transactional-id': { type: 'string', describe: 'A transactional id, a prefix, or * for all ids' },
  host: { type: 'string', describe: 'The client address or CIDR range that the ACLs apply to' },
  reassignments: {
    type: 'boolean',
    alias: 'moves',
    default: false,
    describe: 'Let an operator reassign partitions. This grants Alter on the cluster, which also covers ACLs and users',
  },
  ...jsonOption,
} as const;

export const help: Help = {
  positionals: { template: 'The set of ACLs: reader, writer, sink, owner, operator or auditor' },
  examples: [
    ['Let alice consume a topic in a group', 'moldau acls grant reader --to User:alice --topic orders --group billing'],
    [
      'Let a role operate the cluster and reassign partitions',
      'moldau acls grant operator --to Role:ops --reassignments',
    ],
  ],
};

/** Expands the template into ordinary ACLs, adds them and prints them. */
export async function run(args: Arguments<typeof options, { readonly template: string }>): Promise<void> {
  const { topic, group, transactionalId, host, reassignments } = args;
  const principal = parsePrincipal('to', args.to);
  const grant = { principal, topic, group, transactionalId, host, moves: reassignments };
  const entries = templateEntries(parseTemplate(args.template), grant);
  if ('error' in entries) throw new CommandFailure('usage', entries.error);
  const acls = entries.map(aclInWords);
  checkNewAcls(acls);
  await using cluster = await connectMoldau('moldau acls', args);
  await cluster.admin.addAcls(acls);
  printAcls(acls, args);
  if (reassignments) printNotice(`moldau: with Alter on the cluster, ${principal} can also change ACLs and users`);
}

function parseTemplate(text: string): TemplateName {
  if (Object.hasOwn(TEMPLATES, text)) return text as TemplateName;
  const names = Object.keys(TEMPLATES);
  const nearest = nearestName(text, names);
  const help = nearest ? `did you mean ${nearest}?` : `the templates are ${names.join(', ')}`;
  throw new CommandFailure('usage', `there is no template '${text}'; ${help}`);
}
