import { randomUUID } from 'node:crypto';
import type { StandardSchema } from '@moldau/client';
import { type } from 'arktype';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { z } from 'zod';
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
  ['is async', User.extend({ notes: z.string() }).refine(async () => true)],
  ['is of valibot', v.object({ id: v.number(), email: v.pipe(v.string(), v.transform(mask)), notes: v.string() })],
  ['is of ArkType', type({ id: 'number', email: type('string').pipe(mask), notes: 'string', '+': 'delete' })],
])('an update that omits a large value gets the output of a schema that %s', async (_, schema) => {
  expect(await afterOf(schema)).toStrictEqual({ id: 1, email: '***@example.com' });
  await expect(afterOf(schema, 'one')).rejects.toMatchObject({ issues: [{ path: ['after', 'id'] }] });
});

test.each([z.string(), z.string().default('')])(
  'what a schema makes of an omitted value is undefined',
  async (notes) => {
    const schema = User.extend({ notes }).transform((row) => ({
      email: randomUUID(),
      address: row.email,
      text: row.notes,
      length: row.notes.length,
    }));
    const known = { email: expect.any(String), address: '***@example.com' };
    expect(await afterOf(schema)).toStrictEqual({ ...known, text: undefined, length: undefined });
  },
);

test('a schema that does not read the omitted value is called once', async () => {
  expect(await afterOf(User.transform(() => ({ version: randomUUID() })))).toEqual({ version: expect.any(String) });
});

test('a schema that has no output without the value rejects the record, but only in a consumer', async () => {
  const schemaOf = (notes: z.ZodType) => User.extend({ notes }).transform((row) => row);
  const codec = change(schemaOf(Document));
  const update = { op: 'u', after: { id: 1, email: '' }, unchanged: ['notes'] };
  const bytes = Buffer.from(await codec.encode(update as never, context));
  await expect(async () => codec.decode(bytes, context)).rejects.toMatchObject({
    issues: [{ path: ['after', 'notes'], message: expect.stringContaining('make the column optional') }],
  });
  expect(await afterOf(schemaOf(Document.optional()))).toEqual({ id: 1, email: '***@example.com' });
});
