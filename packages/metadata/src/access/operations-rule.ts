import { Operation } from '@moldau/security';

/** The operation on the cluster that a method of `moldau.client.v1.Operations` needs. */
export function operationNeeded(method: string): number {
  return method.startsWith('Describe') ? Operation.DESCRIBE : Operation.ALTER;
}
