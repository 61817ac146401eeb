import { Errors, pushAll } from '@moldau/core';
import { type MetadataRecord, metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import { type ClusterImage, credentialToRecord } from '@moldau/metadata';
import { credentialFault, scramCredential, scramMechanismOf } from '@moldau/security';
import type { FeatureGate } from '../configuration/feature-gate.ts';
import { type Decision, errorResult, type Result, respond, SUCCESS } from '../decision.ts';

type Request = RequestOf<'alterUserScramCredentials'>;
type Upsertion = Request['upsertions'][number];
type Change = Upsertion | Request['deletions'][number];

/**
 * Sets and deletes SCRAM credentials, atomically per user. The salted password is not stored, only its derived keys.
 */
export function alterUserScramCredentials(
  { deletions, upsertions }: Request,
  image: ClusterImage,
  version: FeatureGate,
): Decision<ResponseInputOf<'alterUserScramCredentials'>> {
  const requestError = errorResult(Errors.UNSUPPORTED_VERSION, version.unsupportedReason());
  const records: MetadataRecord[] = [];
  const byUser = Map.groupBy<string, Change>([...deletions, ...upsertions], ({ name }) => name);
  const results = Array.from(byUser, ([user, changes]) => {
    const rejected =
      requestError ?? changes.map((change) => validateChange(change, image)).find(Boolean) ?? findConflict(changes);
    if (rejected === undefined) pushAll(records, changes.map(recordOf));
    return { user, ...(rejected ?? SUCCESS) };
  });
  return respond({ throttleTimeMs: 0, results }, version.outcome(records), { everywhere: true });
}

function isUpsertion(change: Change): change is Upsertion {
  return 'iterations' in change;
}

function validateChange(change: Change, image: ClusterImage): Result | undefined {
  if (change.name === '')
    return errorResult(
      Errors.UNACCEPTABLE_CREDENTIAL,
      'cannot change SCRAM credentials: the name of the user is empty',
    );
  const mechanism = scramMechanismOf(change.mechanism);
  if (mechanism === undefined)
    return errorResult(Errors.UNSUPPORTED_SASL_MECHANISM, `there is no SCRAM mechanism ${change.mechanism}`);
  if (isUpsertion(change)) return errorResult(Errors.UNACCEPTABLE_CREDENTIAL, credentialFault(change));
  if (image.credentials.get(change.name, mechanism) !== undefined) return undefined;
  return errorResult(Errors.RESOURCE_NOT_FOUND, `user ${change.name} has no credential for ${mechanism}`);
}

/**
 * Rejects contradictory changes to one user. Changing both mechanisms in one request is allowed, so that a password can
 * be replaced for both at once.
 */
function findConflict(changes: readonly Change[]): Result | undefined {
  const hasDuplicate = new Set(changes.map(({ mechanism }) => mechanism)).size < changes.length;
  const isMixed = new Set(changes.map(isUpsertion)).size > 1;
  if (!hasDuplicate && !isMixed) return undefined;
  return errorResult(
    Errors.DUPLICATE_RESOURCE,
    'a request cannot both set and delete credentials of one user, or list a mechanism twice',
  );
}

function recordOf(change: Change): MetadataRecord {
  if (!isUpsertion(change)) return metadataRecord('RemoveUserScramCredentialRecord', change);
  const { name, saltedPassword, salt, iterations } = change;
  const mechanism = scramMechanismOf(change.mechanism)!;
  return credentialToRecord({ name, mechanism, ...scramCredential(mechanism, saltedPassword, salt, iterations) });
}
