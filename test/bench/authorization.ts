// Measures the cost of authorization: cached on the data path, and looked up among many ACLs.
import { PerformanceObserver } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { defaultConfiguration, type Offset, type TopicId, type Uuid } from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import { authorizeTopic, ClusterImage, imageAuthorizer } from '@moldau/metadata';
import { Access, AclResource, AuditLog, Operation, Pattern, Permission } from '@moldau/security';
import { commandLine } from '../kit/command-line.ts';

const CACHED_NS_MAX = 50;
const UNCACHED_NS_MAX = 2000;
const TOPICS = 16;

const { entries, rounds } = commandLine('bench:rights', {
  entries: { type: 'number', default: 10_000, describe: 'access control entries in the cluster' },
  rounds: { type: 'number', default: 15, describe: 'repetitions of each measurement; the median is reported' },
});

const idOf = (number: number) => `${String(number).padStart(21, 'B')}A` as TopicId;
const image = new ClusterImage();
const replay = (record: MetadataRecord) =>
  image.replay(record, { offset: image.endOffset as Offset, epoch: 1 as never });
const names = Array.from({ length: Math.max(entries, TOPICS) }, (_, i) => `team-${i % 100}.events-${i}`);
const ids = names.slice(0, TOPICS).map((name, i) => {
  replay(metadataRecord('TopicRecord', { name, topicId: idOf(i) }));
  return idOf(i);
});
for (const [i, name] of names.entries()) {
  const isPrefix = i >= TOPICS && i % 4 === 0;
  const entry = {
    id: idOf(i) as Uuid,
    resourceType: AclResource.TOPIC,
    resourceName: isPrefix ? name.slice(0, -1 - (i % 3)) : name,
    patternType: isPrefix ? Pattern.PREFIXED : Pattern.LITERAL,
    principal: i < TOPICS ? 'User:alice' : `User:user-${i % 500}`,
  };
  replay(
    metadataRecord('AccessControlEntryRecord', {
      ...entry,
      host: '*',
      operation: Operation.WRITE,
      permissionType: Permission.ALLOW,
    }),
  );
}

const configuration = defaultConfiguration({ 'authorizer.class.name': 'moldau' });
const access = new Access(new AuditLog('denied', {} as never), imageAuthorizer(image, configuration));
const by = { identity: { principal: 'User:alice', roles: [] }, remoteAddress: '10.0.0.7:5000' };
const context = { authorizer: access.forRequest(by, 'Produce')!, image };

/** Authorizes by topic id, as Produce and Fetch do. */
function authorizeCached(times: number): number {
  let allowed = 0;
  for (let i = 0; i < times; i++)
    if (authorizeTopic(context, Operation.WRITE, '', ids[i % TOPICS]) === undefined) allowed++;
  return allowed;
}

/** Uses more names than a connection caches, so each one is looked up. */
function authorizeUncached(times: number): number {
  let allowed = 0;
  for (let i = 0; i < times; i++)
    if (context.authorizer.permissions.may(Operation.WRITE, AclResource.TOPIC, names[i % names.length]!)) allowed++;
  return allowed;
}

/** Measures this thread's CPU time, so that other work on the machine has little effect. */
function nanosecondsEach(authorize: (times: number) => number, times: number): number {
  const samples = Array.from({ length: rounds }, () => {
    const began = process.threadCpuUsage();
    if (authorize(times) === 0) throw new Error('nothing was allowed');
    const { user, system } = process.threadCpuUsage(began);
    return ((user + system) * 1000) / times;
  });
  return samples.sort((a, b) => a - b)[rounds >> 1]!;
}

const CALLS = 1_000_000;
authorizeCached(CALLS);
await sleep(50);
let collections = 0;
const observer = new PerformanceObserver((list) => {
  collections += list.getEntries().length;
});
observer.observe({ entryTypes: ['gc'] });
const heapBefore = process.memoryUsage().heapUsed;
const cached = nanosecondsEach(authorizeCached, CALLS);
const bytesEach = (process.memoryUsage().heapUsed - heapBefore) / (rounds * CALLS);
await sleep(50);
observer.disconnect();
const uncached = nanosecondsEach(authorizeUncached, 20_000);

process.stdout.write(
  `authorization on the data path: ${cached.toFixed(1)} ns (at most ${CACHED_NS_MAX}), ${bytesEach.toFixed(2)} bytes, ${collections} collections\n` +
    `a lookup among ${image.acls.size} ACLs: ${uncached.toFixed(0)} ns (at most ${UNCACHED_NS_MAX})\n`,
);
const allocates = collections > 0 || bytesEach >= 1;
process.exit(cached > CACHED_NS_MAX || uncached > UNCACHED_NS_MAX || allocates ? 1 : 0);
