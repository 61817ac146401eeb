import { isDeepStrictEqual } from 'node:util';
import { counted, mapConcurrently } from '@moldau/core';
import { type RegistryError, type RegistryRequests, subjectPath } from '@moldau/schemas/internal';
import { CommandFailure } from '../command-failure.ts';
import { type CopyPlan, inReferenceOrder, lacksOnlyPolicy, pendingChanges, planCopy, type Side } from './plan-copy.ts';
import type { Import } from './plan-imports.ts';
import {
  ignoreMissing,
  ignoreUnsupported,
  REQUESTS_IN_FLIGHT,
  readMode,
  readRegistry,
  scopePath,
  type Version,
  versionName,
} from './read-registry.ts';
import {
  listedIds,
  NEXT_ID_PATH,
  readAssignedIds,
  readMaxId,
  reserveIds,
  SKIPPED_IDS,
  unlistedIds,
} from './schema-ids.ts';
import { warningsOfStricterRules } from './stricter-rules.ts';

const NOT_PERMITTED = 42205;

export interface RegistryCopyOptions {
  readonly source: RegistryRequests;
  readonly target: RegistryRequests;
  readonly finish: boolean;
  readonly force: boolean;
  readonly reuseDeletedIds: boolean;
  readonly acceptUnlistedIds: boolean;
  readonly acceptNewGuids: boolean;
  onProgress(fraction: number, text: string): void;
  notify(message: string): void;
}

/** Copies one registry to another. It stores no progress: each pass compares the two, and writes the difference. */
export class RegistryCopy {
  readonly report = { versions: 0, imported: 0, deleted: 0, configs: 0, mode: '' };
  /** Whether the target may have been changed. */
  hasBegun = false;
  readonly #options: RegistryCopyOptions;
  #isBuiltIn = false;
  #listsIds = false;
  /** The source as the last complete pass has read it. */
  #copied: Side | undefined;

  constructor(options: RegistryCopyOptions) {
    this.#options = options;
  }

