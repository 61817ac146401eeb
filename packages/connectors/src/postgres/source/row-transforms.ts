import type { StandardSchema } from '@moldau/client';

/** A lazy schema may build new schemas without end. */
const SCHEMAS_MAX = 1000;
const VALIBOT_ANNOTATIONS = ['readonly', 'brand', 'flavor'];

/** Whether a schema of zod, valibot or ArkType passes the whole row, and not just a column, to a transformation. */
export function transformsRow(schema: StandardSchema): boolean {
  const found = new Set<unknown>([schema]);
  for (const each of found) {
    if (found.size > SCHEMAS_MAX || isTransformation(each)) return true;
    for (const inner of innerSchemas(each)) if (inner !== undefined) found.add(inner);
  }
  return false;
}

function isTransformation(step: unknown): boolean {
  const own = Object(step);
  const zod = own._zod?.def ?? own._def;
  if (zod) {
    const isEffect = zod.effect !== undefined && zod.effect.type !== 'refinement';
    return isEffect || zod.transform !== undefined || zod.check === 'overwrite';
  }
  // A lazy schema of valibot may choose a schema by the row.
  if (own['~run'])
    return own.getter?.length > 0 || (own.kind === 'transformation' && !VALIBOT_ANNOTATIONS.includes(own.type));
  return own.inner?.morphs?.some((morph: { kind?: string }) => morph.kind === undefined) ?? false;
}

/** Returns the schemas and steps that receive the whole row from this one. */
function innerSchemas(step: unknown): unknown[] {
  const own = Object(step);
  const zod = own._zod?.def ?? own._def;
  if (zod)
    return [
      zod.in,
      zod.out,
      zod.innerType,
      zod.schema,
      zod.left,
      zod.right,
      zod.options,
      zod.checks,
      zod.getter?.(),
    ].flat();
  if (own['~run']) return [own.pipe, own.wrapped, own.options, own.getter?.()].flat();
  return [own.inner?.branches, own.inner?.morphs].flat();
}
