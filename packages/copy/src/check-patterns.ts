import {
  exclusionWarnings,
  missingNames,
  type NameFilter,
  type NameKind,
  reservedTopicWarnings,
  SCHEMAS_TOPIC,
  suggestPattern,
  wildcardWarnings,
} from '@moldau/core';
import { listGroups } from '@moldau/kafka-client';
import { CopyError } from './copy-error.ts';
import type { CopyOptions } from './copy-options.ts';
import { isSelected } from './survey-topics.ts';

export interface PatternFindings {
  /** A pattern may select nothing, but a copy that ends without a topic or group that was named is incomplete. */
  readonly faults: string[];
  readonly warnings: string[];
}

const noMatch: Readonly<Record<NameKind, string>> = {
  topic:
    'selects no topic of the source; a pattern must match the whole name of a topic that is not excluded, and the source hides those for which it denies Describe',
  group: 'selects no group of the source so far; the source hides those for which it denies Describe',
};

const SCHEMAS_LEFT_OUT = `topic '${SCHEMAS_TOPIC}' is not copied, because only a schema registry may write it; use moldau schemas copy`;

/** Compares the patterns with the names on the source. Throws a CopyError if they select no topic. */
export async function checkPatterns({ source, topics, groups, untilEnd }: CopyOptions): Promise<PatternFindings> {
  if (topics.included.includes(SCHEMAS_TOPIC)) throw new CopyError('rejected', SCHEMAS_LEFT_OUT);
  const all = [...(await source.metadata(null)).topics.values()];
  const names = all.map(({ name }) => name);
  const selected = all.filter((topic) => isSelected(topic, topics)).map(({ name }) => name);
  if (selected.length === 0) {
    const advice = topics.included.map((pattern) => suggestPattern(pattern, names)).find(Boolean) ?? '';
    throw new CopyError('rejected', `'${topics.included.join("' or '")}' ${noMatch.topic}${advice}`);
  }
  const found = [findingsOf('topic', topics, selected, names)];
  if (groups !== undefined) {
    const ids = (await listGroups(source)).map(({ groupId }) => groupId);
    found.push(findingsOf('group', groups, ids, ids));
  }
  const missing = found.flatMap(({ faults }) => faults);
  const warnings = [...found.flatMap((each) => each.warnings), ...reservedTopicWarnings(selected, topics.included)];
  if (names.includes(SCHEMAS_TOPIC) && topics.accepts(SCHEMAS_TOPIC)) warnings.push(SCHEMAS_LEFT_OUT);
  return untilEnd === undefined ? { faults: [], warnings: [...missing, ...warnings] } : { faults: missing, warnings };
}

function findingsOf(
  kind: NameKind,
  filter: NameFilter,
  selected: readonly string[],
  names: readonly string[],
): PatternFindings {
  const describe = (pattern: string) => `'${pattern}' ${noMatch[kind]}${suggestPattern(pattern, names)}`;
  const [missing, unmatched] = [new Set(missingNames(filter.included, selected)), new Set(filter.unmatched(selected))];
  // One alternative of a regular expression may well be unused, so only a name that is given alone is a fault.
  const named = missing.intersection(new Set(filter.included));
  return {
    faults: [...named].map(describe),
    warnings: [
      ...[...missing.union(unmatched).difference(named)].map(describe),
      ...wildcardWarnings(filter.included.filter((pattern) => !unmatched.has(pattern))),
      ...exclusionWarnings(kind, filter.excluded, names),
    ],
  };
}
