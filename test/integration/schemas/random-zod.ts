// Random zod schemas, as source text, and values for them.
import { schemaRegistry } from '@moldau/schemas';
import { schemaOf } from '@moldau/schemas/internal';
import { SeededRandom } from '@moldau/test-kit';
import { z } from 'zod';
import { RelatedChoices } from '../../../packages/schema-formats/src/testing/related-choices.ts';

/** A schema, and its parts by their step in a path. */
export interface RandomSchema {
  readonly code: string;
  /** Whether it has something that its JSON Schema does not show, apart from its parts. */
  readonly isSpecial: boolean;
  readonly kind?: 'object' | 'array' | 'record' | 'tuple' | 'tagged';
  readonly parts?: Readonly<Record<string, RandomSchema>>;
}

/** The members of a family have similar JSON Schemas. Those after the bar are special. */
const FAMILIES = [
  `z.string(); z.string().min(2); z.string().regex(/^[a-z]+$/); z.email() | z.string().trim(); z.string().trim().max(2);
  z.string().min(2).trim(); z.string().toLowerCase().regex(/^[a-z]+$/); z.string().trim().toLowerCase().email();
  z.string().regex(/^[a-z]+$/m); z.string().regex(/^é$/i); z.string().transform((text) => text.length); z.coerce.string();
  z.string().refine((text) => text.length < 3); z.string().pipe(z.email()); z.string().default('a'); z.string().default('b');
  z.string().transform((text) => text + '!').default('a'); z.string().catch('a'); z.preprocess(String, z.string())`,
  `z.number(); z.int(); z.number().min(1); z.number().or(z.string()) | z.coerce.number(); z.coerce.number().int().min(1);
  z.coerce.date(); z.coerce.boolean(); z.number().or(z.bigint()); z.number().catch(0); z.int().min(1).catch(1);
  z.number().default(1); z.number().default(2); z.number().transform((n) => n * 100).prefault(1);
  z.number().transform((n) => n * 100); z.preprocess(Number, z.number()); z.number().overwrite(Math.abs).min(0)`,
  `z.enum(['a', 'b']); z.enum(['a', 'b', 'ab']); z.literal('a') | z.enum(['a', 'b']).default('a');
  z.enum(['a', 'b']).default('b'); z.enum(['a', 'b']).catch('a'); z.enum(['a', 'b']).catch('b')`,
  'z.string(); z.boolean() | z.url(); z.httpUrl(); z.url().max(12); z.stringbool()',
].map((family) => family.split(' | ').map((members) => members.split(/;\s+/)));

const offline = schemaRegistry({ url: 'http://127.0.0.1:1' });
const TEXTS = new Map(
  FAMILIES.flat(2).map((code) => [code, schemaOf(offline.json(compile({ code: `z.object({ a: ${code} })` })))!.schema]),
);

const VALUES = [
  ...['', 'a', 'b', 'ab', 'AB', ' a ', 'abc\n1', 'É', '😀😀', '7', 'true', 'a@b.co', ' A@b.co '],
  ...['http://ab.co', ' http://ab.co ', 'ftp://ab.co', -1, 0, 1, 1.5, 7, true, null, undefined, [], {}],
];

export function compile({ code }: Pick<RandomSchema, 'code'>): z.ZodType {
  return new Function('z', `return ${code}`)(z);
}

export function randomSchema(seed: number, isPlain: boolean): RandomSchema {
  return generate(new RelatedChoices(seed), '', 0, isPlain ? 'plain' : 'special');
}

/** Returns an older and a newer schema. Most pairs differ only in what their JSON Schemas do not show. */
export function randomPair(seed: number): RandomSchema[] {
  if (seed % 4 === 0)
    return RelatedChoices.pair(seed, (choices) => JSON.stringify(generate(choices, '', 0, 'special'))).map((text) =>
      JSON.parse(text),
    );
  const choices = new RelatedChoices(seed);
  return [generate(choices, '', 0, 'special'), generate(choices, '', 0, 'disguised')];
}

