import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import type { ConformanceTest } from './conformance-test.ts';
import { type ToolRun, toolTest } from './tool-test.ts';

/** The tools do not authenticate, so the ACLs of `User:ANONYMOUS` apply. A resource without any ACL is open. */
const OPTIONS = [
  '--nodes',
  '1',
  '--set',
  'authorizer.class.name=moldau',
  '--set',
  'allow.everyone.if.no.acl.found=true',
];

const acls = (options: string, prints: RegExp, api = 'DescribeAcls'): ToolRun => ({
  command: `kafka-acls ${options}`,
  main: 'AclCommand',
  api,
  prints,
});
const add = (options: string) => acls(`--add ${options}`, /^Adding ACLs for resource /m, 'CreateAcls');
const topics = (options: string, prints: RegExp, api: string): ToolRun => ({
  command: `kafka-topics ${options}`,
  main: 'TopicCommand',
  api,
  prints,
});

/** Matches output that contains all of these entries, in any order. */
const listing = (...entries: string[]) => new RegExp(entries.map((entry) => `(?=.*${entry})`).join(''), 's');
const entry = (principal: string, operation: string, permission = 'ALLOW', host = '\\*') =>
  `principal=${principal}, host=${host}, operation=${operation}, permissionType=${permission}`;

const runs: readonly ToolRun[] = [
  topics('--create --topic web', /Created topic web/, 'CreateTopics'),
  topics('--create --topic open', /Created topic open/, 'CreateTopics'),
  add('--allow-principal User:alice --consumer --topic web --group billing'),
  acls('--list --topic web', listing(entry('User:alice', 'READ'), entry('User:alice', 'DESCRIBE'))),
  acls('--list --group billing', listing(entry('User:alice', 'READ'))),
  topics('--list', /^(?!.*web).*open/s, 'Metadata'),
  add('--allow-principal Role:ops --producer --topic we --resource-pattern-type prefixed --transactional-id we'),
  acls(
    '--list --principal Role:ops',
    listing(...['WRITE', 'DESCRIBE', 'CREATE'].map((one) => entry('Role:ops', one)), 'TRANSACTIONAL_ID'),
  ),
  add('--deny-principal User:bob --deny-host 10.0.0.7 --operation All --topic web'),
  acls(
    '--list --topic web --resource-pattern-type match',
    listing('PREFIXED', entry('User:bob', 'ALL', 'DENY', '10.0.0.7')),
  ),
  add('--allow-principal User:ANONYMOUS --operation Describe --topic web'),
  topics('--list', /^web$/m, 'Metadata'),
  acls('--remove --force --allow-principal User:alice --consumer --topic web --group billing', /^/, 'DeleteAcls'),
  acls('--list', /^(?!.*alice).*User:bob/s),
  acls('--remove --force --topic web --resource-pattern-type match', /^/, 'DeleteAcls'),
  acls('--list', /^(?!.*TOPIC).*TRANSACTIONAL_ID/s),
];

const tools = toolTest('acl-tools', runs, async () => {});

/** Runs Apache Kafka's `kafka-acls` against a separate node that has an authorizer. */
export const aclTools: ConformanceTest = {
  ...tools,
  async begin(context) {
    const cluster = await ProcessCluster.up(OPTIONS);
    const { steps, end } = await tools.begin({ ...context, cluster });
    return {
      steps,
      async end() {
        await end();
        await cluster.close();
      },
    };
  },
};
