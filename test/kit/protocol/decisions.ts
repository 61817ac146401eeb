import type { ApiName } from '@moldau/kafka-protocol';
import { isDenial } from '@moldau/security';
import { compareResponses } from './compare-responses.ts';

/** The fields that identify the resource in a part of a response. */
const naming = ['name', 'topic', 'topicName', 'groupId', 'key', 'transactionalId', 'resourceName'];
const errorField = /[eE]rrorCode$/;
const operationsField = /[aA]uthorizedOperations$/;
/** Lists that differ between the brokers regardless of the principal. */
const unrelated = ['configs', 'configResources', 'nodes'];

/**
 * Returns what authorization determines in a response: the resources, the error codes and the authorized operations.
 */
function decisionsIn(part: unknown, path = ''): string[] {
  if (Array.isArray(part)) return part.flatMap((item) => decisionsIn(item, path)).sort();
  if (typeof part !== 'object' || part === null || Buffer.isBuffer(part)) return [];
  const fields = Object.entries(part).filter(([field]) => !unrelated.includes(field));
  const names = fields.flatMap(([field, value]) => (naming.includes(field) && value ? [value] : []));
  const location = names.length === 0 ? path : `${path}/${names.join()}`;
  const own = fields.filter(([field]) => errorField.test(field) || operationsField.test(field));
  return [
    ...(names.length > 0 ? [location] : []),
    ...own.map(([field, value]) => `${location} ${field}=${value}`),
    ...fields.flatMap(([field, value]) => decisionsIn(value, `${location}.${field}`)),
  ];
}

const codeOf = (decision: string) => Number(/rrorCode=(-?\d+)$/.exec(decision)?.[1] ?? 0);

export function isDenied(response: unknown): boolean {
  return decisionsIn(response).map(codeOf).some(isDenial);
}

/** Describes the difference between two responses, if any. A completely denied response is compared field by field. */
export function differenceOf(api: ApiName, kafka: unknown, moldau: unknown, onlyDenials: boolean): string | undefined {
  const [theirs, ours] = [kafka, moldau].map((response) =>
    decisionsIn(response).filter((decision) => !onlyDenials || isDenial(codeOf(decision))),
  ) as [string[], string[]];
  if (theirs.join() !== ours.join()) {
    const only = (one: string[], other: string[]) =>
      one
        .filter((decision) => !other.includes(decision))
        .slice(0, 3)
        .join('; ');
    return `Kafka ${only(theirs, ours) || '-'}, Moldau ${only(ours, theirs) || '-'}`;
  }
  const codes = decisionsIn(kafka)
    .filter((decision) => /^\S+ \w*[eE]rrorCode=/.test(decision))
    .map(codeOf);
  const [first] = isDenied(kafka) && codes.every(isDenial) ? compareResponses(api, kafka, moldau) : [];
  return first && `${first.path}: Kafka ${JSON.stringify(first.kafka)}, Moldau ${JSON.stringify(first.moldau)}`;
}
