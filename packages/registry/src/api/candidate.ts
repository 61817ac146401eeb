import { hash } from 'node:crypto';
import { getOrCreate } from '@moldau/core';
import {
  type ComparisonRules,
  describeDifference,
  type LookupKeys,
  SCHEMA_BYTES_MAX,
  type SchemaForms,
  type SchemaReference,
  type SchemaSource,
} from '@moldau/schema-formats/shapes';
import { resolveReferences } from '@moldau/schema-formats/writer-schema';
import { reject } from '../registry-error.ts';
import { NO_KEYS, type SchemaTask, type SchemaTaskResult } from '../schema-tasks.ts';
import type { Metadata, SchemaContent, VersionEntry } from '../store/entries.ts';
import { isLive, type RegistryState } from '../store/registry-state.ts';
import { type GivenSchema, REFERENCES_MAX } from './read-input.ts';
import { flag, type RouteContext } from './route.ts';

/**
 * Thrown by a planner that lacks a result of the worker. The request runs the task outside of any transaction, and then
 * plans again. So a slow comparison delays no other change, and none is made against an outdated state.
 */
export class MissingResult {
  readonly task: SchemaTask;
  readonly keep: (result: SchemaTaskResult) => void;

  constructor(task: SchemaTask, keep: (result: SchemaTaskResult) => void) {
    this.task = task;
    this.keep = keep;
  }
}

/** What one request has learned about its schema, for each meaning that its references have had. */
export type Findings = Map<string, Finding>;

interface Finding {
  parsed?: SchemaTaskResult;
  ownKeys?: LookupKeys;
  /** By the exact hash of a version. It also has those that are not committed yet, and those whose task has failed. */
  readonly storedKeys: Map<string, LookupKeys>;
  readonly problems: Map<string, readonly string[]>;
}

/** The log does not have the lookup keys, so a node computes those of a version when it first needs them. */
const knownKeys = new WeakMap<SchemaContent, LookupKeys>();

const DEPENDENCY_LENGTH_MAX = 8 * 1024 * 1024;
/** One task takes this much, so that a long history does not exceed the time limit of a task. */
const PER_TASK = { versionsMax: 20, lengthMax: 64 * 1024 } as const;

/** The schema of a request, in the registry's current state. */
export class Candidate {
  readonly #state: RegistryState;
  readonly #subject: string;
  readonly #given: GivenSchema;
  readonly #references: readonly SchemaReference[];
  /** Has the ids too, because a permanent deletion lets another schema take a version's number. */
  readonly #resolved: readonly string[];
  readonly #normalizes: boolean;
  readonly #findings: Finding;

