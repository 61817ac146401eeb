import { type Configuration, Errors } from '@moldau/core';
import { type MetadataRecord, metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import {
  type ClusterImage,
  credentialToRecord,
  features,
  ResourceType,
  SECURITY_VERSION,
  type UserCredential,
} from '@moldau/metadata';
import { answer, type Decision } from '../decision.ts';
import { type SecurityVersion, securityLevelRecord } from '../security/security-version.ts';

type Update = RequestOf<'updateFeatures'>['featureUpdates'][number];

/** How a client of UpdateFeatures says what it allows. */
const UpgradeType = { UPGRADE: 1, SAFE_DOWNGRADE: 2, UNSAFE_DOWNGRADE: 3 } as const;

/**
 * The first records of a cluster: its feature levels, and the minimum of in-sync replicas as a setting of the whole
 * cluster, for leaders and controller must count by the same one (P9). And the users without whom nobody could log in to make any.
 */
export function bootstrapRecords(
  configuration: Configuration,
  users: readonly UserCredential[] = [],
): MetadataRecord[] {
  const levels = Object.entries(features).filter(([, { first }]) => first > 0);
  return [
    ...levels.map(([name, { first }]) => metadataRecord('FeatureLevelRecord', { name, featureLevel: first })),
    metadataRecord('ConfigRecord', {
      resourceType: ResourceType.BROKER,
      resourceName: '',
      name: 'min.insync.replicas',
      value: String(configuration['min.insync.replicas']),
    }),
    ...(users.length === 0 ? [] : [securityLevelRecord(), ...users.map(credentialToRecord)]),
  ];
}

/** Finalises other levels, all of them or none. */
export function updateFeatures(
  request: RequestOf<'updateFeatures'>,
  image: ClusterImage,
  security: SecurityVersion,
): Decision<ResponseInputOf<'updateFeatures'>> {
  const results = request.featureUpdates.map((update) => {
    const isSecurity = update.feature === SECURITY_VERSION && update.maxVersionLevel > 0;
    const fault =
      faultIn(update, image.features.get(update.feature) ?? 0) ?? (isSecurity ? security.obstacle() : undefined);
    const errorCode = fault === undefined ? Errors.NONE : Errors.INVALID_UPDATE_VERSION;
    return {
      feature: update.feature,
      errorCode,
      errorMessage: fault === undefined ? null : `${update.feature}: ${fault}`,
    };
  });
  const failed = results.find(({ errorCode }) => errorCode !== Errors.NONE);
  const changes = failed || request.validateOnly ? [] : request.featureUpdates;
  const records = changes.map(({ feature, maxVersionLevel }) =>
    metadataRecord('FeatureLevelRecord', { name: feature, featureLevel: maxVersionLevel }),
  );
  const { errorCode, errorMessage } = failed ?? { errorCode: Errors.NONE, errorMessage: null };
  return answer(
    { throttleTimeMs: 0, errorCode, errorMessage, results: failed ? [] : results },
    { records, reports: [] },
    { everywhere: true },
  );
}

/** Why this level cannot follow the present one, or undefined. */
function faultIn({ feature, maxVersionLevel: level, allowDowngrade, upgradeType }: Update, present: number) {
  const supported = Object.hasOwn(features, feature) ? features[feature] : undefined;
  if (supported === undefined) return 'no such feature';
  const { min, max, staysUp } = supported;
  if (level < min || level > max) return `levels ${min} to ${max} are supported, not ${level}`;
  if (!Object.values<number>(UpgradeType).includes(upgradeType))
    return 'neither an upgrade nor a downgrade was asked for';
  if (level >= present) return undefined;
  if (staysUp) return `is at ${present}, and never goes down`;
  const mayGoDown = allowDowngrade || upgradeType !== UpgradeType.UPGRADE;
  return mayGoDown ? undefined : `is at ${present}, and going down was not allowed`;
}
