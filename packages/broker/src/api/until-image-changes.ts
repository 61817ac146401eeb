import type { ClusterImage } from '@moldau/metadata';

/**
 * Returns a getter for a value that depends only on the metadata and the static configuration. The getter creates the
 * value again after any change of the metadata. Access rules filter a response after its handler, so all clients can
 * share the value.
 */
export function untilImageChanges<Value>(
  broker: { readonly image: Pick<ClusterImage, 'unchangedSince'> },
  create: () => Value,
): () => Value {
  let kept: { readonly since: number; readonly value: Value } | undefined;
  return () => {
    const since = broker.image.unchangedSince;
    if (kept?.since !== since) kept = { since, value: create() };
    return kept.value;
  };
}
