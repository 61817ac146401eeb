import { INT32_MAX } from '@moldau/core';
import type { Field, Fields } from './schema.ts';

const bounds: Readonly<Record<string, readonly [min: number, max: number]>> = {
  int8: [-128, 127],
  int16: [-(2 ** 15), 2 ** 15 - 1],
  uint16: [0, 2 ** 16 - 1],
  int32: [-(2 ** 31), INT32_MAX],
};

/** Describes the first number in a message that is out of range for its field. Returns undefined if all fit. */
export function findOutOfRange(fields: Fields, message: object): string | undefined {
  for (const [name, value] of Object.entries(message)) {
    const field = Object.hasOwn(fields, name) ? fields[name] : undefined;
    const found = field && findInField(field, value);
    if (found !== undefined) return found.startsWith(':') ? name + found : `${name}.${found}`;
  }
  return undefined;
}

function findInField(field: Field, value: unknown): string | undefined {
  if (Array.isArray(value) && field.item !== undefined) {
    for (const item of value) {
      const found = findInField(field.item, item);
      if (found !== undefined) return found;
    }
    return undefined;
  }
  if (field.fields !== undefined) return value ? findOutOfRange(field.fields, value) : undefined;
  const [min, max] = bounds[field.kind] ?? [];
  if (typeof value !== 'number' || min === undefined || (value >= min && value <= max!)) return undefined;
  return `: ${value} is outside the range of ${min} to ${max}`;
}
