import { checkIsList, checkOptions, invalidCall, isInFuture, MoldauError, mistakenTime } from '@moldau/core';
import { type messages, methods, type Sendable } from '@moldau/rpc';
import type { Acl } from '@moldau/security';
import { type CallOptions, type ChangeOptions, callOptions } from './admin-contract.ts';
import type { AdminParts } from './admin-parts.ts';
import { callOperation } from './call-operation.ts';
import type {
  DescribeMirrorsOptions,
  MirrorChangeOptions,
  MirrorChanges,
  MirrorCut,
  MirrorDescription,
  MirrorOptions,
  MirrorPatterns,
  MirrorPlan,
  MirrorSecurity,
  MirrorTopicDescription,
  ResumeMirrorOptions,
} from './mirror-contract.ts';
import { offsetsOfTopic } from './offsets-of-topic.ts';

const { Mirrors } = methods;
const [EARLIEST, LATEST] = [-2, -1];

const NO_OPTIONS: MirrorOptions = {
  bootstrapServers: [],
  topics: [],
  exclude: [],
  groups: [],
  excludeGroups: [],
  prefix: '',
  replicationFactor: -1,
  maxRate: 0,
  start: 'earliest',
};
const changeFields = {
  ...({ bootstrapServers: true, topics: true, exclude: true, groups: true, excludeGroups: true } as const),
  ...({ prefix: true, replicationFactor: true, maxRate: true, start: true, security: true } as const),
  ...({ add: true, remove: true } as const),
};

export async function changeMirror(
  parts: AdminParts,
  method: 'CreateMirror' | 'AlterMirror',
  name: string,
  changes: MirrorChanges,
  options: MirrorChangeOptions,
): Promise<MirrorPlan> {
  checkOptions(changes, changeFields);
  checkOptions(options, { ...callOptions, validateOnly: true, adopt: true, deleteOffsets: true });
  const { security, add, remove, ...rest } = changes;
  const { adopt = false, deleteOffsets = false } = options;
  const given = Object.entries(rest)
    .filter(([, value]) => value !== undefined)
    .map(([field, value]) => {
      const isList = Array.isArray(NO_OPTIONS[field as keyof MirrorOptions]);
      return [field, isList ? stringsOf(field, value as readonly string[]) : value] as const;
    });
  const all: MirrorOptions = { ...NO_OPTIONS, ...Object.fromEntries(given) };
  const request = {
    name,
    id: parts.ports.random.uuid(),
    options: { ...all, start: startToSend(all.start) },
    given: [
      ...given.map(([field]) => field),
      ...Object.entries({ add, remove, deleteOffsets }).flatMap(([field, value]) => (value ? field : [])),
    ],
    add: add && patternsToSend(add),
    remove: remove && patternsToSend(remove),
    security: security && securityToSend(security),
    adopt,
    deleteOffsets,
    validateOnly: options.validateOnly ?? false,
  };
  if (method === 'AlterMirror' && request.remove) {
    const { timeoutMs = parts.timeoutMs, signal } = options;
    const [mirror] = await describeMirrors(parts, { names: [name], timeoutMs, ...(signal && { signal }) });
    checkRemovals({ ...mirror!.options, ...Object.fromEntries(given) }, request.remove);
  }
  const { error, message, ...plan } = await callOperation(parts, Mirrors[method], request, options).catch(
    explainOldBroker,
  );
  const doubt = typeof all.start === 'number' ? doubtAboutStart(all.start, parts.ports.clock.wall()) : undefined;
  return doubt === undefined ? plan : { ...plan, warnings: [...plan.warnings, doubt] };
}

function doubtAboutStart(start: number, now: number): string | undefined {
  const mistake = mistakenTime(start, now);
  if (mistake !== undefined) return `the start counts in ms since 1970: ${mistake}`;
  const date = new Date(start);
  if (isInFuture(start, now))
    return `the start ${date.toJSON() ?? start} is in the future, so the topics that this change adds skip their existing records; check the date and its time zone`;
  return start > 0 && date.getUTCFullYear() === 1970
    ? `the start counts in ms since 1970: ${start} ms are in the year 1970, so no record is skipped`
    : undefined;
}

/** The broker cannot reject an absent pattern, because a retried request finds its own removal done. */
function checkRemovals(options: MirrorOptions, remove: Pick<MirrorOptions, keyof MirrorPatterns>): void {
  for (const field of Object.keys(remove) as (keyof MirrorPatterns)[]) {
    const [absent] = new Set(remove[field]).difference(new Set(options[field]));
    if (absent === undefined) continue;
    const listed = options[field].map((pattern) => `'${pattern}'`).join(', ') || 'no pattern';
    throw invalidCall(`cannot remove '${absent}', because the mirror's list has ${listed}`, {
      hint: 'if an earlier change has removed it already, repeat this one without it; otherwise write the pattern as it is listed; to leave out a name that a pattern selects, add an exclusion',
    });
  }
}

