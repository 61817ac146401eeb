import type { RestoredTopic, RestoreOptions, StorageAdmin, StoredTopic } from '@moldau/client';
import { MoldauError } from '@moldau/core';
import { invalidRequest } from '../http-error.ts';
import { shellWord } from '../text/shell-word.ts';

/** A topic of the store that a restore of all topics does not bring back. */
export interface LeftOutTopic {
  /** Empty if the prefix has no readable manifest. */
  readonly name: string;
  readonly remoteId: string;
  /** The name of the error, such as `TOPIC_ALREADY_EXISTS`. */
  readonly error: string;
  readonly reason: string;
}

export interface RestorePlan {
  /** The prefixes to restore, each before those that borrow from it. */
  readonly prefixes: readonly StoredTopic[];
  readonly leftOut: readonly LeftOutTopic[];
  readonly warnings: readonly string[];
}

export interface RestoreOutcome extends Omit<RestorePlan, 'prefixes'> {
  readonly topics: readonly RestoredTopic[];
}

export interface RestoreScope {
  /** The id of the lost cluster. It is needed if several have used the store. */
  readonly fromCluster?: string | undefined;
  readonly takeOver?: boolean | undefined;
  readonly skipDamaged?: boolean | undefined;
  /** Only warns about the prefixes of which the store does not say whether they belong to the lost cluster. */
  readonly skipUnknown?: boolean | undefined;
}

/** Plans the restore of one topic. It throws if the name alone does not decide. */
export function planTopicRestore(
  stored: readonly StoredTopic[],
  name: string,
  { id, takeOver }: { readonly id?: string | undefined; readonly takeOver?: boolean | undefined },
): RestorePlan {
  const named = stored.filter((topic) => topic.name === name && topic.use !== 'deleting');
  const chosen = named.filter(({ remoteId, supersededBy }) => (id === undefined ? !supersededBy : remoteId === id));
  const alive = chosen.filter(({ isDeleted }) => !isDeleted);
  const prefixes = alive.length > 0 ? alive : chosen;
  if (prefixes.length > 1) throw invalidRequest(ambiguity(prefixes));
  if (prefixes.length === 0)
    throw invalidRequest(
      `the store has no topic '${name}'${id === undefined ? '' : ` with the id ${id}`}; see moldau storage list`,
    );
  return { prefixes, leftOut: [], warnings: takeOver ? drillWarnings(stored, prefixes) : [] };
}

/**
 * Plans the restore of all topics of one cluster, and never guesses which is the lost one. Each of its topics is to be
 * restored, is left out, was deleted, or is here already.
 */
export function planFullRestore(stored: readonly StoredTopic[], scope: RestoreScope): RestorePlan {
  const { fromCluster, takeOver = false } = scope;
  const isInScope = (clusterId: string) => fromCluster === undefined || clusterId === fromCluster;
  const clustersOf = (topic: StoredTopic) => [topic.clusterId, topic.formerClusterId, ...topic.inheritedClusterIds];
  if (fromCluster !== undefined && !stored.flatMap(clustersOf).includes(fromCluster))
    throw invalidRequest(`the store has no topic of cluster ${fromCluster}; see moldau storage list`);
  const inScope = stored.filter(({ name, use, clusterId }) => name && use !== 'deleting' && isInScope(clusterId));
  const offered = inScope.filter(({ use, isDeleted, supersededBy }) => {
    const successor = stored.find(({ remoteId }) => remoteId === supersededBy);
    const isContinued = successor !== undefined && (isInScope(successor.clusterId) || successor.use !== '');
    return use !== 'tiered' && !isDeleted && !isContinued;
  });
  const decisions = Array.from(
    Map.groupBy(offered, ({ name }) => name),
    ([name, namesakes]) => {
      const own = stored.find(({ use, usedBy }) => use === 'tiered' && usedBy === name);
      const wasTakenOver = own !== undefined && own.formerClusterId !== '' && isInScope(own.formerClusterId);
      const exists = stored.some(({ usedBy, borrowedBy }) => usedBy === name || borrowedBy.includes(name));
      return decide(namesakes, { exists, wasTakenOver, takeOver });
    },
  );
  const prefixes = ownersFirst(decisions.flatMap(({ prefixes = [] }) => prefixes));
  if (fromCluster === undefined && decisions.some(({ prefixes, leftOut }) => prefixes ?? leftOut))
    checkOneCluster(inScope);
  const hidden = [...takenOverElsewhere(stored, scope, offered), ...namelessPrefixes(stored, scope)];
  const leftOut = [...decisions, ...hidden].flatMap(({ leftOut = [] }) => leftOut);
  const warnings = [
    ...decisions.flatMap(({ warnings = [] }) => warnings),
    ...inScope.filter((topic) => topic.isDeleted && !topic.supersededBy).map(deletionWarning),
    ...hidden.flatMap(({ warnings = [] }) => warnings),
    ...(takeOver ? drillWarnings(stored, prefixes) : []),
  ];
  return { prefixes, leftOut, warnings };
}

