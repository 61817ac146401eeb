// Guesses whether an integer's exact form has changed more of a schema's output than its digits. A random default with few
// values looks like such a change. No further case belongs here: see validate-exactly.ts.

/** A default such as `Date.now()` differs a little between two validations. */
const RELATIVE_DIFFERENCE_MAX = 1e-6;

/**
 * Whether two outputs of a schema have the same shape, types and magnitudes. A number may have become its digits. The
 * outputs may have any depth, and be circular. `repeated` is another output for the input of `before`, and a field in which
 * those two differ, such as a random one, may differ by a comparable amount.
 */
export function resembles(before: unknown, after: unknown, repeated: unknown = before): boolean {
  const open: [unknown, unknown, unknown][] = [[before, after, repeated]];
  const seen = new Set<object>();
  for (const [one, other, again] of open) {
    if (!isObject(one) || !isObject(other)) {
      if (!resemblesPrimitive(one, other) && !isWithinVariation(one, other, again)) return false;
    } else if (!seen.has(one)) {
      seen.add(one);
      const [parts, others, agains] = [partsOf(one), partsOf(other), partsOf(Object(again))];
      if (parts.length !== others.length) return false;
      for (const [index, part] of parts.entries()) open.push([part, others[index], agains[index]]);
    }
  }
  return true;
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

function partsOf(object: object): unknown[] {
  if (object instanceof Date) return [object.getTime()];
  return object instanceof Map || object instanceof Set ? [...object] : Object.values(object);
}

function isWithinVariation(one: unknown, other: unknown, again: unknown): boolean {
  if (isObject(one) || typeof one !== typeof other || Object.is(one, again)) return false;
  if (typeof one !== 'number') return true;
  return Math.abs(Number(other) - one) * RELATIVE_DIFFERENCE_MAX <= Math.abs(Number(again) - one);
}

function resemblesPrimitive(one: unknown, other: unknown): boolean {
  if (Object.is(one, other)) return true;
  if (typeof one === 'number' && typeof other === 'number')
    return Math.abs(one - other) <= Math.abs(one) * RELATIVE_DIFFERENCE_MAX;
  const isDigits = typeof other === 'string' || typeof other === 'bigint';
  if (typeof one === 'number') return isDigits && Number(other) === one;
  return (
    typeof one === typeof other && (isDigits ? String(one).length === String(other).length : typeof one !== 'boolean')
  );
}
