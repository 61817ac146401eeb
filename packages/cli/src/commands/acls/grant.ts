import { nearestName } from '@moldau/core';
import { aclInWords, TEMPLATES, type TemplateName, templateEntries } from '@moldau/security';
import { parsePrincipal } from '../../acls/acl-options.ts';
import { checkNewAcls } from '../../acls/check-acls.ts';
import { printAcls } from '../../acls/print-acls.ts';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import type { Arguments } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';
import { printNotice } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  to: { type: 'string', demandOption: true, describe: 'User:alice or Role:ops' },
  topic: { type: 'string', describe: 'A name, a prefix as web*, or * for all' },
  group: { type: 'string', describe: 'The same of groups' },
  'transactional-id': { type: 'string', describe: 'The same of transactional ids' },
  host: { type: 'string', describe: 'Only from this address' },
  moves: { type: 'boolean', default: false, describe: 'An operator may move partitions, and so change ACLs and users' },
  json: { type: 'boolean', default: false },
} as const;

/** Writes ordinary entries, and prints them. */
export async function run(args: Arguments<typeof options, { readonly template: string }>): Promise<void> {
  const { topic, group, transactionalId, host, moves } = args;
  const principal = parsePrincipal('to', args.to);
  const grant = { principal, topic, group, transactionalId, host, moves };
  const entries = templateEntries(parseTemplate(args.template), grant);
  if ('error' in entries) throw new CommandFailure('usage', entries.error);
  const acls = entries.map(aclInWords);
  checkNewAcls(acls);
  await using cluster = await connectCluster(args);
  await cluster.admin.addAcls(acls);
  printAcls(acls, args);
  if (moves) printNotice(`moldau: with alter on the cluster ${principal} can also change ACLs and users`);
}

function parseTemplate(text: string): TemplateName {
  if (Object.hasOwn(TEMPLATES, text)) return text as TemplateName;
  const names = Object.keys(TEMPLATES);
  const nearest = nearestName(text, names);
  const help = nearest ? `did you mean ${nearest}?` : `there are ${names.join(', ')}`;
  throw new CommandFailure('usage', `there is no template '${text}'; ${help}`);
}
