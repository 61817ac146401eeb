import { type Configuration, Errors, type Random, type Uuid } from '@moldau/core';
import { type MetadataRecord, metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import { entryFault, entryKey, filterFault, filterOfRequest, NO_AUTHORIZER } from '@moldau/security';
import { answer, type Decision, resultOf, SUCCESS } from '../decision.ts';
import type { SecurityVersion } from './security-version.ts';

/** In one request, so that no decision holds up the controller for long. */
const ENTRIES_MAX = 10_000;

/** Access control entries come and go. Each part of a request stands for itself. */
export class AclControl {
  readonly #image: ClusterImage;
  readonly #random: Pick<Random, 'uuid'>;
  readonly #version: SecurityVersion;
  readonly #disabled: ReturnType<typeof resultOf> | undefined;

  constructor(
    image: ClusterImage,
    configuration: Configuration,
    random: Pick<Random, 'uuid'>,
    version: SecurityVersion,
  ) {
    this.#image = image;
    this.#random = random;
    this.#version = version;
    this.#disabled = configuration['authorizer.class.name']
      ? undefined
      : resultOf(Errors.SECURITY_DISABLED, NO_AUTHORIZER);
  }

  /** An entry that exists is a success. */
  createAcls({ creations }: RequestOf<'createAcls'>): Decision<ResponseInputOf<'createAcls'>> {
    const obstacle = this.#version.obstacle();
    const refusal =
      this.#disabled ??
      resultOf(Errors.UNSUPPORTED_VERSION, obstacle) ??
      resultOf(Errors.INVALID_REQUEST, tooMany(creations.length));
    const records = new Map<string, MetadataRecord>();
    const results = creations.map(({ resourcePatternType: patternType, ...rest }) => {
      const entry = { ...rest, patternType };
      const refused = refusal ?? resultOf(Errors.INVALID_REQUEST, entryFault(entry));
      if (refused !== undefined) return refused;
      if (this.#image.acls.idOf(entry) === undefined)
        records.set(entryKey(entry), metadataRecord('AccessControlEntryRecord', { id: this.#random.uuid(), ...entry }));
      return { ...SUCCESS, errorMessage: '' };
    });
    return answer({ throttleTimeMs: 0, results }, this.#version.outcome([...records.values()]), { everywhere: true });
  }

  /** An entry that fits several filters is told for each of them. */
  deleteAcls({ filters }: RequestOf<'deleteAcls'>): Decision<ResponseInputOf<'deleteAcls'>> {
    const doomed = new Set<Uuid>();
    let told = 0;
    const filterResults = filters.map(filterOfRequest).map((filter) => {
      const fault = this.#disabled ?? resultOf(Errors.INVALID_REQUEST, filterFault(filter));
      const matching = fault === undefined ? this.#image.acls.matching(filter) : [];
      const refused = fault ?? resultOf(Errors.INVALID_REQUEST, tooMany(told + matching.length));
      if (refused !== undefined) return { ...refused, matchingAcls: [] };
      told += matching.length;
      for (const [id] of matching) doomed.add(id as Uuid);
      return { ...SUCCESS, matchingAcls: matching.map(([, entry]) => ({ ...SUCCESS, ...entry })) };
    });
    const records = [...doomed].map((id) => metadataRecord('RemoveAccessControlEntryRecord', { id }));
    return answer({ throttleTimeMs: 0, filterResults }, this.#version.outcome(records), { everywhere: true });
  }
}

function tooMany(entries: number): string | undefined {
  return entries > ENTRIES_MAX
    ? `one request changes ${ENTRIES_MAX} entries at most: ask for fewer at a time`
    : undefined;
}
