// The part that `moldau schemas check` and `push` share.
import { counted, mapConcurrently } from '@moldau/core';
import { InvalidSchemaError } from '@moldau/schema-formats/shapes';
import { type Arguments, repeatable } from '../command.ts';
import { CommandFailure } from '../command-failure.ts';
import { printJson, printLine, printNotice } from '../terminal/print.ts';
import { checkPlainPart } from './check-plain-part.ts';
import { type CheckedSchema, checkSchema, type SchemaUse } from './check-schema.ts';
import { type FoundSchemas, findSchemas } from './find-schemas.ts';
import { endAs, registryOptions } from './open-registry.ts';
import { versionNumbers } from './read-registry.ts';

export const FILES = 'The modules that export typed topics, and .avsc or .proto files as SUBJECT=FILE';

export const checkOptions = {
  ...registryOptions,
  url: { ...registryOptions.url, defaultDescription: "$MOLDAU_SCHEMA_REGISTRY_URL, or each codec's registry" },
  since: { ...repeatable, describe: 'Skip the versions before this one, as VERSION, SUBJECT=VERSION or latest' },
  'import-path': { ...repeatable, describe: 'A directory with the files that an .avsc or .proto file uses' },
  'ignore-subject': {
    ...repeatable,
    describe: 'Accept that this subject has versions, although its codec uses no registry',
  },
  json: { type: 'boolean', default: false, describe: 'Print JSON: { schemas, unchecked }' },
} as const;

export type CheckArguments = Arguments<typeof checkOptions, { readonly files: readonly string[] }>;

export interface CheckReport {
  /** Each follows the references that it uses. */
  readonly schemas: readonly CheckedSchema[];
  /** What the check cannot see. */
  readonly unchecked: readonly string[];
}

const SUBJECTS_AT_ONCE = 8;

export async function checkModules(args: CheckArguments): Promise<CheckReport> {
  const since = new Map(args.since.map(parseSince));
  const found = await findSchemas(args);
  const [uses, unchecked] = [found.uses, [...found.unchecked]];
  if (uses.length === 0)
    throw new CommandFailure(
      'rejected',
      `no topic with a codec of moldau/schemas is exported by ${args.files.join(' or ')}`,
    );
  const ofTopics = uses.filter(({ role }) => role !== 'reference');
  for (const [first, second] of Map.groupBy(
    ofTopics,
    ({ registry, subject }) => `${registry.urls} ${subject}`,
  ).values())
    if (second)
      throw new CommandFailure('rejected', `the topics have two schemas for ${first!.subject}; export only one`);
  for (const [subject, version] of since) await checkSince(ofTopics, subject, version).catch(endAs('rejected'));
  if (uses.some(({ local }) => local.schemaType === 'JSON'))
    unchecked.push(
      'custom refinements, transforms, coercions and the flags of patterns, which JSON Schema cannot express',
    );
  if (uses.some(({ messages }) => messages.length > 0))
    unchecked.push('a switch to another Protobuf message that its file had already');
  const schemas = await mapConcurrently(uses, SUBJECTS_AT_ONCE, (use) =>
    checkSchema(use, since.get(use.subject) ?? since.get('') ?? 1).catch((error) => {
      if (!(error instanceof InvalidSchemaError)) return endAs('rejected')(error);
      throw new CommandFailure('rejected', `the schema of ${use.subject} is invalid: ${error.message}`);
    }),
  );
  const plain = await checkPlainParts(found, args.ignoreSubject).catch(endAs('rejected'));
  return {
    schemas: [...schemas, ...plain.flatMap(({ broken }) => broken ?? [])],
    unchecked: [...new Set([...unchecked, ...[...schemas, ...plain].flatMap((each) => each.unchecked ?? [])])],
  };
}

/** A version beyond the newest would skip all but the latest. One that was deleted is no mistake. */
async function checkSince(uses: readonly SchemaUse[], subject: string, version: number): Promise<void> {
  const named = uses.filter((use) => subject === '' || use.subject === subject);
  if (named.length === 0) throw new CommandFailure('usage', `--since: no exported topic has the subject '${subject}'`);
  if (version === Number.POSITIVE_INFINITY) return;
  const versions = await mapConcurrently(named, SUBJECTS_AT_ONCE, (use) =>
    versionNumbers(use.registry, use.subject, true),
  );
  const newest = versions.reduce((highest, each) => Math.max(highest, each.at(-1) ?? 0), 0);
  if (newest === 0 || version <= newest) return;
  const given = `--since ${subject && `${subject}=`}${version}`;
  throw new CommandFailure('rejected', `${given}: there is no such version; the newest version is ${newest}`);
}

/** A topic without any registry codec is looked up in the registries of all the others. */
async function checkPlainParts({ uses, plainParts }: FoundSchemas, ignored: readonly string[]) {
  const unknown = ignored.find((name) => !plainParts.some(({ subject }) => subject === name));
  if (unknown !== undefined)
    throw new CommandFailure(
      'usage',
      `--ignore-subject: '${unknown}' is not the subject of a codec without a registry`,
    );
  const skipped = new Set([...ignored, ...uses.flatMap(({ subject, role }) => (role === 'reference' ? [] : subject))]);
  const all = uses.map(({ registry }) => registry);
  const lookups = plainParts
    .filter(({ subject }) => !skipped.has(subject))
    .flatMap((part) => (part.registry ? [part.registry] : all).map((registry) => ({ part, registry })));
  const distinct = new Map(lookups.map((each) => [`${each.registry.urls} ${each.part.subject}`, each]));
  return await mapConcurrently([...distinct.values()], SUBJECTS_AT_ONCE, ({ part, registry }) =>
    checkPlainPart(part, registry),
  );
}

function parseSince(text: string): [subject: string, version: number] {
  const [, subject = '', version] = /^(?:(.+)=)?([1-9]\d*|latest)$/i.exec(text) ?? [];
  if (version !== undefined) return [subject, Number(version) || Number.POSITIVE_INFINITY];
  throw new CommandFailure('usage', `--since ${text}: expected a version such as 3, orders-value=3 or latest`);
}

export function printCheck({ schemas, unchecked }: CheckReport, asJson: boolean): void {
  if (asJson) {
    const shown = schemas.map(({ registry, local: _local, unchecked: _unchecked, ...rest }) => ({
      ...rest,
      url: registry.urls.join(),
    }));
    printJson({ schemas: shown, unchecked });
    return;
  }
  for (const { subject, role, status, id, version, comparedVersions, breaks, registry } of schemas) {
    for (const { message } of breaks) printLine(`${subject}: ${message}`);
    if (id !== null)
      printLine(
        `${subject}: ${status === 'registered' ? 'already ' : ''}registered as version ${version}, with id ${id}`,
      );
    else if (status === 'new') printLine(`${subject}: ${registry.urls} has no version to compare with`);
    else if (role === 'reference') printLine(`${subject}: changed, and compared within the schemas that use it`);
    else if (breaks.length === 0)
      printLine(`${subject}: compatible with ${counted(comparedVersions.length, 'version')}`);
  }
  for (const what of unchecked) printNotice(`not checked: ${what}`);
}
