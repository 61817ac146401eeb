import { invariant, unpooledCopy } from '@moldau/core';
import { type MetadataRecordOf, metadataRecord } from '@moldau/kafka-protocol';
import { type ScramCredential, type ScramMechanism, scramMechanismOf, scramMechanisms } from '@moldau/security';

type CredentialRecord = MetadataRecordOf<'UserScramCredentialRecord'>;

/** A user's stored SCRAM credential for one mechanism. It is immutable. */
export interface UserCredential extends ScramCredential {
  readonly name: string;
  readonly mechanism: ScramMechanism;
}

/** The users that can authenticate with SCRAM (KIP-554). */
export class CredentialImage {
  #users = new Map<string, readonly UserCredential[]>();
  /** Caches `first` until a credential changes. */
  readonly #first = new Map<ScramMechanism, UserCredential | undefined>();

  /** The number of users with a credential. */
  get size(): number {
    return this.#users.size;
  }

  get(user: string, mechanism: ScramMechanism): UserCredential | undefined {
    return this.of(user).find((credential) => credential.mechanism === mechanism);
  }

  /** The user's credentials, sorted by mechanism. */
  of(user: string): readonly UserCredential[] {
    return this.#users.get(user) ?? [];
  }

  /** The names of all users, sorted. */
  users(): string[] {
    return [...this.#users.keys()].sort();
  }

  /** The credential of the alphabetically first user that has this mechanism. It is the same on every node. */
  first(mechanism: ScramMechanism): UserCredential | undefined {
    if (!this.#first.has(mechanism)) {
      const user = this.users().find((name) => this.get(name, mechanism) !== undefined);
      this.#first.set(mechanism, user === undefined ? undefined : this.get(user, mechanism));
    }
    return this.#first.get(mechanism);
  }

  /** Undefined removes the credential. */
  set(user: string, mechanism: ScramMechanism, credential: UserCredential | undefined): void {
    const others = this.of(user).filter((other) => other.mechanism !== mechanism);
    const all = credential === undefined ? others : [...others, credential];
    all.sort((a, b) => (a.mechanism < b.mechanism ? -1 : 1));
    if (all.length === 0) this.#users.delete(user);
    else this.#users.set(user, all);
    this.#first.clear();
  }

  copy(): CredentialImage {
    const copy = new CredentialImage();
    copy.#users = new Map(this.#users);
    return copy;
  }
}

export function mechanismOfRecord({ mechanism: code }: { readonly mechanism: number }): ScramMechanism {
  const mechanism = scramMechanismOf(code);
  invariant(
    mechanism !== undefined,
    `SCRAM mechanism ${code} in the metadata log is not understood by this version of Moldau`,
  );
  return mechanism;
}

/** Copies the bytes, because a record's bytes are a view of its whole batch. */
export function credentialFromRecord(record: CredentialRecord): UserCredential {
  return {
    name: record.name,
    mechanism: mechanismOfRecord(record),
    salt: unpooledCopy(record.salt),
    storedKey: unpooledCopy(record.storedKey),
    serverKey: unpooledCopy(record.serverKey),
    iterations: record.iterations,
  };
}

export function credentialToRecord(credential: UserCredential): CredentialRecord {
  return metadataRecord('UserScramCredentialRecord', {
    name: credential.name,
    mechanism: scramMechanisms[credential.mechanism].code,
    salt: Buffer.from(credential.salt),
    storedKey: Buffer.from(credential.storedKey),
    serverKey: Buffer.from(credential.serverKey),
    iterations: credential.iterations,
  });
}
