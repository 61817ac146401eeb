import { compareNumbers, isNumber, shown } from '../exact-json.ts';
import { appliesTo, type Bound, NEVER } from './schema-node.ts';
import type { Slice } from './variants.ts';

type Limit = Pick<Bound, 'sign' | 'limit' | 'isExclusive'>;

/** True if every value of the slice is known to respect the bound. */
export function staysWithin(slice: Slice, bound: Limit): boolean {
  return limitsOf(slice).some((own) => {
    if (own.sign !== bound.sign) return false;
    const { limit, isExclusive } = slice.kind === 'number' ? own : roundedInward(own);
    const margin = own.sign * compareNumbers(limit, bound.limit);
    return margin > 0 || (margin === 0 && (isExclusive || !bound.isExclusive));
  });
}

/** True if no value of the slice respects the bound. */
export function staysOutside(slice: Slice, { sign, limit, isExclusive }: Limit): boolean {
  return staysWithin(slice, { sign: -sign, limit, isExclusive: !isExclusive });
}

export function inclusive(sign: number, limit: Limit['limit']): Limit {
  return { sign, limit, isExclusive: false };
}

export function describeBound(bound: Bound | undefined): string {
  return `${shown(bound?.limit)}${bound?.isExclusive ? ' (exclusive)' : ''}`;
}

/** Returns the stated bounds, and those that follow from other keywords. */
function limitsOf({ variant, kind, value }: Slice): Limit[] {
  const limits: Limit[] = variant.bounds.filter((bound) => appliesTo(bound, kind));
  if (value !== undefined && value !== null) {
    const size = isNumber(value) ? value : (typeof value === 'string' ? [...value] : Object.keys(value)).length;
    limits.push(inclusive(1, size), inclusive(-1, size));
  }
  if (kind === 'string' || kind === 'array') limits.push(inclusive(1, 0));
  if (kind === 'object') limits.push(inclusive(1, variant.required.size));
  for (const { otherItems, prefixItems = [] } of kind === 'array' ? variant.nodes : [])
    if (otherItems === NEVER) limits.push(inclusive(-1, prefixItems.length));
  return limits;
}

function roundedInward(bound: Limit): Limit {
  const { sign, limit, isExclusive } = bound;
  if (typeof limit !== 'number' || Math.abs(limit) >= Number.MAX_SAFE_INTEGER) return bound;
  return inclusive(sign, sign * (isExclusive ? Math.floor(sign * limit) + 1 : Math.ceil(sign * limit)));
}
