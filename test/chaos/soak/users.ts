import type { Cluster, NewAcl } from '@moldau/client';
import { PASSWORD } from '../../kit/plain-users.ts';

export const MECHANISM = 'SCRAM-SHA-512';

/** Each line has a resource type, names and operations, as the manual prescribes. A name that ends in `*` is a prefix. */
const GRANTS = {
  history: [
    'topic round-* create,alter,read,write,delete',
    'group round-* read,delete',
    'transactional-id round-* write',
  ],
  churn: ['topic churn-* all', 'group churn-*,abandoned-* all', 'transactional-id churn-* write'],
  burst: ['topic burst all'],
  writer: ['topic ledger,tiered,jobs,events write'],
  reader: ['topic former,tiered,mirrored,done,totals read'],
  former: ['topic former write', 'topic ledger read'],
  worker: ['topic jobs read', 'group workers read', 'topic done write'],
  topology: [
    'topic events read',
    'topic totals write,describe-configs',
    'topic sums.* read,write,describe-configs,create,delete',
    'group sums read',
    'transactional-id sums.* write',
  ],
  schemas: ['topic compatible-*,exclusive-*,identical-*,deleted-*,referrer-* write,delete'],
  source: [
    'topic pgbench_*,orders write,describe-configs',
    'topic source.* read,write,describe-configs,create',
    'group source read',
    'transactional-id source.* write',
  ],
  sink: ['topic pgbench_* read', 'group sink-* read'],
  pipeline: ['topic pgbench_*,orders create,read'],
};

/** Only `admin`, who operates the cluster, is a super user. */
export type User = keyof typeof GRANTS | 'admin';

export async function createUsers({ admin }: Cluster): Promise<void> {
  for (const [user, grants] of Object.entries(GRANTS)) {
    await admin.setUser(user, PASSWORD, { mechanisms: [MECHANISM] });
    await admin.addAcls(grants.flatMap((grant) => aclsOf(user, grant)));
  }
}

function aclsOf(user: string, grant: string): NewAcl[] {
  const [resourceType, names, operations] = grant.split(' ') as [string, string, string];
  return names.split(',').flatMap((name) => {
    const resource = {
      resourceType,
      resourceName: name.replace('*', ''),
      pattern: name.endsWith('*') ? 'prefixed' : 'literal',
    };
    return operations.split(',').map((operation) => ({ principal: `User:${user}`, operation, ...resource }));
  });
}
