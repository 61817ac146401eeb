import type { MirrorChanges, MirrorOptions, MirrorPlan } from '@moldau/client';
import { droppedPatterns, NameFilter } from '@moldau/core';

/** Names what a plan copies only because it replaces a list of exclusions, if anything. */
export function lostExclusions(before: MirrorOptions, changes: MirrorChanges, plan: MirrorPlan): string | undefined {
  const added = plan.topics.filter(({ action }) => action === 'create' || action === 'adopt');
  const lists = [
    { list: 'exclude', option: 'exclude', noun: 'topics', names: added.map(({ sourceName }) => sourceName) },
    { list: 'excludeGroups', option: 'exclude-groups', noun: 'groups', names: plan.groups },
  ] as const;
  const losses = lists.flatMap(({ list, option, noun, names }) => {
    const after = [...(changes[list] ?? before[list]), ...(changes.add?.[list] ?? [])];
    const dropped = droppedPatterns(before[list], after, changes.remove?.[list]);
    const filter = new NameFilter(dropped);
    const exposed = names.filter((name) => filter.accepts(name));
    if (exposed.length === 0) return [];
    return `--${option} drops '${dropped.join("', '")}', so the mirror would also copy these ${noun}: ${exposed.join(', ')}; --add-${option} keeps the list`;
  });
  return losses.length === 0 ? undefined : losses.join('; ');
}
