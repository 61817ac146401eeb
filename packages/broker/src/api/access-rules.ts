import type { ApiName } from '@moldau/kafka-protocol';
import {
  type AccessRule,
  type AccessRules,
  authorizeConfigResource,
  controllerRules,
  type ForwardedName,
  filteringResponse,
  onCluster,
  open,
  perItem,
  perRequest,
} from '@moldau/metadata';
import { Operation } from '@moldau/security';
import { clusterOperations, metadataRules } from './cluster/metadata-rules.ts';
import { groupRules } from './groups/group-rules.ts';
import { recordRules } from './records/record-rules.ts';
import { shareRules } from './share/share-rules.ts';
import { transactionRules } from './transactions/transaction-rules.ts';

const { ALTER, DESCRIBE, DESCRIBE_CONFIGS } = Operation;

/** The authorization rule of each API. An API without a rule does not compile (W10). */
export const accessRules: AccessRules<ApiName> = {
  ...recordRules,
  ...metadataRules,
  ...groupRules,
  ...shareRules,
  ...transactionRules,
  ...(Object.fromEntries(
    Object.entries(controllerRules).map(([name, rule]) => [
      name,
      authorizedByController(rule as AccessRule<ForwardedName>),
    ]),
  ) as unknown as typeof controllerRules),
  apiVersions: open,
  saslHandshake: open,
  saslAuthenticate: open,
  describeCluster: filteringResponse<'describeCluster'>(
    open,
    (response, auth, { includeClusterAuthorizedOperations }) => {
      if (!includeClusterAuthorizedOperations || response.errorCode) return response;
      return { ...response, clusterAuthorizedOperations: clusterOperations(auth) };
    },
  ),
  describeConfigs: perItem('describeConfigs', 'resources', 'results', (resource, auth) => {
    const { resourceType, resourceName } = resource;
    const denial = authorizeConfigResource(auth, DESCRIBE_CONFIGS, resource);
    return denial && { resourceType, resourceName, ...denial, configs: [] };
  }),
  listConfigResources: perRequest('listConfigResources', onCluster(DESCRIBE_CONFIGS)),
  describeLogDirs: perRequest('describeLogDirs', onCluster(DESCRIBE)),
  alterReplicaLogDirs: perRequest('alterReplicaLogDirs', onCluster(ALTER), ({ errorCode }, { dirs }) => ({
    results: dirs.flatMap(({ topics }) =>
      topics.map(({ name, partitions }) => ({
        topicName: name,
        partitions: partitions.map((partitionIndex) => ({ partitionIndex, errorCode })),
      })),
    ),
  })),
  describeAcls: perRequest('describeAcls', onCluster(DESCRIBE)),
  describeClientQuotas: perRequest('describeClientQuotas', onCluster(DESCRIBE_CONFIGS), (denial) => ({
    ...denial,
    entries: null,
  })),
  describeUserScramCredentials: perRequest(
    'describeUserScramCredentials',
    onCluster(DESCRIBE),
    (denial, { users }) => ({
      ...denial,
      results: (users ?? []).map(() => ({ user: '', ...denial, credentialInfos: [] })),
    }),
  ),
};

/**
 * Leaves authorization to the active controller, which has the latest ACLs. A controller that predates ACLs would
 * execute any request, but no ACL can be created while such a node exists. So while this broker knows no ACL, it also
 * applies the rule itself, and responds without forwarding if the rule denies the whole request.
 */
function authorizedByController<Name extends ForwardedName>(rule: AccessRule<Name>): AccessRule<Name> {
  return (request, auth) => {
    const decision = auth.image.acls.size === 0 ? rule(request, auth) : undefined;
    return decision !== undefined && 'response' in decision ? decision : undefined;
  };
}
