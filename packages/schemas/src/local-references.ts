import { checkIsList, checkOptions, invalidConfig } from '@moldau/core';
import { fileText } from './file-text.ts';
import type { LocalReference, LocalSchema } from './registry-contract.ts';

/** Checks the option `references`. `others` are the fields that only this type of schema has. */
export function localReferences<
  Given extends { readonly name: string; readonly subject?: string | undefined; readonly schema?: unknown },
>(
  given: readonly Given[] | undefined,
  others: Readonly<Record<string, true>>,
  convert: (reference: Given) => LocalSchema,
): LocalReference[] {
  checkIsList(given ?? [], 'references: [{ name, schema }]');
  return Array.from(given ?? [], (reference) => {
    checkOptions<object>(reference, { name: true, subject: true, schema: true, references: true, ...others });
    const { name, subject = name } = reference;
    if (!name || !subject) throw invalidConfig('a reference has no name or an empty subject', 'write { name, schema }');
    return { ...convert({ ...reference, schema: fileText(reference.schema) }), name, subject };
  });
}