function explainOldBroker(cause: unknown): never {
  const option =
    cause instanceof MoldauError ? /has no option '(add|remove|deleteOffsets)'/.exec(cause.message)?.[1] : undefined;
  if (option === undefined) throw cause;
  const [what, hint] =
    option === 'deleteOffsets'
      ? ['adopt topics and delete their offsets', 'upgrade all nodes']
      : ["add to or remove from a mirror's lists", 'upgrade all nodes, or give the whole list'];
  throw new MoldauError('UNSUPPORTED_VERSION', `the broker is too old to ${what}`, { cause, isLocal: true, hint });
}

function patternsToSend(patterns: MirrorPatterns): Pick<MirrorOptions, keyof MirrorPatterns> {
  if (typeof patterns !== 'object' || Array.isArray(patterns))
    throw invalidCall('add and remove take an object of lists', { hint: "write add: { exclude: ['pii.*'] }" });
  checkOptions(patterns, { topics: true, exclude: true, groups: true, excludeGroups: true });
  const { topics = [], exclude = [], groups = [], excludeGroups = [] } = patterns;
  return {
    topics: stringsOf('topics', topics),
    exclude: stringsOf('exclude', exclude),
    groups: stringsOf('groups', groups),
    excludeGroups: stringsOf('excludeGroups', excludeGroups),
  };
}

function stringsOf(field: string, list: readonly string[]): string[] {
  checkIsList(list, `${field}: ['…']`);
  return Array.from(list, (item) => {
    if (typeof item === 'string') return item;
    throw invalidCall(`${field} contains ${String(item)}, which is not a string`, { hint: `write ${field}: ['…']` });
  });
}

function startToSend(start: MirrorOptions['start']): number {
  if (start === 'earliest' || start === 'latest') return start === 'earliest' ? EARLIEST : LATEST;
  if (Number.isSafeInteger(start) && start >= 0) return start;
  throw invalidCall(`start is ${typeof start === 'string' ? `the string "${start}"` : start}`, {
    hint: "write 'earliest', 'latest' or milliseconds since 1970",
  });
}

function securityToSend(security: MirrorSecurity): Sendable<messages.client.MirrorSecurity> {
  checkOptions(security, { tls: true, sasl: true });
  const { tls, sasl } = security;
  if (sasl !== undefined) checkOptions(sasl, { mechanism: true, username: true, password: true });
  if (tls === undefined) return { tls, sasl };
  checkOptions(tls, {
    ...({ trustedCertificates: true, certificateChain: true, key: true } as const),
    ...({ checksHost: true, protocols: true, cipherSuites: true } as const),
  });
  const { trustedCertificates = '', certificateChain = '', key = '', protocols = [], cipherSuites = [] } = tls;
  const skipsHostCheck = tls.checksHost === false;
  return { sasl, tls: { trustedCertificates, certificateChain, key, skipsHostCheck, protocols, cipherSuites } };
}

export async function deleteMirror(parts: AdminParts, name: string, options: CallOptions): Promise<void> {
  checkOptions(options, callOptions);
  await callOperation(parts, Mirrors.DeleteMirror, { name }, options);
}

export async function describeMirrors(
  parts: AdminParts,
  options: DescribeMirrorsOptions,
): Promise<MirrorDescription[]> {
  checkOptions(options, { ...callOptions, names: true, groups: true });
  const { names = [], groups = false } = options;
  const { clock, random } = parts.ports;
  const request = { names, withGroups: Boolean(groups), groupSyncId: groups === 'fresh' ? random.uuid() : '' };
  const { timeoutMs = parts.timeoutMs } = options;
  const deadline = clock.now() + timeoutMs;
  // A long wait for a round must not delay the error for a broker that is gone.
  const call = groups === 'fresh' ? { ...options, timeoutMs: Math.min(timeoutMs, parts.timeoutMs) } : options;
  const send = () => callOperation(parts, Mirrors.DescribeMirrors, request, call);
  let response = await send();
  while (response.isSyncing && clock.now() < deadline) response = await send();
  return response.mirrors.map((mirror) => {
    const { start } = mirror.options!;
    const named = start === EARLIEST ? 'earliest' : 'latest';
    return { ...mirror, options: { ...mirror.options!, start: start < 0 ? named : start } };
  });
}

/** The mirror topics that are not promoted. It finds none on older brokers, or without Describe on the cluster. */
export async function readOnlyTopics(parts: AdminParts, options: CallOptions): Promise<Set<string>> {
  const mirrors = await describeMirrors(parts, options).catch((error: MoldauError) => {
    if (error.error === 'UNSUPPORTED_VERSION' || error.error === 'CLUSTER_AUTHORIZATION_FAILED') return [];
    throw error;
  });
  const topics = mirrors.flatMap((mirror) => mirror.topics).filter(({ state }) => state !== 'promoted');
  return new Set(topics.map(({ name }) => name));
}

