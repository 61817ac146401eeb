import { invalid, SCHEMA_DEPTH_MAX } from './shapes.ts';

/** Rejects cycles and long chains among the links that a reader follows without consuming input. */
export function checkCycles<Type>(
  types: Iterable<Type>,
  linksOf: (type: Type) => readonly Type[],
  describe: (cycle: Type[]) => string,
): void {
  const heights = new Map<Type, number>();
  const trail: Type[] = [];
  const visit = (type: Type): number => {
    let height = heights.get(type);
    if (trail.length + (height ?? 1) > SCHEMA_DEPTH_MAX)
      invalid(`the schema's references are more than ${SCHEMA_DEPTH_MAX} levels deep`);
    if (height !== undefined) return height;
    if (trail.includes(type)) invalid(describe(trail.slice(trail.indexOf(type))));
    trail.push(type);
    height = 1 + linksOf(type).reduce((highest, link) => Math.max(highest, visit(link)), 0);
    trail.pop();
    heights.set(type, height);
    return height;
  };
  for (const type of types) visit(type);
}
