import { AUDITOR_GROUP, PROCESSOR_GROUP } from './pipeline/pipeline-names.ts';

/** The group in which a transactional producer commits its input position. */
export function groupOf(transactionalId: string): string {
  return `inputs of ${transactionalId}`;
}

/**
 * Whether the committed offsets of a group may only rise. The other groups use the Kafka protocol, in which a commit that timed
 * out can arrive after a later one; G2 covers them.
 */
export function onlyAdvances(group: string): boolean {
  return group === PROCESSOR_GROUP || group === AUDITOR_GROUP || group.startsWith(groupOf(''));
}
