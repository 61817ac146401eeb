import { AUDITOR_GROUP, PROCESSOR_GROUP } from './pipeline/pipeline-names.ts';

/** The group in which a transactional producer commits its input position. */
export function groupOf(transactionalId: string): string {
  return `inputs of ${transactionalId}`;
}

/** Over Kafka's protocol, a delayed commit may lower an offset of a group without transactions. */
export function toleratesDelayedCommits(group: string): boolean {
  return group === AUDITOR_GROUP;
}

/**
 * Whether the committed offsets of a group must never decrease. In the other groups, which use the Kafka protocol, a
 * commit that timed out can arrive after a later one; GroupHistory checks those (G2).
 */
export function onlyAdvances(group: string): boolean {
  return group === PROCESSOR_GROUP || group === AUDITOR_GROUP || group.startsWith(groupOf(''));
}
