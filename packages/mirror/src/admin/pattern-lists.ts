// A request's changes to the four lists of patterns that a mirror has, and the warnings about them.
import {
  DEFAULT_TOPIC_EXCLUSION,
  droppedPatterns,
  Errors,
  exclusionWarnings,
  NameFilter,
  type NameKind,
  reservedTopicWarnings,
  suggestPattern,
  wildcardWarnings,
} from '@moldau/core';
import type { ClusterImage, Mirror } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import { MirrorError } from '../mirror-error.ts';
import { topicsOf } from '../mirror-host.ts';
import type { PlannedTopic } from '../sync/topic-sync.ts';

type Request = messages.client.MirrorChangeRequest;
type Lists = messages.client.MirrorPatterns;
type ListName = keyof Lists;

const lists = {
  topics: { noun: 'topics', option: 'topics' },
  exclude: { noun: 'excluded topics', option: 'exclude' },
  groups: { noun: 'groups', option: 'groups' },
  excludeGroups: { noun: 'excluded groups', option: 'exclude-groups' },
} as const;
const listNames = Object.keys(lists) as ListName[];

/** Applies `add` and `remove`. Repeating them changes nothing. */
export function editedLists(before: Lists, { add, remove }: Request): Lists {
  const edited = (list: ListName): string[] => {
    const [had, added, removed] = [new Set(before[list]), new Set(add?.[list]), new Set(remove?.[list])];
    const [both] = added.intersection(removed);
    if (both !== undefined)
      throw new MirrorError(
        Errors.INVALID_REQUEST,
        `'${both}' is both added to and removed from the ${lists[list].noun}`,
      );
    return [...before[list].filter((pattern) => !removed.has(pattern)), ...added.difference(had)];
  };
  return {
    topics: edited('topics'),
    exclude: edited('exclude'),
    groups: edited('groups'),
    excludeGroups: edited('excludeGroups'),
  };
}

/** Names the patterns that the request loses because it replaces their list. */
export function replacementWarnings(before: Lists, after: Lists, { remove }: Request): string[] {
  return listNames.flatMap((list) => {
    const dropped = droppedPatterns(before[list], after[list], remove?.[list]);
    if (dropped.length === 0) return [];
    const { noun, option } = lists[list];
    return `the new list of ${noun} drops '${dropped.join("', '")}'; --add-${option} adds to the list without replacing it`;
  });
}

export interface SourceNames {
  readonly selected: readonly string[];
  /** Costs a request to the source. */
  readonly all: () => Promise<readonly string[]>;
}

/** Warns about the including patterns that select nothing, and about mistakes in the patterns that the request gives. */
export async function patternWarnings(
  kind: NameKind,
  mirror: Mirror,
  request: Request,
  { selected, all }: SourceNames,
): Promise<string[]> {
  const included = givenPatterns(request, kind === 'topic' ? 'topics' : 'groups');
  const excluded = givenPatterns(request, kind === 'topic' ? 'exclude' : 'excludeGroups');
  const unmatched = new Set(new NameFilter(kind === 'topic' ? mirror.topics : mirror.groups).unmatched(selected));
  const isNew = new Set(included);
  const names = excluded.length > 0 || !unmatched.isDisjointFrom(isNew) ? await all() : [];
  const noMatch = (pattern: string) =>
    `no ${kind} matches '${pattern}' so far; a pattern is a regular expression for the whole name, exclusions take precedence, and the source hides the ${kind}s for which it denies Describe${suggestPattern(pattern, names)}`;
  const isEmptied = kind === 'topic' && mirror.topics.length === 0 && Boolean(request.remove?.topics.length);
  return [
    ...(isEmptied
      ? ['the mirror has no pattern for topics left, so it finds no new topic; --add-topics adds one']
      : []),
    ...[...unmatched].map(noMatch),
    ...wildcardWarnings(included.filter((pattern) => !unmatched.has(pattern))),
    ...exclusionWarnings(kind, excluded, names),
  ];
}

/** Warns about the topics that the mirror copies although the request suggests that it should not. */
export function unwantedTopics(
  image: ClusterImage,
  mirror: Mirror,
  request: Request,
  planned: readonly PlannedTopic[],
): string[] {
  const added = planned.filter(({ action }) => action === 'create' || action === 'adopt');
  const names = request.remove?.exclude.includes(DEFAULT_TOPIC_EXCLUSION) ? [] : added.map((each) => each.sourceName);
  const mayNarrow =
    request.given.some((field) => field === 'topics' || field === 'exclude') ||
    Boolean(request.add?.exclude.length || request.remove?.topics.length);
  return [...reservedTopicWarnings(names, mirror.topics), ...(mayNarrow ? unselectedTopics(image, mirror) : [])];
}

/** A mirror keeps copying a topic that its patterns no longer select. */
export function unselectedTopics(image: ClusterImage, mirror: Mirror): string[] {
  const filter = new NameFilter(mirror.topics, mirror.excludedTopics);
  return topicsOf(image, mirror.name)
    .filter(({ state, sourceName }) => state === 'mirroring' && !filter.accepts(sourceName))
    .map(
      ({ name }) =>
        `${name} is still mirrored, although the patterns no longer select it; to stop that, delete the topic and its records here, or run moldau mirror pause ${mirror.name} ${name}`,
    );
}

function givenPatterns({ given, options, add }: Request, list: ListName): string[] {
  return [...(given.includes(list) ? options![list] : []), ...(add?.[list] ?? [])];
}
