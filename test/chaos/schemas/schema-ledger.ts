/** A version as the registry serves it. */
export interface Version {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  readonly schema: string;
  readonly references?: readonly Pick<Version, 'subject' | 'version'>[];
  readonly deleted?: boolean;
}

export type State = 'live' | 'soft-deleted' | 'absent';

/** The schemas that clients send to a subject with this prefix are all incompatible with each other. */
export const EXCLUSIVE = 'exclusive-';

const nameOf = ({ subject, version }: Pick<Version, 'subject' | 'version'>) => `version ${version} of ${subject}`;

/** What the registry has reported to its clients. Each method throws if a response contradicts an earlier one. */
export class SchemaLedger {
  readonly #schemas = new Map<number, string>();
  readonly #ids = new Map<string, number>();
  /** Clients never register in a subject after a deletion, so a version's number is used once. */
  readonly #acknowledged = new Map<string, { readonly version: Version; states: readonly State[] }>();

  get registrations(): number {
    return this.#acknowledged.size;
  }

  /** The versions whose permanent deletion was acknowledged. */
  get removed(): Version[] {
    return [...this.#acknowledged.values()].flatMap(({ version, states }) => (`${states}` === 'absent' ? version : []));
  }

  sawId({ id, schema }: Pick<Version, 'id' | 'schema'>): void {
    const text = JSON.stringify(JSON.parse(schema));
    const [knownText = text, knownId = id] = [this.#schemas.get(id), this.#ids.get(text)];
    if (knownText !== text) throw new Error(`SR1: the id ${id} names both ${knownText} and ${text}`);
    if (knownId !== id) throw new Error(`SR2: ${text} has both the ids ${knownId} and ${id}`);
    this.#schemas.set(id, text);
    this.#ids.set(text, id);
  }

  registered(version: Version): void {
    this.#sawVersion(version);
    this.expect(version, 'live');
  }

  /** A deletion without a response leaves two possible states. */
  expect(version: Version, ...states: State[]): void {
    this.#acknowledged.set(nameOf(version), { version, states });
  }

  /** Checks a list of all versions, including the soft-deleted ones. */
  verify(listed: readonly Version[]): void {
    const found = new Map(listed.map((each) => [nameOf(each), each.deleted ? 'soft-deleted' : 'live'] as const));
    for (const each of listed) {
      this.#sawVersion(each);
      const missing = each.references?.find((reference) => found.get(nameOf(reference)) !== 'live');
      if (missing !== undefined) throw new Error(`SR3: ${nameOf(each)} references the deleted ${nameOf(missing)}`);
    }
    for (const [name, { states }] of this.#acknowledged) {
      const state = found.get(name) ?? 'absent';
      if (!states.includes(state)) throw new Error(`SR4: ${name} is ${state}, but must be ${states.join(' or ')}`);
    }
  }

  #sawVersion(seen: Version): void {
    this.sawId(seen);
    const { id } = this.#acknowledged.get(nameOf(seen))?.version ?? seen;
    if (id !== seen.id) throw new Error(`SR3: ${nameOf(seen)} has both the ids ${id} and ${seen.id}`);
    if (seen.subject.startsWith(EXCLUSIVE) && seen.version > 1)
      throw new Error(`SR3: ${nameOf(seen)} is incompatible with its predecessor`);
  }
}
