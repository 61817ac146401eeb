import { type Access, type AccessSubject, AclResource, CLUSTER_NAME, Operation } from '@moldau/security';
import { reject } from '../registry-error.ts';
import type { VersionEntry } from '../store/entries.ts';
import type { RegistryState } from '../store/registry-state.ts';

/** The name of the registry's requests in the audit log. */
export const AUDITED_AS = 'SchemaRegistry';

/** What one client may do. The subjects `T-key` and `T-value` have the ACLs of topic `T`, and any other those of its own name. */
export class Permissions {
  readonly #access: Access;
  readonly #client: AccessSubject;

  constructor(access: Access, client: AccessSubject) {
    this.#access = access;
    this.#client = client;
  }

  get areEnforced(): boolean {
    return this.#access.isOn;
  }

  mayDescribe(subject: string): boolean {
    return this.#access.permissionsOf(this.#client).may(Operation.DESCRIBE, AclResource.TOPIC, topicOf(subject));
  }

  /** A client that may describe a subject also needs the versions that it references, directly or not. */
  mayReadAny(state: RegistryState, versions: Iterable<VersionEntry>): boolean {
    const reached = new Set<VersionEntry>();
    for (const version of versions) {
      if (this.mayDescribe(version.subject)) return true;
      reached.add(version);
    }
    for (const version of reached) {
      if (this.mayDescribe(version.subject)) return true;
      for (const referrer of state.referrersOf(version)) reached.add(referrer);
    }
    return false;
  }

  authorizeVersion(state: RegistryState, subject: string, version: number | 'latest'): void {
    const found = version === 'latest' ? undefined : state.version(subject, version);
    if (found === undefined || !this.mayReadAny(state, [found])) this.authorize(Operation.DESCRIBE, subject);
  }

  /** `shownAs` replaces the topic's name in the error if the client must not learn it. */
  authorize(operation: number, subject: string, shownAs?: string): void {
    this.#authorize(operation, AclResource.TOPIC, topicOf(subject), shownAs);
  }

  authorizeAdministration(): void {
    this.#authorize(Operation.ALTER, AclResource.CLUSTER, CLUSTER_NAME);
  }

  #authorize(operation: number, type: number, name: string, shownAs?: string): void {
    const denial = this.#access.forRequest(this.#client, AUDITED_AS)?.authorize(operation, type, name, shownAs);
    if (denial !== undefined) reject('DENIED', denial.errorMessage);
  }
}

function topicOf(subject: string): string {
  return subject.replace(/(?<=.)-(?:key|value)$/, '');
}
