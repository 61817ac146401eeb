/** The entity that a quota applies to. A null part is the default for all names without a quota of their own. */
export interface QuotaEntity {
  /** The user name, without the prefix `User:`. */
  readonly user?: string | null;
  /** The client's `client.id`. */
  readonly clientId?: string | null;
  /** The client's IP address. */
  readonly ip?: string | null;
}

/** One component of an entity, as in Kafka's requests and metadata records. */
export interface EntityPart {
  readonly entityType: string;
  readonly entityName: string | null;
}

const fields = new Map<string, keyof QuotaEntity>([
  ['user', 'user'],
  ['client-id', 'clientId'],
  ['ip', 'ip'],
]);

export const ENTITY_TYPES: readonly string[] = [...fields.keys()];

export function entityParts(entity: QuotaEntity): EntityPart[] {
  return [...fields].flatMap(([entityType, field]) => {
    const entityName = entity[field];
    return entityName === undefined ? [] : { entityType, entityName };
  });
}

/** Leaves out parts of unknown types. */
export function entityOf(parts: readonly EntityPart[]): QuotaEntity {
  const named = new Map(parts.map(({ entityType, entityName }) => [entityType, entityName]));
  return Object.fromEntries(
    [...fields].flatMap(([type, field]) => (named.has(type) ? [[field, named.get(type)]] : [])),
  );
}

/** Returns why these components are not a valid quota entity, or undefined. */
export function entityFault(parts: readonly EntityPart[]): string | undefined {
  if (parts.length === 0) return 'a quota belongs to a user, a client id or an address; none is named';
  for (const { entityType, entityName } of parts) {
    if (!fields.has(entityType)) return `quotas are for ${ENTITY_TYPES.join(', ')}, not for '${entityType}'`;
    if (entityName === '') return `the name of the ${entityType} is empty`;
  }
  const { ip, ...others } = entityOf(parts);
  if (ip === undefined) return undefined;
  if (Object.keys(others).length > 0) return 'a quota of an address cannot name a user or client id too';
  return ip !== null && canonicalAddress(ip) === undefined ? `'${ip}' is not an IP address` : undefined;
}

/** Returns a key that identifies the entity, however its IP address is written. */
export function entityKey({ user, clientId, ip }: QuotaEntity): string {
  return JSON.stringify({ user, clientId, ip: ip && (canonicalAddress(ip) ?? ip) });
}

/** Describes an entity, such as `user alice, default client id`. */
export function entityText(entity: QuotaEntity): string {
  const texts = entityParts(entity).map(({ entityType, entityName }) => {
    const type = entityType.replace('-', ' ');
    return entityName === null ? `default ${type}` : `${type} ${entityName || '""'}`;
  });
  return texts.join(', ');
}

const OCTET = '(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)';
const ipv4 = new RegExp(`^(?:::ffff:)?((?:${OCTET}\\.){3}${OCTET})$`, 'i');

function canonicalAddress(text: string): string | undefined {
  const [, four] = ipv4.exec(text) ?? [];
  if (four !== undefined || !/^[\da-f:.]+$/i.test(text)) return four;
  return URL.parse(`http://[${text}]`)?.hostname.slice(1, -1);
}
