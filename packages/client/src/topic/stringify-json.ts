import { typeName } from '../producer/validate-record.ts';
import type { SchemaIssue } from './standard-schema.ts';

/**
 * Returns an issue for each part of the value that `JSON.stringify` has replaced with null or an empty object. A schema
 * that allows null, or coerces it, would not notice that.
 */
export function findJsonLosses(value: unknown, source: string): SchemaIssue[] {
  const issues: SchemaIssue[] = [];
  if (!source.includes('null') && !source.includes('{}')) return issues;
  const paths = new Map<unknown, PropertyKey[]>();
  JSON.stringify(value, function (this: Record<string, unknown>, key: string, converted: unknown) {
    const isItem = Array.isArray(this);
    const lost = describeLoss(this[key], converted, isItem);
    if (lost === undefined && (typeof converted !== 'object' || converted === null)) return converted;
    const parent = paths.get(this);
    const path = parent === undefined ? [] : [...parent, isItem ? Number(key) : key];
    if (lost === undefined) paths.set(converted, path);
    else issues.push({ path, message: `JSON cannot represent ${lost}` });
    return converted;
  });
  return issues;
}

/** `converted` is the result of the value's `toJSON` method, if it has one. */
function describeLoss(given: unknown, converted: unknown, isItem: boolean): string | undefined {
  switch (typeof converted) {
    case 'number':
      return Number.isFinite(converted) ? undefined : typeName(converted);
    case 'object': {
      if (converted === null) return typeName(given) === 'a Date' ? 'an invalid Date' : undefined;
      const type = typeName(converted);
      return type !== 'an object' && type !== 'an array' && JSON.stringify(converted) === '{}' ? type : undefined;
    }
    case 'undefined':
    case 'function':
    case 'symbol':
      return isItem ? typeName(converted) : undefined; // An object's field is left out, which the schema sees.
    default:
      return undefined;
  }
}
