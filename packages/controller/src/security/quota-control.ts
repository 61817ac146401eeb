import { Errors, pushAll } from '@moldau/core';
import { type MetadataRecord, metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import { entityFault, entityKey, entityOf, entityParts, entityText, limitFault } from '@moldau/security';
import { answer, type Decision, resultOf, SUCCESS } from '../decision.ts';
import type { SecurityVersion } from './security-version.ts';

type Entry = RequestOf<'alterClientQuotas'>['entries'][number];

/** Sets and removes limits; for each entity all that is asked, or nothing. */
export function alterClientQuotas(
  request: RequestOf<'alterClientQuotas'>,
  image: ClusterImage,
  version: SecurityVersion,
): Decision<ResponseInputOf<'alterClientQuotas'>> {
  const refusal = resultOf(Errors.UNSUPPORTED_VERSION, version.obstacle());
  const records: MetadataRecord[] = [];
  const byEntity = Map.groupBy(request.entries, ({ entity }) =>
    entityFault(entity) === undefined ? entityKey(entityOf(entity)) : JSON.stringify(entity),
  );
  const entries = Array.from(byEntity.values(), ([entry, ...again]) => {
    const twice = again.length > 0 ? `${entityText(entityOf(entry!.entity))} is named twice in one request` : undefined;
    const refused = refusal ?? resultOf(Errors.INVALID_REQUEST, faultIn(entry!) ?? twice);
    if (refused === undefined && !request.validateOnly) pushAll(records, changes(entry!, image));
    return { ...(refused ?? SUCCESS), entity: entry!.entity };
  });
  return answer({ throttleTimeMs: 0, entries }, version.outcome(records), { everywhere: true });
}

function faultIn({ entity: parts, ops }: Entry): string | undefined {
  const fault = entityFault(parts);
  if (fault !== undefined) return fault;
  const entity = entityOf(parts);
  if (Object.keys(entity).length < parts.length) return 'an entity has one name of each type';
  if (new Set(ops.map(({ key }) => key)).size < ops.length) return 'a quota is named twice for one entity';
  return ops.map(({ key, value, remove }) => (remove ? undefined : limitFault(entity, key, value))).find(Boolean);
}

/** Nothing is written for a limit that stays as it is. */
function changes({ entity: parts, ops }: Entry, image: ClusterImage): MetadataRecord[] {
  const entity = entityOf(parts);
  const limits = image.quotas.of(entity);
  return ops
    .filter(({ key, value, remove }) => limits?.get(key) !== (remove ? undefined : value))
    .map(({ key, value, remove }) =>
      metadataRecord('ClientQuotaRecord', { entity: entityParts(entity), key, value: remove ? 0 : value, remove }),
    );
}