/** `disguised` is like `special`, but replaces some parts by others with the same JSON Schema. */
function generate(
  choices: RelatedChoices,
  path: string,
  depth: number,
  mode: 'plain' | 'special' | 'disguised',
): RandomSchema {
  const [isPlain, isReplaced] = [mode === 'plain', mode === 'disguised' && choices.oneIn(`${path} is replaced`, 2)];
  const pick = <Option>(what: string, options: readonly Option[]) => choices.pick(`${path} ${what}`, options);
  const part = (step: string) => generate(choices, path + step, depth + 1, mode);
  const kinds = ['object', 'array', 'record', 'tuple', 'tagged'] as const;
  const kind =
    depth === 0 ? 'object' : depth < 3 && choices.oneIn(`${path} nests`, 3) ? pick('kind', kinds) : undefined;
  const suffix = depth === 0 ? '' : pick('suffix', ['', '', '', '.optional()', '.nullable()']);
  if (kind === undefined) {
    const [plain, special] = pick('family', FAMILIES);
    const members = isPlain ? plain! : [...plain!, ...special!];
    const member = pick('member', members);
    const code = isReplaced
      ? pick(
          'twin',
          members.filter((each) => TEXTS.get(each) === TEXTS.get(member)),
        )
      : member;
    return { code: code + suffix, isSpecial: special!.includes(code) };
  }
  const steps = { object: ['.a', '.b'], tagged: ['.a', '.b'], array: ['[]'], record: ['.*'], tuple: ['[0]', '[1]'] };
  const parts = Object.fromEntries(steps[kind].map((step) => [step, part(step)]));
  const [a, b] = Object.values(parts).map(({ code }) => code);
  const code = {
    object: `z.object({ a: ${a}, b: ${b} })`,
    tagged: `z.discriminatedUnion('t', [z.object({ t: z.literal(0), a: ${a} }), z.object({ t: z.literal(1), b: ${b} })])`,
    array: `z.array(${a})`,
    record: `z.record(z.string(), ${a})`,
    tuple: `z.tuple([${a}, ${b}])`,
  }[kind];
  const specials = ['.catch(null)', '.transform((whole) => [whole])', '.default(null)'];
  const special =
    !isPlain && depth > 0 && choices.oneIn(`${path} is special ${isReplaced}`, 5) ? pick('special', specials) : '';
  return { code: code + special + suffix, isSpecial: special !== '', kind, parts };
}

/** Returns values that the schema mostly accepts. */
export function randomValues(schema: RandomSchema, seed: number, count: number): unknown[] {
  const random = new SeededRandom(seed);
  const sourceOf = (node: RandomSchema): (() => unknown) => {
    const compiled = compile(node);
    const accepted = VALUES.filter((value) => compiled.safeParse(value).success);
    const any = () => accepted[random.integer(accepted.length)];
    if (node.kind === undefined) return any;
    const [a, b] = Object.values(node.parts!).map(sourceOf) as [() => unknown, () => unknown];
    const make = {
      object: () => ({ a: a(), b: b() }),
      tagged: () => (random.oneIn(2) ? { t: 0, a: a() } : { t: 1, b: b() }),
      array: () => Array.from({ length: random.integer(3) }, a),
      record: () => ({ key: a() }),
      tuple: () => [a(), b()],
    }[node.kind];
    return () => (accepted.length > 0 && random.oneIn(5) ? any() : make());
  };
  return Array.from({ length: count }, sourceOf(schema));
}

/** Follows the keys of a value through the schema. Returns each field on the way, with its path, from the whole on. */
export function fieldsAlong(
  schema: RandomSchema,
  keys: readonly PropertyKey[],
): { path: string; node?: RandomSchema }[] {
  let [path, node]: [string, RandomSchema | undefined] = ['', schema];
  const fields: { path: string; node?: RandomSchema }[] = [{ path, node }];
  for (const key of keys.map(String)) {
    if (node?.kind === undefined) break;
    const step: string = { array: '[]', record: '.*', tuple: `[${key}]`, object: `.${key}`, tagged: `.${key}` }[
      node.kind
    ];
    [path, node] = [path + step, node.parts![step]];
    fields.push({ path: path.slice(1), ...(node && { node }) });
  }
  return fields;
}