/**
 * Carries a plan out, or with `validateOnly` lets the cluster check each step. A topic that fails is left out, and does
 * not hold up the others. `onStep` is called before each step, and again with its topic if it has succeeded.
 */
export async function runRestore(
  storage: Pick<StorageAdmin, 'restore'>,
  plan: RestorePlan,
  options: RestoreOptions,
  onStep?: (index: number, restored?: RestoredTopic) => void,
): Promise<RestoreOutcome> {
  const topics: RestoredTopic[] = [];
  const leftOut = [...plan.leftOut];
  for (const [index, prefix] of plan.prefixes.entries()) {
    onStep?.(index);
    try {
      topics.push(await storage.restore(prefix.remoteId, options));
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      leftOut.push(omit(prefix, error.error, error.message));
      continue;
    }
    onStep?.(index, topics.at(-1));
  }
  leftOut.sort((a, b) => (a.name < b.name ? -1 : 1));
  return { topics, leftOut, warnings: [...topics.flatMap(({ warnings }) => warnings), ...plan.warnings] };
}

interface Situation {
  /** This cluster has a tiered topic with the name. */
  readonly exists: boolean;
  /** That topic was taken over from the chosen cluster, whose manifests are gone since. */
  readonly wasTakenOver: boolean;
  readonly takeOver: boolean;
}

/** Decides about the prefixes that have one topic name. */
function decide(
  namesakes: readonly StoredTopic[],
  { exists, wasTakenOver, takeOver }: Situation,
): Partial<RestorePlan> {
  const first = namesakes[0]!;
  const { name } = first;
  const source =
    namesakes.find(({ use }) => use === 'inherited') ?? namesakes.find(({ borrowedBy }) => borrowedBy.includes(name));
  if (source?.use === 'borrowed' && source.hasLaterRecords && takeOver && !wasTakenOver) {
    const reason = `this cluster has restored it before, and the store has later records; if that was a drill, delete it and repeat the command, or else run ${restoreCommand(source)} --as NAME`;
    return { leftOut: [omit(source, 'TOPIC_ALREADY_EXISTS', reason)] };
  }
  if (source !== undefined || wasTakenOver) {
    const others = namesakes.filter((topic) => topic !== source);
    const warnings = others.map(
      ({ remoteId, clusterId }) =>
        `topic '${name}' was restored before, so its namesake ${remoteId} of cluster ${clusterId} is not`,
    );
    return { warnings: [...warnings, ...(source === undefined ? [] : earlierRestoreWarning(source, takeOver))] };
  }
  if (exists) {
    const reason = `this cluster has another topic with that name; run ${restoreCommand(first)} --as NAME, or delete that topic if its records are not needed`;
    return { leftOut: [omit(first, 'TOPIC_ALREADY_EXISTS', reason)] };
  }
  if (namesakes.length > 1) return { leftOut: [omit(first, 'INVALID_REQUEST', ambiguity(namesakes))] };
  if (first.supersededBy === '') return { prefixes: [first] };
  const reason = `another cluster has taken it over, and continued it as ${first.supersededBy}; see moldau storage list`;
  return { leftOut: [omit(first, 'INVALID_REQUEST', reason)] };
}