  async pass(): Promise<void> {
    const { finish, force, notify, target: registry } = this.#options;
    const source = await this.#readSource();
    this.report.versions = source.versions.size;
    this.report.mode = (await readMode(registry)) ?? 'READWRITE';
    if (this.report.mode === 'IMPORT' && isDeepStrictEqual(source, this.#copied)) return;
    if (finish) this.#require(writableScopes(source));
    const target = await this.#read('target');
    this.report.mode = target.mode ?? 'READWRITE';
    this.#isBuiltIn = (await registry.request('GET', NEXT_ID_PATH).catch(ignoreUnsupported)) !== undefined;
    const plan = await this.#plan(source, target);
    this.#require(plan.obstacles);
    // A copy that follows must not take back a target that was finished meanwhile, and whose configs are now its own.
    if (this.#copied && target.mode !== 'IMPORT') return this.#require(pendingChanges({ ...plan, configs: [] }));
    if (target.mode !== 'IMPORT' && target.versions.size > 0 && !force) {
      if (pendingChanges(plan).length === 0 && (!finish || (await this.#isFinished(source, target)))) return;
      this.#require([
        'the target is in use; --force replaces its configs and puts it into IMPORT mode, where its clients cannot register schemas until --finish',
      ]);
    }
    await this.#beginImport(source, target);
    for (const id of plan.reusedIds)
      notify(`the id ${id} gets another schema or guid on the target; restart every client that has used it there`);
    await this.#apply(plan, target);
    if (this.#isBuiltIn) for (const warning of await warningsOfStricterRules(source, this.#copied)) notify(warning);
    if (finish) await this.#finish();
    this.#copied = source;
  }

  async #plan(source: Side, target: Side): Promise<CopyPlan> {
    const ids = this.#isBuiltIn ? await readAssignedIds(target.registry) : undefined;
    this.#listsIds = ids !== undefined;
    return planCopy(source, target, { ...this.#options, isBuiltIn: this.#isBuiltIn, ids });
  }

  /** What to do about an error after the copy has begun. */
  remedyFor({ retriable, errorCode }: RegistryError): string {
    if (retriable) return 'the same command continues the copy';
    const remedy =
      this.#isBuiltIn && !this.#listsIds && errorCode === NOT_PERMITTED
        ? 'upgrade it, so that this command can find and resolve conflicts with its deleted ids'
        : 'correct the cause before you run the command again';
    return `the target stays in ${this.report.mode} mode; ${remedy}`;
  }

  #require(obstacles: readonly string[]): void {
    if (obstacles.length === 0) return;
    const outcome = this.hasBegun ? `the target stays in ${this.report.mode} mode` : 'nothing was copied';
    throw new CommandFailure(this.hasBegun ? 'failed' : 'rejected', [`${outcome}:`, ...obstacles]);
  }

  async #read(side: 'source' | 'target'): Promise<Side> {
    const { [side]: registry, onProgress } = this.#options;
    return { registry, ...(await readRegistry(registry, (fraction) => onProgress(fraction, `reading the ${side}`))) };
  }

  async #readSource(): Promise<Side> {
    let source = await this.#read('source');
    const suspects = this.#options.acceptUnlistedIds ? [] : await unlistedIds(source.registry, source);
    // A schema that was registered during the first reading is listed in the second.
    if (suspects.length > 0 || inReferenceOrder(source).unresolved.length > 0) source = await this.#read('source');
    const [hidden] = new Set(suspects).difference(new Set(listedIds(source)));
    const contexts = await source.registry.request<string[]>('GET', '/contexts').catch(ignoreUnsupported);
    const others = contexts?.filter((name) => name !== '.') ?? [];
    this.#require(others.map((name) => `the source has the context ${name}, which cannot be copied`));
    if (hidden !== undefined)
      this.#require([
        `the source lists no subject for its id ${hidden}; use credentials that may read all subjects, or --accept-unlisted-ids for a partial copy`,
      ]);
    if (source.versions.size === 0) this.#require(['the source lists no schema; check --from and its credentials']);
    return source;
  }

  async #beginImport(source: Side, { registry, mode, subjects }: Side): Promise<void> {
    // Without `force`, Confluent rejects a registry with live versions, and erases the soft-deleted ones of any other.
    if (mode !== 'IMPORT') await registry.request('PUT', '/mode?force=true', { mode: 'IMPORT' });
    // Two URLs may lead to one registry, as those of two brokers do.
    if (mode !== 'IMPORT' && source.mode !== 'IMPORT' && (await readMode(source.registry)) === 'IMPORT') {
      await registry.request('PUT', '/mode', { mode: mode ?? 'READWRITE' });
      this.#require(['--from and --to name the same registry']);
    }
    this.hasBegun = true;
    this.report.mode = 'IMPORT';
    // A subject's own mode would override IMPORT. Later passes leave those alone that a concurrent --finish has set.
    await mapConcurrently(this.#copied ? [] : [...source.subjects.keys()], REQUESTS_IN_FLIGHT, async (subject) => {
      // The built-in registry does not list a subject that has a mode, but no version.
      const own =
        subjects.has(subject) || !this.#isBuiltIn ? subjects.get(subject)?.mode : await readMode(registry, subject);
      if (own !== undefined) await registry.request('DELETE', scopePath('mode', subject)).catch(ignoreMissing);
    });
  }

  async #apply({ imports, deletions, configs }: CopyPlan, target: Side): Promise<void> {
    const { registry } = target;
    const total = imports.flat().length + deletions.flat().length + configs.length;
    let done = 0;
    const each = <Item>(
      items: readonly Item[],
      count: 'imported' | 'deleted' | 'configs',
      write: (item: Item) => unknown,
    ) =>
      mapConcurrently(items, REQUESTS_IN_FLIGHT, async (item) => {
        await write(item);
        this.report[count]++;
        this.#options.onProgress(++done / total, `${done} of ${counted(total, 'change')}`);
      });
    const importVersion = ({ version, query, body }: Import) =>
      registry.request('POST', `${subjectPath(version.subject)}/versions${query}`, body);
    const deleteVersion = ({ subject, version }: Version) =>
      registry.request('DELETE', `${subjectPath(subject)}/versions/${version}`).catch(ignoreMissing);
    for (const round of imports) await each(round, 'imported', importVersion);
    for (const round of deletions) await each(round, 'deleted', deleteVersion);
    // Configs come last, because the deletion of a subject's last version removes its config.
    await each(configs, 'configs', async ({ subject, config }) => {
      const path = scopePath('config', subject);
      const { compatibilityLevel: compatibility, ...rest }: Record<string, unknown> = config;
      const old = (subject === undefined ? target : target.subjects.get(subject))?.config ?? {};
      if (!subject && !old.compatibilityPolicy && rest.compatibilityPolicy === 'STRICT')
        delete rest.compatibilityPolicy;
      // A change keeps the fields that it does not name.
      if (Object.keys(old).some((field) => !(field in config)))
        await registry.request('DELETE', path).catch(ignoreMissing);
      if (Object.keys(config).length > 0) await registry.request('PUT', path, { compatibility, ...rest });
    });
  }

  /** Reads both registries again, and enables writes as its last step. */
  async #finish(): Promise<void> {
    const [source, target] = [await this.#readSource(), await this.#read('target')];
    const plan = await this.#plan(source, target);
    const configs = plan.configs.filter((each) => !lacksOnlyPolicy(target, each));
    if (configs.length < plan.configs.length)
      this.#options.notify('the target has no compatibilityPolicy, so it may reject new properties in JSON schemas');
    this.#require([
      ...writableScopes(source),
      ...plan.obstacles,
      ...pendingChanges({ ...plan, configs }),
      ...this.#surplus(source, target),
    ]);
    const above = await lastUsedId(source);
    if (this.#isBuiltIn) await target.registry.request('POST', NEXT_ID_PATH, { above });
    else await reserveIds(target.registry, above, listedIds(source)[0]!);
    // Some registries report a global READONLY_OVERRIDE as the mode of each subject.
    for (const [subject, { mode }] of source.subjects)
      if (mode !== undefined && !(mode === 'READONLY_OVERRIDE' && source.mode === mode))
        await target.registry.request('PUT', `${scopePath('mode', subject)}?force=true`, { mode });
    await target.registry.request('PUT', '/mode', { mode: 'READWRITE' });
    this.report.mode = 'READWRITE';
  }

  async #isFinished(source: Side, target: Side): Promise<boolean> {
    const maxId = (await readMaxId(target.registry, listedIds(source)[0]!)) ?? 0;
    return target.mode === 'READWRITE' && maxId >= (await lastUsedId(source));
  }

  /** Describes the versions and guids that only the target has, and that would mislead the source's clients. */
  #surplus(source: Side, target: Side): string[] {
    const { acceptNewGuids, notify } = this.#options;
    const own = [...target.subjects.keys()].filter((subject) => !source.subjects.has(subject));
    if (own.length > 0)
      notify(`the target keeps ${counted(own.length, 'subject')} that the source lacks, such as ${own[0]}`);
    const found = [...target.versions]
      .filter(([name, { subject, deleted }]) => !deleted && source.subjects.has(subject) && !source.versions.has(name))
      .map(([name]) => `only the target has ${name}; delete it there`);
    const changed = source.versions
      .values()
      .find((each) => each.guid && each.guid !== target.versions.get(versionName(each))?.guid);
    if (changed && !acceptNewGuids)
      found.push(
        `the target has not kept the guid of ${versionName(changed)}; add --accept-new-guids if no record names its schema in a header`,
      );
    return found;
  }
}

/** Permanently deleted schemas may have had higher ids than the listed ones. */
async function lastUsedId(source: Side): Promise<number> {
  const highest = listedIds(source).at(-1)!;
  return Math.max(highest, (await readMaxId(source.registry, highest)) ?? highest + SKIPPED_IDS);
}

function writableScopes({ mode: global = 'READWRITE', subjects }: Side): string[] {
  if (global === 'READONLY_OVERRIDE') return [];
  const remedy = 'so send {"mode":"READONLY_OVERRIDE"} to its PUT /mode';
  if (global !== 'READONLY') return [`--finish needs a read-only source, ${remedy}`];
  return [...subjects]
    .filter(([, { mode = global }]) => !mode.startsWith('READONLY'))
    .map(([subject]) => `the source still accepts changes to ${subject}, ${remedy}`);
}
