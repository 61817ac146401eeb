// `kafka-configs.sh` for users, client ids and addresses: their quotas, and the SCRAM credentials of users.
import { entityFault, entityParts, entityText, type QuotaEntity, type QuotaKey, quotaKeyFault } from '@moldau/security';
import { connectMoldau } from '../client/connect-options.ts';
import { parseLimits } from '../quotas/parse-limits.ts';
import { printQuotas } from '../quotas/print-quotas.ts';
import { printLine, printTable } from '../terminal/print.ts';
import type { ConfigChange, ConfigEntity } from './config-change.ts';
import { usage } from './kafka-options.ts';
import { alterCredentials } from './scram-configs.ts';
import type { Connection } from './tool.ts';

const FIELDS: Readonly<Record<string, keyof QuotaEntity>> = { user: 'user', client: 'clientId', ip: 'ip' };

/** Checks the whole change before it applies any of it. */
export async function alterClientConfigs(
  connection: Connection,
  entities: readonly ConfigEntity[],
  { added, removed }: ConfigChange,
): Promise<void> {
  const entity: QuotaEntity = Object.fromEntries(entities.map(({ type, name }) => [FIELDS[type], name]));
  const names = [...added, ...removed].map((setting) => setting.replace(/\s*=.*/s, ''));
  const isScram = (name: string) => /^SCRAM/i.test(name);
  const repeated = names.find((name, index) => names.indexOf(name) < index);
  if (repeated !== undefined && quotaKeyFault(repeated) === undefined)
    throw usage(`${repeated} is named twice in --add-config and --delete-config`);
  if (names.some(isScram)) {
    if (entities.length > 1 || typeof entity.user !== 'string')
      throw usage('a SCRAM credential belongs to one user; give --entity-type users with an --entity-name');
    if (names.some((name) => quotaKeyFault(name) === undefined))
      throw usage('change SCRAM credentials and quotas in separate commands');
    return alterCredentials(connection, entity.user, { added, removed });
  }
  const fault = entityFault(entityParts(entity)) ?? names.map(quotaKeyFault).find(Boolean);
  if (fault !== undefined) throw usage(fault);
  const set =
    added.length === 0
      ? {}
      : parseLimits(
          entity,
          added.map((limit) => limit.replace(/\s*=\s*/, '=')),
        );
  await using cluster = await connectMoldau('moldau quotas', connection);
  await cluster.admin.alterQuotas(entity, { set, remove: removed as QuotaKey[] });
  if (added.length > 0) printQuotas([{ entity, limits: set }], { json: false });
  for (const name of removed) printLine(`removed ${name} of ${entityText(entity)}`);
}

/** Prints the quotas whose entity has exactly these types. If the only type is user, also prints SCRAM mechanisms. */
export async function describeClientConfigs(connection: Connection, entities: readonly ConfigEntity[]): Promise<void> {
  const matches = (entity: QuotaEntity) =>
    entityParts(entity).length === entities.length &&
    entities.every(({ type, name }) => {
      const stored = entity[FIELDS[type]!];
      return name === undefined ? stored !== undefined : stored === name;
    });
  await using cluster = await connectMoldau('moldau quotas', connection);
  const hasCredentials = entities.every(({ type, name }) => type === 'user' && name !== null);
  const [quotas, users] = await Promise.all([
    cluster.admin.listQuotas(),
    hasCredentials ? cluster.admin.listUsers() : [],
  ]);
  const rows = [
    ...quotas
      .filter(({ entity }) => matches(entity))
      .flatMap(({ entity, limits }) => Object.entries(limits).map((limit) => [entityText(entity), ...limit])),
    ...users
      .filter(({ name }) => matches({ user: name }))
      .flatMap(({ name, credentials }) =>
        credentials.map(({ mechanism, iterations }) => [
          entityText({ user: name }),
          mechanism,
          `iterations=${iterations}`,
        ]),
      ),
  ];
  if (rows.length > 0) printTable([['for', 'name', 'value'], ...rows]);
}
