import { Errors, pushAll } from '@moldau/core';
import { type MetadataRecord, metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import { entityFault, entityKey, entityOf, entityParts, entityText, limitFault } from '@moldau/security';
import type { FeatureGate } from '../configuration/feature-gate.ts';
import { type Decision, errorResult, respond, SUCCESS } from '../decision.ts';

type Entry = RequestOf<'alterClientQuotas'>['entries'][number];

/** Sets and removes client quotas, atomically per entity. */
export function alterClientQuotas(
  request: RequestOf<'alterClientQuotas'>,
  image: ClusterImage,
  version: FeatureGate,
): Decision<ResponseInputOf<'alterClientQuotas'>> {
  const requestError = errorResult(Errors.UNSUPPORTED_VERSION, version.unsupportedReason());
  const records: MetadataRecord[] = [];
  const byEntity = Map.groupBy(request.entries, ({ entity }) =>
    entityFault(entity) === undefined ? entityKey(entityOf(entity)) : JSON.stringify(entity),
  );
  const entries = Array.from(byEntity.values(), ([entry, ...duplicates]) => {
    const duplicateError =
      duplicates.length > 0 ? `${entityText(entityOf(entry!.entity))} is named twice in one request` : undefined;
    const rejected = requestError ?? errorResult(Errors.INVALID_REQUEST, validateEntry(entry!) ?? duplicateError);
    if (rejected === undefined && !request.validateOnly) pushAll(records, changes(entry!, image));
    return { ...(rejected ?? SUCCESS), entity: entry!.entity };
  });
  return respond({ throttleTimeMs: 0, entries }, version.outcome(records), { everywhere: true });
}

function validateEntry({ entity: parts, ops }: Entry): string | undefined {
  const entityError = entityFault(parts);
  if (entityError !== undefined) return entityError;
  const entity = entityOf(parts);
  if (Object.keys(entity).length < parts.length) return 'a quota entity lists the same entity type twice';
  if (new Set(ops.map(({ key }) => key)).size < ops.length) return 'a quota is named twice for one entity';
  return ops.map(({ key, value, remove }) => (remove ? undefined : limitFault(entity, key, value))).find(Boolean);
}

/** Writes no record for a quota that is unchanged. */
function changes({ entity: parts, ops }: Entry, image: ClusterImage): MetadataRecord[] {
  const entity = entityOf(parts);
  const limits = image.quotas.of(entity);
  return ops
    .filter(({ key, value, remove }) => limits?.get(key) !== (remove ? undefined : value))
    .map(({ key, value, remove }) =>
      metadataRecord('ClientQuotaRecord', { entity: entityParts(entity), key, value: remove ? 0 : value, remove }),
    );
}
