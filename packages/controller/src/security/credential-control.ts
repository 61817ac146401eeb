import { Errors, pushAll } from '@moldau/core';
import { type MetadataRecord, metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import { type ClusterImage, credentialToRecord } from '@moldau/metadata';
import { credentialFault, scramCredential, scramMechanismOf } from '@moldau/security';
import { answer, type Decision, type Result, resultOf, SUCCESS } from '../decision.ts';
import type { SecurityVersion } from './security-version.ts';

type Request = RequestOf<'alterUserScramCredentials'>;
type Upsertion = Request['upsertions'][number];
type Change = Upsertion | Request['deletions'][number];

/** Sets and removes credentials; for each user all that is asked, or nothing. Only the two keys of a password are kept. */
export function alterUserScramCredentials(
  { deletions, upsertions }: Request,
  image: ClusterImage,
  version: SecurityVersion,
): Decision<ResponseInputOf<'alterUserScramCredentials'>> {
  const refusal = resultOf(Errors.UNSUPPORTED_VERSION, version.obstacle());
  const records: MetadataRecord[] = [];
  const byUser = Map.groupBy<string, Change>([...deletions, ...upsertions], ({ name }) => name);
  const results = Array.from(byUser, ([user, changes]) => {
    const refused = refusal ?? changes.map((change) => faultIn(change, image)).find(Boolean) ?? conflictIn(changes);
    if (refused === undefined) pushAll(records, changes.map(recordOf));
    return { user, ...(refused ?? SUCCESS) };
  });
  return answer({ throttleTimeMs: 0, results }, version.outcome(records), { everywhere: true });
}

function isUpsertion(change: Change): change is Upsertion {
  return 'iterations' in change;
}

function faultIn(change: Change, image: ClusterImage): Result | undefined {
  if (change.name === '') return resultOf(Errors.UNACCEPTABLE_CREDENTIAL, 'the name of the user is empty');
  const mechanism = scramMechanismOf(change.mechanism);
  if (mechanism === undefined)
    return resultOf(Errors.UNSUPPORTED_SASL_MECHANISM, `there is no SCRAM mechanism ${change.mechanism}`);
  if (isUpsertion(change)) return resultOf(Errors.UNACCEPTABLE_CREDENTIAL, credentialFault(change));
  if (image.credentials.get(change.name, mechanism) !== undefined) return undefined;
  return resultOf(Errors.RESOURCE_NOT_FOUND, `user ${change.name} has no credential for ${mechanism}`);
}

/** Both mechanisms may change together, so that no former password outlasts the request. */
function conflictIn(changes: readonly Change[]): Result | undefined {
  const isTwice = new Set(changes.map(({ mechanism }) => mechanism)).size < changes.length;
  const isMixed = new Set(changes.map(isUpsertion)).size > 1;
  if (!isTwice && !isMixed) return undefined;
  return resultOf(
    Errors.DUPLICATE_RESOURCE,
    'one request either sets or removes credentials of a user, each of them once',
  );
}

function recordOf(change: Change): MetadataRecord {
  if (!isUpsertion(change)) return metadataRecord('RemoveUserScramCredentialRecord', change);
  const { name, saltedPassword, salt, iterations } = change;
  const mechanism = scramMechanismOf(change.mechanism)!;
  return credentialToRecord({ name, mechanism, ...scramCredential(mechanism, saltedPassword, salt, iterations) });
}