/** Describes the named topics of a mirror, or all those that `byDefault` accepts. */
export async function selectTopics(
  parts: AdminParts,
  name: string,
  { topics, timeoutMs = parts.timeoutMs, signal }: ResumeMirrorOptions,
  byDefault: (topic: MirrorTopicDescription) => boolean,
): Promise<MirrorTopicDescription[]> {
  const wanted = topicsToSend(topics);
  const [mirror] = await describeMirrors(parts, { names: [name], timeoutMs, ...(signal && { signal }) });
  if (wanted.length === 0) return mirror!.topics.filter(byDefault);
  const byName = new Map(mirror!.topics.map((topic) => [topic.name, topic]));
  const unknown = wanted.find((topic) => !byName.has(topic));
  if (unknown !== undefined) throw invalidCall(`the mirror '${name}' has no topic '${unknown}'`);
  return wanted.map((topic) => byName.get(topic)!);
}

/** The protocol takes no names for all topics, which a caller's empty list must not mean. */
export function topicsToSend(topics: readonly string[] | undefined): readonly string[] {
  if (topics === undefined) return [];
  if (topics.length === 0) throw invalidCall('topics is empty', { hint: 'name topics, or omit it for all of them' });
  return [...new Set(topics)];
}

export async function alterMirrorTopics(
  parts: AdminParts,
  name: string,
  action: 'pause' | 'resume' | 'failover',
  options: ResumeMirrorOptions,
): Promise<string[]> {
  const known = { ...callOptions, topics: true } as const;
  if (action === 'resume') checkOptions(options, { ...known, force: true });
  else checkOptions<Omit<ResumeMirrorOptions, 'force'>>(options, known);
  const request = { name, action, topics: topicsToSend(options.topics), force: options.force ?? false };
  return (await callOperation(parts, Mirrors.AlterMirrorTopics, request, options)).topics;
}

export async function resyncMirror(
  parts: AdminParts,
  name: string,
  topic: string,
  options: ChangeOptions,
): Promise<MirrorCut[]> {
  checkOptions(options, { ...callOptions, validateOnly: true });
  const { validateOnly = false, ...call } = options;
  const [described] = await selectTopics(parts, name, { ...call, topics: [topic] }, () => true);
  const diverged = described!.partitions.filter(({ fault }) => fault === 'diverged');
  if (diverged.length === 0) return [];
  const { offsets, problem: groupsProblem } = await offsetsOfTopic(parts, topic, call);
  const resync = (partition: number, validateOnly: boolean) =>
    callOperation(parts, Mirrors.ResyncMirrorPartition, { name, topic, partition, validateOnly }, call);
  // No partition is cut unless all can be compared. The first one is compared by its own cut.
  if (!validateOnly) for (const { partition } of diverged.slice(1)) await resync(partition, true);
  const cuts: MirrorCut[] = [];
  for (const { partition } of diverged) {
    const cut = await resync(partition, validateOnly).catch((error: unknown) => {
      const isPartial = !validateOnly && cuts.length > 0 && error instanceof MoldauError;
      throw isPartial ? incompleteResync(`${topic}-${partition}`, error, cuts) : error;
    });
    const lowered = offsets.filter(
      (each) => each.partition === partition && each.offset > (cut.startsOver ? 0 : cut.cutOffset),
    );
    const groups = lowered.map(({ group }) => group).sort();
    cuts.push({ topic, partition, cutOffset: cut.cutOffset, endOffset: cut.endOffset, groups, groupsProblem });
  }
  return cuts;
}

/** Names the completed cuts, which a rerun no longer finds. The code of `cause` may say that nothing has changed. */
function incompleteResync(failed: string, cause: MoldauError, cuts: readonly MirrorCut[]): MoldauError {
  const completed = cuts.map(({ topic, partition, cutOffset, endOffset, groups }) => {
    const discarded = cutOffset < endOffset ? `offsets ${cutOffset} to ${endOffset - 1}` : 'no offsets';
    const restart = groups.length > 0 ? ` (restart the consumers of these groups: ${groups.join(', ')})` : '';
    return `${topic}-${partition} has discarded ${discarded}${restart}`;
  });
  const { groupsProblem } = cuts[0]!;
  if (groupsProblem !== '') completed.push(`other groups may go back too: ${groupsProblem}`);
  return new MoldauError(
    'UNKNOWN_SERVER_ERROR',
    `the resync of ${failed} failed: ${cause.message}; before that, ${completed.join('; ')}`,
    { cause, isLocal: true, hint: 'run resync again for the other partitions' },
  );
}

export async function listSourceAcls(parts: AdminParts, name: string, options: CallOptions): Promise<Acl[]> {
  checkOptions(options, callOptions);
  return (await callOperation(parts, Mirrors.DescribeSourceAcls, { name }, options)).acls;
}