function earlierRestoreWarning({ name, use, usedBy, hasLaterRecords }: StoredTopic, takeOver: boolean): string[] {
  if (use === 'inherited') return usedBy === name ? [] : [`topic '${name}' was restored before as '${usedBy}'`];
  if (hasLaterRecords) return [`topic '${name}' was restored before, and lacks the records that were uploaded since`];
  return takeOver
    ? [`topic '${name}' was restored before without a take-over, so it only borrows its old objects`]
    : [];
}

/** A topic that this cluster has taken over counts for its former cluster, so that an interrupted restore can go on. */
function checkOneCluster(stored: readonly StoredTopic[]): void {
  const current = stored.filter(({ supersededBy }) => supersededBy === '');
  const clusters = new Set(
    current.map((topic) => (topic.use === 'tiered' && topic.formerClusterId) || topic.clusterId),
  );
  if (clusters.size > 1)
    throw invalidRequest(
      `the store has topics of ${clusters.size} clusters (${[...clusters].join(', ')}), which may still run; compare them in moldau storage list, and choose one with --from-cluster ID`,
    );
}

/** A drill continues its source and everything that the source continues, so it has more lenders than that. */
function ownersFirst(prefixes: readonly StoredTopic[]): StoredTopic[] {
  const ids = new Set(prefixes.map(({ remoteId }) => remoteId));
  const lenders = ({ continues }: StoredTopic) => continues.filter((id) => ids.has(id)).length;
  return prefixes.toSorted((a, b) => lenders(a) - lenders(b));
}

/** The broker names the drills that this cluster has already. These are the ones that only the store shows. */
function drillWarnings(stored: readonly StoredTopic[], prefixes: readonly StoredTopic[]): string[] {
  return prefixes.flatMap(({ name, remoteId }) =>
    stored
      .filter(({ use, continues, isDeleted }) => use === '' && !isDeleted && continues.includes(remoteId))
      .map(
        (drill) =>
          `topic '${drill.name}' of cluster ${drill.clusterId} borrows objects that the retention or the deletion of '${name}' now removes`,
      ),
  );
}

function deletionWarning(topic: StoredTopic): string {
  return `topic '${topic.name}' was deleted, and is not restored; ${restoreCommand(topic)} brings back what is left of it, and moldau storage purge ${topic.remoteId} --yes deletes that once no drill needs it`;
}

/** A take-over deletes the old manifests, so only the new prefix names the topic and the clusters that had it. */
function takenOverElsewhere(
  stored: readonly StoredTopic[],
  { fromCluster, skipUnknown }: RestoreScope,
  offered: readonly StoredTopic[],
): Partial<RestorePlan>[] {
  if (fromCluster === undefined) return [];
  return stored.flatMap((topic): Partial<RestorePlan> | [] => {
    const { name, clusterId, formerClusterId } = topic;
    if (name === '' || clusterId === fromCluster || offered.some((each) => each.name === name)) return [];
    if (formerClusterId !== fromCluster && !mayComeFrom(stored, topic, fromCluster)) return [];
    const latest = stored.find(({ remoteId }) => remoteId === topic.supersededBy) ?? topic;
    const isSettled = [topic, latest].some(
      ({ use, borrowedBy, isDeleted }) => isDeleted || (use === 'borrowed' ? borrowedBy.includes(name) : use !== ''),
    );
    if (isSettled) return [];
    const remedy = `if ${latest.clusterId} is gone too, go on with moldau storage restore --all --take-over --from-cluster=${latest.clusterId}`;
    if (formerClusterId === fromCluster)
      return { leftOut: [omit(latest, 'INVALID_REQUEST', `cluster ${clusterId} has taken it over; ${remedy}`)] };
    const lostHadName = stored.some(
      (each) => each.name === name && [each.clusterId, each.formerClusterId].includes(fromCluster),
    );
    if (lostHadName) return [];
    const origin = topic.inheritedClusterIds.includes(fromCluster)
      ? `it comes from ${fromCluster}; ${remedy}`
      : `the store does not say which cluster had it first, so it may come from ${fromCluster}; ${remedy}`;
    if (skipUnknown) return { warnings: [`topic '${name}' of cluster ${clusterId} is not restored; ${origin}`] };
    const reason = `cluster ${clusterId} has taken it over, and ${origin}, or pass over it with --skip-unknown`;
    return { leftOut: [omit(topic, 'INVALID_REQUEST', reason)] };
  });
}

