import { Errors } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import { ENTITY_TYPES, type EntityPart, entityParts } from '@moldau/security';
import { type ApiHandler, apiHandler, type RequestError } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';

type Component = RequestOf<'describeClientQuotas'>['components'][number];

/** Kafka's match types: an exact name, the default entity, or any name. */
const Match = { THIS: 0, DEFAULT: 1, ANY: 2 } as const;

/** Returns the quotas whose entity matches all filter components. With `strict`, it must have no other parts. */
export function describeClientQuotas({ image }: ApiBroker): ApiHandler<'describeClientQuotas'> {
  return apiHandler('describeClientQuotas', ({ components, strict }, _context, reply) => {
    const error = validate(components);
    if (error !== undefined) return reply({ throttleTimeMs: 0, ...error, entries: null });
    const entries = [...image.quotas.entries()].flatMap(({ entity, limits }) => {
      const parts = entityParts(entity);
      if (strict && parts.length !== components.length) return [];
      if (!components.every((component) => parts.some((part) => matches(part, component)))) return [];
      return { entity: parts, values: Array.from(limits, ([key, value]) => ({ key, value })) };
    });
    reply({ throttleTimeMs: 0, errorCode: Errors.NONE, errorMessage: '', entries });
  });
}

function matches({ entityType, entityName }: EntityPart, component: Component): boolean {
  return entityType === component.entityType && (component.matchType === Match.ANY || entityName === component.match);
}

function validate(components: readonly Component[]): RequestError | undefined {
  const invalid = (errorMessage: string) => ({ errorCode: Errors.INVALID_REQUEST, errorMessage });
  const types = new Set<string>();
  for (const { entityType, matchType, match } of components) {
    if (entityType === '') return invalid('in a quota filter, the entity type must not be empty');
    if (types.has(entityType)) return invalid(`the quota filter names ${entityType} twice`);
    if (!ENTITY_TYPES.includes(entityType))
      return {
        errorCode: Errors.UNSUPPORTED_VERSION,
        errorMessage: `in a quota filter, the entity type must be one of ${ENTITY_TYPES.join(', ')}`,
      };
    if (!Object.values<number>(Match).includes(matchType))
      return invalid(`the quota filter has the unknown match type ${matchType}`);
    if ((matchType === Match.THIS) !== (match !== null))
      return invalid(
        'in a quota filter, match type 0 (exact) requires a name, and the other match types must not have one',
      );
    types.add(entityType);
  }
  return types.has('ip') && types.size > 1
    ? invalid('an ip quota filter cannot be combined with a user or client-id filter')
    : undefined;
}
