import { Errors } from '@moldau/core';

const errorByKind = {
  topic: Errors.TOPIC_AUTHORIZATION_FAILED,
  group: Errors.GROUP_AUTHORIZATION_FAILED,
  'transactional id': Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
  'the cluster': Errors.CLUSTER_AUTHORIZATION_FAILED,
} as const;

/** A right that a call takes. */
export type Need = readonly [
  operation: 'READ' | 'WRITE' | 'DELETE' | 'ALTER' | 'DESCRIBE',
  kind: keyof typeof errorByKind,
  name?: string,
];

/** Many answers have only the number of an error. It tells which of the rights of their call is missing, if any is. */
export function neededRight(code: number, ...needs: readonly Need[]): { readonly hint?: string } {
  const need = needs.find(([, kind]) => errorByKind[kind] === code);
  return need === undefined ? {} : { hint: `this user needs ${need[0]} on ${need.slice(1).join(' ')}` };
}

/** Asking again changes nothing. */
export function isMissingRight(code: number): boolean {
  return Object.values<number>(errorByKind).includes(code);
}
