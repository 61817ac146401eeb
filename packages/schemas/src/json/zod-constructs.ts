// Finds the parts of a zod schema that its JSON Schema does not show. It reads the definitions that zod 4 documents
// for library authors.
import type { StandardSchema } from '@moldau/client';

export interface ZodSchema extends StandardSchema {
  readonly _zod: {
    readonly def: ZodDefinition;
    /** The target of `z.lazy`. */
    readonly innerType?: ZodSchema;
    /** The whole pattern of a template literal. */
    readonly pattern?: RegExp;
    /** Set if an object may omit this field. */
    readonly optin?: string;
    /** The literal values of an object's fields. */
    readonly propValues?: Readonly<Record<string, ReadonlySet<unknown>>>;
  };
}

interface CheckDefinition {
  readonly check?: string;
  readonly format?: string;
  readonly pattern?: RegExp;
  readonly value?: bigint;
  readonly inclusive?: boolean;
}

export interface ZodDefinition extends CheckDefinition {
  readonly type: string;
  readonly coerce?: boolean;
  readonly checks?: readonly { readonly _zod: { readonly def: CheckDefinition } }[];
  readonly defaultValue?: unknown;
  readonly discriminator?: string;
  readonly mode?: string;
  readonly shape?: Readonly<Record<string, ZodSchema>>;
  readonly items?: readonly ZodSchema[];
  readonly options?: readonly ZodSchema[];
  readonly innerType?: ZodSchema;
  readonly in?: ZodSchema;
  readonly left?: ZodSchema;
  readonly right?: ZodSchema;
  readonly element?: ZodSchema;
  readonly rest?: ZodSchema | null;
  readonly catchall?: ZodSchema;
  readonly keyType?: ZodSchema;
  readonly valueType?: ZodSchema;
}

/** With a lenient construct, zod accepts values that the JSON Schema rejects. */
export const CONSTRUCTS = {
  default: { isLenient: false, text: 'a default' },
  refinement: { isLenient: false, text: 'a refinement' },
  pipe: { isLenient: false, text: 'a transform or a pipe' },
  format: { isLenient: false, text: 'a format whose rules are not registered' },
  bigint: { isLenient: false, text: 'a bigint, which JSON Schema cannot distinguish from a number' },
  union: { isLenient: false, text: 'a union of objects, whose order decides which fields are read' },
  catch: { isLenient: true, text: 'a fallback' },
  coerce: { isLenient: true, text: 'a coercion' },
  preprocess: { isLenient: true, text: 'a preprocessing step' },
  overwrite: { isLenient: true, text: 'a step that changes the value' },
  flags: { isLenient: true, text: 'a pattern with flags' },
} as const;

/** These are registered in full, but a validator reads them more strictly than zod does. `widen` leaves them alone. */
export const MISMATCHES = {
  xor: 'replace z.xor() with z.union()',
  sharedKeys: 'replace the intersection with one object or z.looseRecord()',
  codeUnits: 'give the pattern the flag u',
} as const;

export type Construct = keyof typeof CONSTRUCTS;
export type Mismatch = keyof typeof MISMATCHES;

const REGISTERED_CHECK =
  /^(?:(?:greater|less)_than|multiple_of|(?:number|bigint|string)_format|m(?:in|ax)_length|length_equals|describe|meta)$/;

export function isZod(schema: unknown): schema is ZodSchema {
  return Object(schema)._zod?.def !== undefined;
}

/** Returns the constructs of one schema, without those of its parts. */
export function constructsOf({ _zod: { def } }: ZodSchema): Construct[] {
  const { type, options = [] } = def;
  const checks = checksOf(def);
  const isPreprocess = def.in?._zod.def.type === 'transform';
  const found: Record<Construct, boolean> = {
    default: type === 'default' || type === 'prefault',
    refinement: checks.some(({ check }) => check !== 'overwrite' && !REGISTERED_CHECK.test(check!)),
    pipe: type === 'transform' || (type === 'pipe' && !isPreprocess),
    format: checks.some(({ check, format, pattern }) => check === 'string_format' && (!pattern || format === 'url')),
    bigint: type === 'bigint',
    union: def.discriminator === undefined && options.filter((option) => !isScalar(option)).length > 1,
    catch: type === 'catch',
    coerce: def.coerce === true,
    preprocess: isPreprocess || type === 'success',
    // `z.url()` trims its value before the later checks.
    overwrite: checks.some(({ check, format }, at) => check === 'overwrite' || (format === 'url' && checks[at + 1])),
    flags: checks.some(({ pattern }) => /[imsv]/.test(pattern?.flags ?? '')),
  };
  return (Object.keys(found) as Construct[]).filter((construct) => found[construct]);
}

