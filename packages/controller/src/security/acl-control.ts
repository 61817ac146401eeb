import { type Configuration, Errors, type Random, type Uuid } from '@moldau/core';
import { type MetadataRecord, metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import { entryFault, entryKey, filterFault, filterOfRequest, NO_AUTHORIZER } from '@moldau/security';
import type { FeatureGate } from '../configuration/feature-gate.ts';
import { type Decision, errorResult, respond, SUCCESS } from '../decision.ts';

/** The maximum number of ACLs per request, so that no decision blocks the controller for long. */
const ENTRIES_MAX = 10_000;

/** Creates and deletes ACLs. Each item of a request succeeds or fails independently. */
export class AclControl {
  readonly #image: ClusterImage;
  readonly #random: Pick<Random, 'uuid'>;
  readonly #version: FeatureGate;
  readonly #disabled: ReturnType<typeof errorResult> | undefined;

  constructor(image: ClusterImage, configuration: Configuration, random: Pick<Random, 'uuid'>, version: FeatureGate) {
    this.#image = image;
    this.#random = random;
    this.#version = version;
    this.#disabled = configuration['authorizer.class.name']
      ? undefined
      : errorResult(Errors.SECURITY_DISABLED, NO_AUTHORIZER);
  }

  /** Creating an ACL that already exists succeeds. */
  createAcls({ creations }: RequestOf<'createAcls'>): Decision<ResponseInputOf<'createAcls'>> {
    const unsupported = this.#version.unsupportedReason();
    const requestError =
      this.#disabled ??
      errorResult(Errors.UNSUPPORTED_VERSION, unsupported) ??
      errorResult(Errors.INVALID_REQUEST, validateCount(creations.length));
    const records = new Map<string, MetadataRecord>();
    const results = creations.map(({ resourcePatternType: patternType, ...rest }) => {
      const entry = { ...rest, patternType };
      const rejected = requestError ?? errorResult(Errors.INVALID_REQUEST, entryFault(entry));
      if (rejected !== undefined) return rejected;
      if (this.#image.acls.idOf(entry) === undefined)
        records.set(entryKey(entry), metadataRecord('AccessControlEntryRecord', { id: this.#random.uuid(), ...entry }));
      return { ...SUCCESS, errorMessage: '' };
    });
    return respond({ throttleTimeMs: 0, results }, this.#version.outcome([...records.values()]), { everywhere: true });
  }

  /** An ACL that matches several filters is listed in the result of each. */
  deleteAcls({ filters }: RequestOf<'deleteAcls'>): Decision<ResponseInputOf<'deleteAcls'>> {
    const deletedIds = new Set<Uuid>();
    let matched = 0;
    const filterResults = filters.map(filterOfRequest).map((filter) => {
      const filterError = this.#disabled ?? errorResult(Errors.INVALID_REQUEST, filterFault(filter));
      const matching = filterError === undefined ? this.#image.acls.matching(filter) : [];
      const rejected = filterError ?? errorResult(Errors.INVALID_REQUEST, validateCount(matched + matching.length));
      if (rejected !== undefined) return { ...rejected, matchingAcls: [] };
      matched += matching.length;
      for (const [id] of matching) deletedIds.add(id as Uuid);
      return { ...SUCCESS, matchingAcls: matching.map(([, entry]) => ({ ...SUCCESS, ...entry })) };
    });
    const records = [...deletedIds].map((id) => metadataRecord('RemoveAccessControlEntryRecord', { id }));
    return respond({ throttleTimeMs: 0, filterResults }, this.#version.outcome(records), { everywhere: true });
  }
}

function validateCount(entries: number): string | undefined {
  return entries > ENTRIES_MAX
    ? `one request may change at most ${ENTRIES_MAX} ACLs; split it into smaller requests`
    : undefined;
}
