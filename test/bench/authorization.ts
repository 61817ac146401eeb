// Measures the cost of authorization: cached on the data path, and looked up among many ACLs.
import { PerformanceObserver } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { defaultConfiguration, type Offset, type TopicId, type Uuid } from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import { authorizeTopic, ClusterImage, imageAuthorizer } from '@moldau/metadata';
import { Access, AclResource, AuditLog, Operation, Pattern, Permission } from '@moldau/security';
import { commandLine } from '../kit/command-line.ts';
import { percentile } from '../kit/statistics.ts';

/** The limits are multiples of a reference that is measured in the same run, so they hold on fast and slow machines. */
const CACHED_RATIO_MAX = 2.3;
const UNCACHED_RATIO_MAX = 10;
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

const nameById = new Map(ids.map((id, i) => [id, names[i]!]));
const cachedNames = new Set(nameById.values());
const allNames = new Set(names);

/** The reference for a cached decision: plain hash lookups of the topic's name, and then of its permission. */
function lookUpIds(times: number): number {
  let found = 0;
  for (let i = 0; i < times; i++) if (cachedNames.has(nameById.get(ids[i % TOPICS]!)!)) found++;
  return found;
}

/** The reference for an uncached decision: plain hash lookups of a name and of one prefix, among as many entries. */
function lookUpNames(times: number): number {
  let found = 0;
  for (let i = 0; i < times; i++) {
    const name = names[i % names.length]!;
    found += Number(allNames.has(name)) + Number(allNames.has(name.slice(0, -1)));
  }
  return found;
}

type Work = (times: number) => number;

/** Measures this thread's CPU time, so that other work on the machine has little effect. */
function nanosecondsEach(work: Work, times: number): number {
  const began = process.threadCpuUsage();
  if (work(times) === 0) throw new Error(`${work.name} found nothing`);
  const { user, system } = process.threadCpuUsage(began);
  return ((user + system) * 1000) / times;
}

/** Each round measures both, so that a change of the machine's speed affects both. Returns the medians. */
function compare(authorize: Work, reference: Work, times: number): { readonly ns: number; readonly ratio: number } {
  const samples: number[] = [];
  const ratios: number[] = [];
  for (let round = 0; round < rounds; round++) {
    samples.push(nanosecondsEach(authorize, times));
    ratios.push(samples.at(-1)! / nanosecondsEach(reference, times));
  }
  return { ns: percentile(samples, 0.5), ratio: percentile(ratios, 0.5) };
}

const CALLS = 1_000_000;
authorizeCached(CALLS);
lookUpIds(CALLS);
await sleep(50);
let collections = 0;
const observer = new PerformanceObserver((list) => {
  collections += list.getEntries().length;
});
observer.observe({ entryTypes: ['gc'] });
const heapBefore = process.memoryUsage().heapUsed;
const cached = compare(authorizeCached, lookUpIds, CALLS);
const bytesEach = (process.memoryUsage().heapUsed - heapBefore) / (rounds * CALLS);
await sleep(50);
observer.disconnect();
const uncached = compare(authorizeUncached, lookUpNames, 20_000);

process.stdout.write(
  `authorization on the data path: ${cached.ns.toFixed(1)} ns, ${cached.ratio.toFixed(1)} times its reference (at most ${CACHED_RATIO_MAX}), ${bytesEach.toFixed(2)} bytes, ${collections} collections\n` +
    `a lookup among ${image.acls.size} ACLs: ${uncached.ns.toFixed(0)} ns, ${uncached.ratio.toFixed(1)} times its reference (at most ${UNCACHED_RATIO_MAX})\n`,
);
const allocates = collections > 0 || bytesEach >= 1;
process.exit(cached.ratio > CACHED_RATIO_MAX || uncached.ratio > UNCACHED_RATIO_MAX || allocates ? 1 : 0);
