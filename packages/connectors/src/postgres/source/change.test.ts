import type { StandardSchema } from '@moldau/client';
import { type } from 'arktype';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { z as z3 } from 'zod/v3';
import { change } from './change.ts';

const context = { topic: 'users', part: 'value' as const, headers: [] };
const mask = (email: string) => email.replace(/.*@/, '***@');
const parse = (text: string): unknown => JSON.parse(text);
const User = z.object({ id: z.number(), email: z.string().transform(mask) });
const Document = z
  .string()
  .transform(parse)
  .pipe(z.object({ title: z.string() }));

/** Writes and reads an update that omits `notes`. */
async function afterOf(schema: StandardSchema, id: unknown = 1): Promise<unknown> {
  const update = { op: 'u', after: { id, email: 'bob@example.com', secret: 'x' }, unchanged: ['notes'] };
  const codec = change(schema);
  const decoded = await codec.decode(Buffer.from(await codec.encode(update as never, context)), context);
  expect(decoded.unchanged).toEqual(['notes']);
  return decoded.after;
}

test.each<[string, StandardSchema]>([
  ['does not name it', User],
  ['requires it', User.extend({ notes: z.string() })],
  ['has a default for it', User.extend({ notes: z.string().default('') })],
  ['parses it', User.extend({ notes: Document })],
  ['is async', User.extend({ id: z.number().refine(async () => true), notes: z.string() })],
  ['transforms the row without it', User.transform((row) => ({ ...row }))],
  ['refines the row without it', User.refine(({ id }) => id > 0)],
  ['is of valibot', v.object({ id: v.number(), email: v.pipe(v.string(), v.transform(mask)), notes: v.string() })],
  ['is of ArkType', type({ id: 'number', email: type('string').pipe(mask), notes: 'string', '+': 'delete' })],
])('an update that omits a large value gets the output of a schema that %s', async (_, schema) => {
  expect(await afterOf(schema)).toStrictEqual({ id: 1, email: '***@example.com' });
  await expect(afterOf(schema, 'one')).rejects.toMatchObject({ issues: [{ path: ['after', 'id'] }] });
});

const Optional = z.object({ id: z.number(), notes: z.string().optional() });
const isUrgent = ({ notes }: { notes?: string | undefined }) => notes?.includes('URGENT') ?? false;
const flagged = (row: { id: number; notes?: string | undefined }) => ({ id: row.id, urgent: isUrgent(row) });
const valibotEntries = { id: v.number(), notes: v.optional(v.string()) };
/** Without `notes`, it returns the row's own values. */
const masking = <Row extends { id: number; notes?: string | undefined }>(row: Row) =>
  isUrgent(row) ? { ...row, id: 0 } : row;
const ArkRow = type({ id: 'number', 'notes?': 'string' });
const valibotMasking = v.pipe(v.object(valibotEntries), v.transform(masking));

test.each<[string, StandardSchema]>([
  ['requires it', Optional.required().transform(flagged)],
  ['has a default for it', Optional.extend({ notes: z.string().default('') }).transform(flagged)],
  ['tests it', Optional.transform(flagged)],
  ['tests it later', Optional.transform(async (row) => flagged(row))],
  ['replaces another column', Optional.overwrite((row) => ({ id: isUrgent(row) ? 2 : 3 }))],
  ['chooses another column', z.any().transform((row) => ({ email: row.notes ? row.email : row.secret }))],
  ['gets it as an unknown property', z.looseObject({ id: z.number() }).transform(flagged)],
  ['tests its presence', z.any().transform((row) => ({ has: 'notes' in row }))],
  ['tests its own presence', z.any().transform((row) => ({ has: Object.hasOwn(row, 'notes') }))],
  ['counts the columns', z.any().transform((row) => Object.keys(row).length)],
  ['changes its input', z.any().transform((row) => Object.assign(row, { id: Number(isUrgent(row)) }))],
  ['has a fallback', Optional.required().catch({ id: 0, notes: '' })],
  ['has another branch', z.union([Optional.required(), z.object({}).transform(() => ({ id: 0 }))])],
  ['is a pipe of valibot', v.pipe(v.object(valibotEntries), v.transform(flagged))],
  ['has a fallback of valibot', v.fallback(v.object({ id: v.number(), notes: v.string() }), { id: 0, notes: '' })],
  ['is a pipe of ArkType', ArkRow.pipe(flagged)],
  ['masks by it', Optional.transform(masking)],
  ['masks by it in an overwrite', Optional.overwrite(masking)],
  ['masks by it beforehand', z.preprocess((row) => masking(row as z.infer<typeof Optional>), Optional)],
  ['masks by it in a codec', z.codec(Optional, Optional, { decode: masking, encode: masking })],
  ['masks by it in wrappers', z.lazy(() => z.union([z.null(), Optional.transform(masking).readonly()]))],
  ['masks by it in zod 3', z3.object({ id: z3.number(), notes: z3.string().optional() }).transform(masking)],
  ['masks by it in valibot', valibotMasking],
  ['masks by it in wrappers of valibot', v.lazy(() => v.union([v.null(), v.optional(valibotMasking)]))],
  ['masks by it in ArkType', ArkRow.pipe(masking)],
  ['masks by it in a union of ArkType', ArkRow.pipe(masking).to(ArkRow).or('null')],
  ['renames it', Optional.transform(({ id, notes }) => ({ id, text: notes }))],
])('a consumer rejects an update that omits a large value if the schema %s', async (_, schema) => {
  const codec = change(schema);
  const update = { op: 'u', after: { id: 1, email: 'a', secret: 'b' }, unchanged: ['notes'] };
  const bytes = Buffer.from(await codec.encode(update as never, context));
  await expect(async () => codec.decode(bytes, context)).rejects.toMatchObject({
    issues: [{ path: ['after', 'notes'], message: expect.stringContaining('REPLICA IDENTITY FULL') }],
  });
});

test.each([(row: { notes: string }) => row.notes.length, async (row: { notes: string }) => row.notes.length])(
  'a transformation that throws without the omitted value gets the remedy',
  async (transform) => {
    const bytes = Buffer.from(JSON.stringify({ op: 'u', after: {}, unchanged: ['notes'] }));
    const schema = { '~standard': { version: 1, validate: transform } } as never;
    await expect(async () => change(schema).decode(bytes, context)).rejects.toMatchObject({
      issues: [{ path: ['after', 'notes'], message: expect.stringContaining('REPLICA IDENTITY FULL') }],
    });
  },
);

test("a schema that reads the omitted value may pass the row's own values through", async () => {
  expect(await afterOf(Optional.refine(({ id }) => id > 0))).toStrictEqual({ id: 1 });
  expect(await afterOf(Optional.extend({ notes: z.string().default('') }).readonly())).toStrictEqual({ id: 1 });
  const checked = v.pipe(
    v.object(valibotEntries),
    v.check(({ id }) => id > 0),
    v.readonly(),
  );
  expect(await afterOf(checked)).toStrictEqual({ id: 1 });
  expect(await afterOf(ArkRow.onUndeclaredKey('delete').narrow(({ id }) => id > 0))).toStrictEqual({ id: 1 });
  const validate = ({ id, notes }: z.infer<typeof Optional>) => ({ value: { id, text: notes } });
  const renaming = { '~standard': { version: 1, validate } } as never;
  expect(await afterOf(renaming)).toStrictEqual({ id: 1, text: undefined });
});
