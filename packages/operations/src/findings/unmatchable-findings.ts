import type { Cluster } from '@moldau/client';
import { MoldauError, PRINCIPAL_SETTINGS, principalRemarks } from '@moldau/core';
import type { Acl, QuotaEntity } from '@moldau/security';
import { aclAsOptions } from '../describe/describe-access.ts';
import { shellWord } from '../text/shell-word.ts';
import type { ExaminedBroker } from './security-findings.ts';
import { aclProblem, aclWarning, quotaProblem, quotaWarning } from './unmatchable.ts';

/** The resource types for which `moldau acls remove` has an option. */
const TYPES_WITH_OPTIONS = ['topic', 'group', 'transactional-id', 'cluster'];

/** Returns a warning for each ACL, quota, super user and role member that certainly or probably matches no client. */
export async function unmatchableFindings(
  { admin }: Cluster,
  brokers: readonly (ExaminedBroker | undefined)[],
  timeoutMs: number,
): Promise<string[]> {
  const [ofAcls, ofQuotas] = await Promise.all([
    admin.listAcls({}, { timeoutMs }).then((acls) => acls.flatMap(aclFinding), unchecked('ACLs')),
    admin
      .listQuotas({ timeoutMs })
      .then((all) => all.flatMap(({ entity }) => quotaFinding(entity)), unchecked('quotas')),
  ]);
  const ofSettings = brokers.flatMap((broker) =>
    PRINCIPAL_SETTINGS.flatMap((name) =>
      principalRemarks(name, broker?.settings.get(name) ?? '').map(({ text }) => `${name}: ${text}`),
    ),
  );
  return [...ofAcls, ...ofQuotas, ...new Set(ofSettings)];
}

function aclFinding(acl: Acl): string[] {
  const why = aclProblem(acl) ?? aclWarning(acl);
  if (why === undefined) return [];
  const hasCommand = TYPES_WITH_OPTIONS.includes(acl.resourceType) && acl.host !== '';
  // Without --host the command would also remove the ACLs that differ only in their host.
  const host = acl.host === '*' ? " --host '*'" : '';
  const remedy = hasCommand ? `; to remove it: moldau acls remove ${aclAsOptions(acl)}${host}` : '';
  return [`an ACL (${acl.permission} ${acl.operation}): ${why}${remedy}`];
}

function quotaFinding(entity: QuotaEntity): string[] {
  const why = quotaProblem(entity) ?? quotaWarning(entity);
  if (why === undefined) return [];
  const options = Object.entries({ user: entity.user, client: entity.clientId }).flatMap(([word, name]) => {
    if (name === undefined) return [];
    return name === null ? `--default-${word}` : `--for-${word} ${shellWord(name)}`;
  });
  return [`a quota: ${why}; to remove it: moldau quotas remove ${options.join(' ')}`];
}

/**
 * Returns a `catch` handler that warns only if the listing was denied. Other errors are ignored: an unreachable broker
 * is reported elsewhere, and a cluster without an authorizer has no ACLs to check.
 */
function unchecked(what: string): (error: unknown) => string[] {
  return (error) => {
    if (!(error instanceof MoldauError)) throw error;
    return error.error === 'CLUSTER_AUTHORIZATION_FAILED' ? [`${what} were not checked: ${error.message}`] : [];
  };
}