/**
 * Whether the topic has taken over a prefix without manifests that this cluster may have written. A take-over before
 * format 22 has recorded at most `formerClusterId`.
 */
function mayComeFrom(stored: readonly StoredTopic[], topic: StoredTopic, fromCluster: string): boolean {
  const nameOf = (id: string) => stored.find(({ remoteId }) => remoteId === id)?.name;
  const unrecorded = topic.continues.filter((id) => nameOf(id) === '' && mayHaveTakenOver(topic, id));
  const taken = [...new Set([...topic.inheritedIds, ...unrecorded])];
  const nameless = taken.filter((id) => !nameOf(id));
  const writers = nameless.map((id) => topic.inheritedClusterIds[topic.inheritedIds.indexOf(id)]);
  if (writers.every(Boolean)) return writers.includes(fromCluster);
  const earlier = stored.filter(({ remoteId }) => taken.includes(remoteId));
  const recorded = [topic, ...earlier].filter(({ formerClusterId }) => formerClusterId !== '');
  const isLastNamed = earlier.some(({ clusterId }) => clusterId !== '' && clusterId === topic.formerClusterId);
  return nameless.length > recorded.length - Number(isLastNamed);
}

/** Version 0.1 did not record a take-over, and the next cluster to take the topic over only borrows such a prefix. */
function mayHaveTakenOver({ continues, borrowedIds, formerClusterId }: StoredTopic, id: string): boolean {
  return borrowedIds.includes(id) ? formerClusterId !== '' : continues.includes(id);
}

/** Nothing says which cluster has written such a prefix. Only a deletion or a take-over explains absent manifests. */
function namelessPrefixes(
  stored: readonly StoredTopic[],
  { skipDamaged, skipUnknown }: RestoreScope,
): Partial<RestorePlan>[] {
  return stored
    .filter(({ name, use, supersededBy }) => name === '' && (use === '' || use === 'borrowed') && !supersededBy)
    .map((prefix) => {
      const { remoteId, isDamaged, isDeleted } = prefix;
      const warn = (text: string) => ({ warnings: [`prefix ${remoteId} ${text}`] });
      const leaveOut = (reason: string) => ({ leftOut: [omit(prefix, 'CORRUPT_MESSAGE', reason)] });
      if (isDeleted) return warn(`is the rest of a deleted topic; moldau storage purge ${remoteId} --yes deletes it`);
      if (isDamaged)
        return skipDamaged
          ? warn('has only corrupt manifests, so it cannot be restored')
          : leaveOut('all its manifests are corrupt; put them back, or pass over it with --skip-damaged');
      if (skipUnknown || stored.some((topic) => mayHaveTakenOver(topic, remoteId)))
        return warn(
          'has objects but no manifest, so it cannot be restored; its topic was deleted or taken over, or this is an incomplete copy of the bucket',
        );
      return leaveOut(
        'it has objects but no manifest, and nothing says that its topic was deleted; if this is an incomplete copy of the bucket, put the manifests back, or else pass over it with --skip-unknown',
      );
    });
}

function ambiguity(namesakes: readonly StoredTopic[]): string {
  const { name } = namesakes[0]!;
  const ids = namesakes.map(({ remoteId }) => remoteId).join(', ');
  return `the store has ${namesakes.length} topics named '${name}' (${ids}); compare them in moldau storage list, and choose one with moldau storage restore ${shellWord(name)} --id ID`;
}

function restoreCommand({ name, remoteId }: StoredTopic): string {
  return `moldau storage restore ${shellWord(name)} --id=${remoteId}`;
}

function omit({ name, remoteId }: StoredTopic, error: string, reason: string): LeftOutTopic {
  return { name, remoteId, error, reason };
}