/** A format such as `z.url()` is its own first check. */
function checksOf(def: ZodDefinition): CheckDefinition[] {
  return [def, ...(def.checks ?? []).map(({ _zod }) => _zod.def)].filter(({ check }) => check !== undefined);
}

/** Returns the mismatches of a schema and all its parts. */
export function mismatchesIn(root: ZodSchema): Set<Mismatch> {
  const found = new Set<Mismatch>();
  for (const schema of reachedFrom(root, () => true)) {
    const { def } = schema._zod;
    // Two branches may differ only by what is not registered.
    if (def.type === 'union' && def.inclusive === false && def.discriminator === undefined) found.add('xor');
    // zod accepts a key that one side accepts, and `allOf` only a key that both accept.
    if (def.type === 'intersection' && [...reachedFrom(schema, (step) => step === '')].some(limitsKeys))
      found.add('sharedKeys');
    // A host name has only ASCII characters.
    const patterns = checksOf(def).map(({ format, pattern }) => (format === 'hostname' ? undefined : pattern));
    if (def.type === 'template_literal') patterns.push(schema._zod.pattern);
    if (patterns.some((pattern) => pattern && differsInUnicodeMode(pattern))) found.add('codeUnits');
  }
  return found;
}

function reachedFrom(root: ZodSchema, follows: (step: string) => boolean): Set<ZodSchema> {
  const reached = new Set([root]);
  for (const schema of reached) for (const [step, part] of partsOf(schema)) if (follows(step)) reached.add(part);
  return reached;
}

function limitsKeys({ _zod: { def } }: ZodSchema): boolean {
  return def.type === 'record' || def.catchall?._zod.def.type === 'never';
}

/** Validators match code points, and a pattern without the flag `u` matches the two halves of an emoji separately. */
function differsInUnicodeMode({ source, flags }: RegExp): boolean {
  if (/[uv]/.test(flags)) return false;
  if (/\\[pPu]\{|\\u[d-fD-F]|\\B|[\ud800-\uffff]/.test(source)) return true;
  const atoms = source.matchAll(/(\[(?:\\.|[^\]\\])*\]|\\?.)(\*?)/gs);
  // A wildcard with a star matches any number of characters, so it does not matter how they are counted.
  return atoms.some(([, atom, star]) => !star && /^\.|^\[\^|\\[DSW]/.test(atom!));
}

/** Returns the constructs by the path of their field, such as `items[].sku`. A recursive part has only its first path. */
export function constructsByPath(root: ZodSchema): Map<string, Set<Construct>> {
  const found = new Map<string, Set<Construct>>();
  const recursive = new Set<ZodSchema>();
  const visit = (schema: ZodSchema, path: string, ancestors: readonly ZodSchema[]): void => {
    if (ancestors.includes(schema)) for (const each of ancestors.slice(ancestors.indexOf(schema))) recursive.add(each);
    if (recursive.has(schema)) return;
    const name = path.replace(/^\./, '');
    for (const construct of constructsOf(schema)) found.set(name, new Set(found.get(name)).add(construct));
    for (const [step, part] of partsOf(schema)) visit(part, path + step, [...ancestors, schema]);
  };
  visit(root, '', []);
  return found;
}

/** Returns the schema that receives this one's input unchanged, as for `.optional()`, a pipe and `z.lazy`. */
export function wrappedBy({ _zod: { def, innerType } }: ZodSchema): ZodSchema | undefined {
  return def.innerType ?? def.in ?? innerType;
}

/** What follows a preprocessing step or a pipe is left out, because it sees no record. */
function partsOf(schema: ZodSchema): (readonly [step: string, part: ZodSchema])[] {
  const { def } = schema._zod;
  const under = (step: string, ...parts: (ZodSchema | null | undefined)[]) =>
    parts.flatMap((part) => (part ? [[step, part] as const] : []));
  if (def.in?._zod.def.type === 'transform') return [];
  return [
    ...under('', wrappedBy(schema), def.left, def.right),
    ...(def.options ?? []).flatMap((option) => under('', option)),
    ...Object.entries(def.shape ?? {}).flatMap(([name, field]) => under(`.${name}`, field)),
    ...(def.items ?? []).flatMap((item, index) => under(`[${index}]`, item)),
    ...under('[]', def.element, def.rest),
    ...under('.*', def.catchall, def.valueType),
    ...under('.<key>', def.keyType),
  ];
}

function isScalar(schema: ZodSchema): boolean {
  const wrapped = wrappedBy(schema);
  return wrapped ? isScalar(wrapped) : partsOf(schema).length === 0 && schema._zod.def.type !== 'object';
}
