// Runs the registry's own import route on a copy of its state, so that a preview cannot disagree with the import.
import type { SchemaReference, SchemaType } from '@moldau/schema-formats/shapes';
import { MissingResult } from './api/candidate.ts';
import type { Permissions } from './api/permissions.ts';
import { readSubject } from './api/read-input.ts';
import { registerRoute } from './api/registration-routes.ts';
import type { AssignedId } from './api/setting-routes.ts';
import { RegistryError } from './registry-error.ts';
import { runSchemaTask } from './run-schema-task.ts';
import { type Entry, GLOBAL } from './store/entries.ts';
import { RegistryState } from './store/registry-state.ts';

export type { AssignedId };

interface ListedVersion {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  readonly schema: string;
  readonly schemaType?: SchemaType | undefined;
  readonly references?: readonly SchemaReference[] | undefined;
  readonly deleted?: boolean;
}

/** ACLs are checked only by the real registry. */
const PERMITTED = { authorize() {}, authorizeAdministration() {}, authorizeVersion() {} } as unknown as Permissions;
/** An import compares identities, and not these. */
const NO_HASHES = { exact: '', canonical: '', normalized: '' };

/** A registry in IMPORT mode that exists only in memory. */
export class ImportPreview {
  readonly #state = new RegistryState();

  constructor(ids: Iterable<AssignedId>, versions: readonly ListedVersion[]) {
    const byId = new Map(versions.map((each) => [each.id, each]));
    this.#apply({ kind: 'mode', subject: GLOBAL, mode: 'IMPORT' });
    for (const { deleted, ...assigned } of ids) {
      // ACLs may hide the versions of an id, which is in use all the same.
      const { schemaType = 'AVRO', schema = '', references = [] } = byId.get(assigned.id) ?? {};
      const content = deleted ? undefined : { schemaType, schema, references, hashes: NO_HASHES };
      this.#apply({ kind: 'id', ...assigned, content });
    }
    for (const { subject, version, id, deleted } of versions)
      this.#apply({ kind: 'version', subject, version, id, state: deleted ? 'soft-deleted' : 'live' });
  }

  /** Carries out `POST /subjects/{subject}/versions`, or returns the error with which the registry would reject it. */
  attempt(subject: string, query: string, body: object): RegistryError | undefined {
    try {
      const planner = registerRoute.begin({
        log: { state: this.#state, isStandby: false, nextId: 1, lineage: '' },
        permissions: PERMITTED,
        subject: readSubject(subject),
        params: {},
        query: new URLSearchParams(query),
        body: Buffer.from(JSON.stringify(body)),
      });
      for (;;) {
        try {
          for (const entry of planner().entries ?? []) this.#apply(entry);
          return undefined;
        } catch (error) {
          if (!(error instanceof MissingResult)) throw error;
          error.keep(runSchemaTask(error.task));
        }
      }
    } catch (error) {
      if (error instanceof RegistryError) return error;
      throw error;
    }
  }

  #apply(entry: Entry): void {
    this.#state.apply({ entry, bytes: 0 });
  }
}
