// Decides what a target registry lacks, and what prevents a copy. It writes nothing.
import { isDeepStrictEqual } from 'node:util';
import { InvalidSchemaError } from '@moldau/schema-formats/shapes';
import { fetchSource, type RegistryRequests } from '@moldau/schemas/internal';
import { FREE_THE_ID, type ImportPlan, type ImportRules, planImports, takenId } from './plan-imports.ts';
import { type Config, type RegistryContents, type Version, versionName } from './read-registry.ts';

export interface CopyPlan extends ImportPlan {
  /** A version is in an earlier round than those that it uses. */
  readonly deletions: readonly (readonly Version[])[];
  readonly configs: readonly { readonly subject: string | undefined; readonly config: Config }[];
}

export interface Side extends RegistryContents {
  readonly registry: RegistryRequests;
}

/** The fields of a config that the built-in registry applies. */
const BUILT_IN_FIELDS = ['compatibilityLevel', 'compatibilityPolicy', 'normalize'];

export async function planCopy(source: Side, target: Side, rules: ImportRules): Promise<CopyPlan> {
  const { rounds, unresolved } = inReferenceOrder(source);
  const copyOf = (version: Version) => target.versions.get(versionName(version));
  const obstacles = unresolved.map((each) => `${versionName(each)} depends on a version that the source does not list`);
  const configs = [undefined, ...source.subjects.keys()].flatMap((subject) => {
    const config = configOf(source, subject);
    for (const field of Object.keys(config))
      if (field.endsWith('RuleSet') || (rules.isBuiltIn && !BUILT_IN_FIELDS.includes(field)))
        obstacles.push(`the config of ${subject ?? 'the source'} has ${field}, which cannot be copied`);
    if (subject?.startsWith(':.')) obstacles.push(`${subject} is in a context, which cannot be copied`);
    return isDeepStrictEqual(config, configOf(target, subject)) ? [] : { subject, config };
  });
  const byId = new Map(target.versions.values().map((each) => [each.id, each]));
  for (const version of source.versions.values()) {
    const [name, copy] = [versionName(version), copyOf(version)];
    const holder = copy ?? byId.get(version.id);
    if (!isEmpty(version.ruleSet)) obstacles.push(`${name} has rules, which cannot be copied`);
    else if (copy && copy.id !== version.id)
      obstacles.push(`${name} has the id ${version.id} on the source, but ${copy.id} on the target; ${FREE_THE_ID}`);
    else if (holder && !(await isSameSchema(source.registry, version, holder)))
      obstacles.push(takenId(version, holder));
    else if (copy?.deleted && !version.deleted)
      obstacles.push(`${name} is soft-deleted only on the target; delete it there permanently`);
  }
  const missing = rounds.map((round) => round.filter((each) => !copyOf(each)));
  // The preview would only repeat the obstacles above in other words.
  const importPlan = await planImports(missing, target, obstacles.length > 0 ? { ...rules, ids: undefined } : rules);
  return {
    ...importPlan,
    deletions: rounds.toReversed().map((round) => round.filter((each) => each.deleted && !copyOf(each)?.deleted)),
    configs,
    obstacles: [...obstacles, ...importPlan.obstacles].sort(),
  };
}

export function inReferenceOrder({ versions }: RegistryContents): { rounds: Version[][]; unresolved: Version[] } {
  const [rounds, placed] = [[] as Version[][], new Set<string>()];
  // Neighbors in this order are in different subjects, so they can be imported concurrently.
  let unresolved = [...versions.values()].sort((one, other) => one.version - other.version);
  for (;;) {
    const round = unresolved.filter(({ references }) =>
      (references ?? []).every((used) => placed.has(versionName(used))),
    );
    if (round.length === 0) return { rounds, unresolved };
    rounds.push(round);
    for (const each of round) placed.add(versionName(each));
    unresolved = unresolved.filter((each) => !placed.has(versionName(each)));
  }
}

/** Leaves out the fields that have no effect. A registry that names no policy is strict. */
function configOf(contents: RegistryContents, subject: string | undefined): Config {
  const isGlobal = subject === undefined;
  const fields = Object.entries((isGlobal ? contents : contents.subjects.get(subject))?.config ?? {}).filter(
    ([field, value]) => (value === false ? contents.config[field] === true : !isEmpty(value)),
  );
  return { ...(isGlobal && { compatibilityPolicy: 'STRICT' }), ...Object.fromEntries(fields) };
}

function isEmpty(value: unknown): boolean {
  return value === undefined || value === null || (typeof value === 'object' && Object.values(value).every(isEmpty));
}

/** Other registries reformat the text that they import, so texts that differ are parsed. */
async function isSameSchema(source: RegistryRequests, original: Version, copy: Version): Promise<boolean> {
  const restOf = ({ schemaType, references, metadata, ruleSet }: Version) => [
    schemaType ?? 'AVRO',
    new Set(references),
    new Map(Object.entries({ ...metadata, ruleSet }).filter(([, value]) => !isEmpty(value))),
  ];
  if (!isDeepStrictEqual(restOf(original), restOf(copy))) return false;
  if (original.schema === copy.schema) return true;
  const [{ ParsedSchema }, whole] = await Promise.all([
    import('@moldau/schema-formats'),
    fetchSource(source, original),
  ]);
  const normalized = ({ schema }: Version) => new ParsedSchema({ ...whole, schema }).forms().normalized;
  try {
    return normalized(original) === normalized(copy);
  } catch (error) {
    if (error instanceof InvalidSchemaError) return false;
    throw error;
  }
}

/** Whether the target has taken a config except for its policy, as a registry without policies does. */
export function lacksOnlyPolicy(target: Side, { subject, config }: CopyPlan['configs'][number]): boolean {
  const rest = ({ compatibilityPolicy: _policy, ...fields }: Config) => fields;
  return !target.config.compatibilityPolicy && isDeepStrictEqual(rest(config), rest(configOf(target, subject)));
}

/** Describes each change that the plan would make. */
export function pendingChanges({ imports, deletions, configs }: CopyPlan): string[] {
  return [
    ...imports.flat().map(({ version }) => `the target lacks ${versionName(version)}`),
    ...deletions.flat().map((each) => `${versionName(each)} is soft-deleted only on the source`),
    ...configs.map(
      ({ subject, config }) => `${subject ?? 'the registry'} lacks the config ${JSON.stringify(config)} on the target`,
    ),
  ];
}