  constructor({ log: { state }, permissions, subject, query }: RouteContext, given: GivenSchema, findings: Findings) {
    this.#state = state;
    this.#subject = subject;
    this.#given = given;
    this.#normalizes = flag(query, 'normalize') || state.effectiveConfig(subject).normalize === true;
    this.#references = given.references.map(({ name, subject, version }) => {
      permissions.authorizeVersion(state, subject, version);
      const found = version === 'latest' ? state.versions(subject).findLast(isLive) : state.version(subject, version);
      return { name, subject, version: found?.version ?? missingReference({ name, subject, version }) };
    });
    this.#resolved = this.#references.map((each) => JSON.stringify([each, referenced(state, each).id]));
    this.#findings = getOrCreate(findings, this.#resolved.join(), () => ({
      storedKeys: new Map(),
      problems: new Map(),
    }));
  }

  /**
   * Returns the subject's version with this schema: the closest printing, and of those the newest. If the request has no
   * metadata, any matches.
   */
  find(isWanted: (version: VersionEntry) => boolean): VersionEntry | undefined {
    const { schemaType, schema, metadata } = this.#given;
    const contentOf = (version: VersionEntry) => this.#state.contentOf(version);
    const all = this.#state.versions(this.#subject);
    const versions = all.filter(
      (each) => metadata === undefined || textOf(metadata) === textOf(contentOf(each).metadata),
    );
    const wanted = versions.filter(isWanted);
    const exact = this.#hash(schema);
    const twin = all.map(contentOf).findLast(({ hashes }) => hashes.exact === exact || hashes.canonical === exact);
    if (twin === undefined && 'failure' in this.#parsed) {
      const imported = this.#findPrinting(wanted);
      if (imported !== undefined) return imported;
    }
    const { hashes } = twin ?? this.content('import');
    const newestWith = (kind: keyof typeof hashes, among: readonly VersionEntry[]) =>
      among.findLast((each) => contentOf(each).hashes[kind] === hashes[kind]);
    const ignoresOrder = this.#normalizes || schemaType === 'AVRO';
    const found = newestWith('canonical', wanted) ?? (ignoresOrder ? newestWith('normalized', wanted) : undefined);
    // A client whose own version is deleted registers it again, and so keeps its id.
    return found ?? (newestWith('canonical', versions) ? undefined : this.#findPrinting(wanted));
  }

  /** An import keeps the text as it was given, and skips the rules for new schemas. */
  content(purpose: 'import' | 'registration'): SchemaContent {
    const isImport = purpose === 'import';
    const { schemaType, schema: given } = this.#given;
    const { canonical, normalized, serialized } = this.#forms(isImport);
    const normalizes = this.#normalizes && !isImport;
    const isDescriptor = schemaType === 'PROTOBUF' && !/[;{]/.test(given);
    const schema = normalizes ? normalized : isImport && !isDescriptor ? given : canonical;
    if (Buffer.byteLength(schema) > SCHEMA_BYTES_MAX)
      reject('TOO_LARGE', 'the text of the schema is larger than 1 MiB');
    const hashes = {
      exact: this.#hash(normalizes ? normalized : given),
      canonical: this.#hash(normalizes ? normalized : canonical),
      normalized: this.#hash(normalized),
    };
    const previous = isImport ? undefined : this.#state.versions(this.#subject).findLast(isLive);
    const own = this.#given.metadata ?? (previous && this.#state.contentOf(previous).metadata);
    const metadata = textOf(own) === '{}' ? undefined : own;
    return { schemaType, schema, serialized, references: this.#references, metadata, hashes };
  }

  /** Explains why the subject's level rejects the schema. `versions` is in ascending order. */
  incompatibilities(versions: readonly VersionEntry[]): string[] {
    const { compatibilityLevel: level, compatibilityPolicy: policy } = this.#state.effectiveConfig(this.#subject);
    const directions = (['backward', 'forward'] as const).filter(
      (direction) => level.startsWith('FULL') || level.startsWith(direction.toUpperCase()),
    );
    const keyOf = ({ id, version }: VersionEntry) => `${directions} ${policy} ${version} ${id}`;
    const rules = directions.map((direction) => ({ direction, policy }));
    const compared = level.endsWith('TRANSITIVE') ? versions.toReversed() : level === 'NONE' ? [] : versions.slice(-1);
    for (const [index, version] of compared.entries()) {
      const problems = this.#findings.problems.get(keyOf(version));
      if (problems === undefined)
        throw this.#comparison(compared.slice(index, index + PER_TASK.versionsMax), rules, keyOf);
      if (problems.length > 0) return [...problems];
    }
    return [];
  }

  #findPrinting(versions: readonly VersionEntry[]): VersionEntry | undefined {
    const findings = this.#findings;
    const references = textOfReferences(this.#references);
    const { same = [], other = [] } = Object.groupBy(
      versions
        .map((version) => ({ version, content: this.#state.contentOf(version) }))
        .filter(({ content }) => content.schemaType === this.#given.schemaType),
      ({ content }) => (textOfReferences(content.references) === references ? 'same' : 'other'),
    );
    // A generated Java class sends its Avro schema with all references inlined. The last candidate has precedence.
    const mayBeInlined = this.#given.schemaType === 'AVRO' && this.#references.length === 0;
    const candidates = mayBeInlined ? [...other, ...same] : same;
    if (candidates.length === 0) return undefined;
    const own = findings.ownKeys;
    if (own === undefined)
      throw new MissingResult({ keysOf: [this.#source] }, (result) => {
        findings.ownKeys = 'keys' in result ? result.keys[0]! : NO_KEYS;
      });
    if (own.wanted.length === 0 && own.imported === undefined) return undefined;
    const keysOf = (content: SchemaContent) => knownKeys.get(content) ?? findings.storedKeys.get(content.hashes.exact);
    const unknown = candidates.flatMap(({ content }) => (keysOf(content) === undefined ? content : []));
    if (unknown.length > 0) throw this.#missingKeys(unknown);
    for (const key of own.wanted) {
      const found = candidates.findLast(({ content }) => keysOf(content)!.stored.includes(key));
      if (found !== undefined) return found.version;
    }
    if (own.imported === undefined) return undefined;
    return candidates.findLast(
      ({ content }) => keysOf(content)!.imported === own.imported && this.#mayBeImported(content),
    )?.version;
  }

  /** The log does not mark an import, but only an import or a normalization is certain to store the text that it hashes. */
  #mayBeImported({ schema, hashes }: SchemaContent): boolean {
    return hashes.exact === this.#hash(schema) && !(this.#normalizes && hashes.exact === hashes.normalized);
  }

  #missingKeys(contents: readonly SchemaContent[]): MissingResult {
    const keysOf = this.#sourcesForTask(contents, 0);
    return new MissingResult({ keysOf }, (result) => {
      for (const [index, content] of contents.slice(0, keysOf.length).entries()) {
        const keys = 'keys' in result ? result.keys[index] : undefined;
        if (keys !== undefined) knownKeys.set(content, keys);
        this.#findings.storedKeys.set(content.hashes.exact, keys ?? NO_KEYS);
      }
    });
  }

  /** Returns the first of the schemas, as many as fit into one task. Each costs `extraLength` beside its own. */
  #sourcesForTask(contents: readonly SchemaContent[], extraLength: number): SchemaSource[] {
    const sources: SchemaSource[] = [];
    const count = Math.min(contents.length, PER_TASK.versionsMax);
    for (let length = 0; sources.length < count && length < PER_TASK.lengthMax; length += extraLength) {
      const source = sourceOf(this.#state, contents[sources.length]!);
      for (const { schema } of [source, ...source.dependencies]) length += schema.length;
      sources.push(source);
    }
    return sources;
  }

  #comparison(
    versions: readonly VersionEntry[],
    rules: readonly ComparisonRules[],
    keyOf: (version: VersionEntry) => string,
  ): MissingResult {
    const contents = versions.map((version) => this.#state.contentOf(version));
    const older = this.#sourcesForTask(contents, this.#given.schema.length);
    return new MissingResult({ source: this.#source, comparison: { older, rules } }, (result) => {
      for (const [index, found] of versions.slice(0, older.length).entries())
        this.#findings.problems.set(keyOf(found), describeProblems(result, index, found.version, rules));
    });
  }

  get #source(): SchemaSource {
    return sourceOf(this.#state, { ...this.#given, references: this.#references });
  }

  get #parsed(): Extract<SchemaTaskResult, { forms: unknown } | { failure: unknown }> {
    const findings = this.#findings;
    if (findings.parsed === undefined)
      throw new MissingResult({ source: this.#source }, (result) => {
        findings.parsed = result;
      });
    return findings.parsed as never;
  }

  #forms(isImport: boolean): SchemaForms {
    const parsed = this.#parsed;
    const invalid = (cause: string) => reject('INVALID_SCHEMA', `invalid ${this.#given.schemaType} schema: ${cause}`);
    if ('failure' in parsed) return invalid(parsed.failure);
    if (isImport) return parsed.forms;
    for (const reference of this.#references)
      if (!isLive(referenced(this.#state, reference))) missingReference(reference);
    return parsed.violation === undefined ? parsed.forms : invalid(parsed.violation);
  }

  #hash(text: string): string {
    return hash('sha256', `${this.#given.schemaType}\n${this.#resolved.toSorted()}\n${text}`, 'base64url');
  }
}

export function identityOf({ hashes, metadata }: SchemaContent): string {
  return hash('sha256', hashes.canonical + textOf(metadata), 'base64url');
}

function textOf(metadata: Metadata | undefined): string {
  return JSON.stringify(metadata ?? {});
}

function textOfReferences(references: readonly SchemaReference[]): string {
  return String(references.map(({ name, subject, version }) => JSON.stringify([name, subject, version])).sort());
}

/** A comparison that cannot decide counts as a problem (SR8). */
function describeProblems(
  result: SchemaTaskResult,
  index: number,
  version: number,
  rules: readonly ComparisonRules[],
): string[] {
  if (!('differences' in result))
    return [`it cannot be compared with version ${version}: ${'failure' in result && result.failure}`];
  return rules.flatMap(({ direction }, rule) => {
    const effect =
      direction === 'backward'
        ? `it cannot read records of version ${version}`
        : `consumers of version ${version} would fail`;
    return result.differences[index]![rule]!.map((difference) => `${effect}: ${describeDifference(difference)}`);
  });
}

function referenced(state: RegistryState, reference: SchemaReference): VersionEntry {
  return state.version(reference.subject, reference.version) ?? missingReference(reference);
}

function missingReference({ name, subject, version }: GivenSchema['references'][number]): never {
  reject(
    'INVALID_SCHEMA',
    `the reference '${name}' needs version ${version} of subject '${subject}', which is missing or deleted`,
  );
}

function sourceOf(
  state: RegistryState,
  { schemaType, schema, references }: Pick<SchemaContent, 'schemaType' | 'schema' | 'references'>,
): SchemaSource {
  let [count, length] = [0, 0];
  return resolveReferences({ schemaType, schema, references }, (reference) => {
    const content = state.contentOf(referenced(state, reference));
    length += content.schema.length;
    if (++count > REFERENCES_MAX || length > DEPENDENCY_LENGTH_MAX)
      reject('TOO_LARGE', `the schema uses more than ${REFERENCES_MAX} others, or more than 8 MiB of them`);
    if (content.schemaType !== schemaType)
      reject('INVALID_SCHEMA', `the reference '${reference.name}' is of type ${content.schemaType}, not ${schemaType}`);
    return content;
  });
}
