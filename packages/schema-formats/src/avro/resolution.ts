// Avro's rules for which type can read which, shared by the registry's comparison and the codec's reader. They are written
// here because avsc rejects pairs of schemas that Apache Avro accepts.
import { getOrCreate } from '@moldau/core';
import { type AvroType, shortName } from './avro-parser.ts';

/** The further types that can read each written type. */
const PROMOTIONS: Partial<Record<AvroType['kind'], readonly string[]>> = {
  int: ['long', 'float', 'double'],
  long: ['float', 'double'],
  float: ['double'],
  string: ['bytes'],
  bytes: ['string'],
};

export function branchesOf(type: AvroType): readonly AvroType[] {
  return type.kind === 'union' ? type.branches : [type];
}

/** A named type matches by its name without the namespace, or by an alias with the writer's full name. */
function readerKeys(writer: AvroType): string[] {
  if ('name' in writer) return [`${writer.kind} ${shortName(writer.name)}`, `alias ${writer.kind} ${writer.name}`];
  return [writer.kind, ...(PROMOTIONS[writer.kind] ?? [])];
}

/** Returns a function that finds the reader's branches for a written type. Promotions and aliases come last. */
export function readerIndex(reader: AvroType): (written: AvroType) => AvroType[] {
  const index = new Map<string, AvroType[]>();
  for (const branch of branchesOf(reader)) {
    const aliases = 'name' in branch ? branch.aliases.map((alias) => `alias ${branch.kind} ${alias}`) : [];
    for (const key of [readerKeys(branch)[0]!, ...aliases]) getOrCreate(index, key, () => []).push(branch);
  }
  return (written) => readerKeys(written).flatMap((key) => index.get(key) ?? []);
}
