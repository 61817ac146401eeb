import { isDeepStrictEqual } from 'node:util';
import type { DescExtension, DescField, DescFile, DescMessage } from '@bufbuild/protobuf';
import { nestedTypes, scalarZeroValue } from '@bufbuild/protobuf/reflect';

/** Returns the fields that have another value in the newer file if a record lacks them, such as `Order.currency`. */
export function changedProtobufDefaults(older: DescFile, newer: DescFile): string[] {
  const [paths, visited] = [new Set<string>(), new Set<string>()];
  const compareFields = (before: DescField | DescExtension, after: DescField | DescExtension): void => {
    if (before.message && after.message) compareMessages(before.message, after.message);
    else if (!isDeepStrictEqual(defaultOf(before), defaultOf(after))) paths.add(pathOf(after));
  };
  const compareMessages = (before: DescMessage, after: DescMessage): void => {
    if (visited.has(`${before} ${after}`)) return;
    visited.add(`${before} ${after}`);
    const fields = new Map(before.fields.map((field) => [field.number, field]));
    for (const field of after.fields) if (fields.has(field.number)) compareFields(fields.get(field.number)!, field);
  };
  const declared = new Map(Array.from(nestedTypes(older), (type) => [type.typeName, type]));
  for (const after of nestedTypes(newer)) {
    const before = declared.get(after.typeName);
    if (before?.kind === 'message' && after.kind === 'message') compareMessages(before, after);
    if (before?.kind === 'extension' && after.kind === 'extension') compareFields(before, after);
  }
  return [...paths];
}

/** Without a declared default, an enum has its first value. */
function defaultOf(field: DescField | DescExtension): unknown {
  if (field.fieldKind === 'enum') return field.getDefaultValue() ?? field.enum.values[0]?.number;
  return field.fieldKind === 'scalar' ? (field.getDefaultValue() ?? scalarZeroValue(field.scalar, false)) : undefined;
}

function pathOf({ parent, name }: DescField | DescExtension | DescMessage): string {
  return parent ? `${pathOf(parent)}.${name}` : name;
}
