// How a codec and the console find the schema with which a record was written.
import type { SchemaReference, SchemaSource, SchemaType } from './shapes.ts';

/** A schema as a registry serves it. */
export interface ServedSchema {
  /** The default is AVRO. */
  readonly schemaType?: SchemaType;
  readonly schema: string;
  readonly references?: readonly SchemaReference[];
}

/** An id, or a guid. */
export type SchemaId = number | string;

/** The first byte of a prefix or header says whether an id or a guid follows. The lengths include that byte. */
const [ID, ID_BYTES, GUID, GUID_BYTES] = [0, 5, 1, 17];

export function writeSchemaId(id: SchemaId): Buffer {
  const [kind, hex] = typeof id === 'number' ? [ID, id.toString(16).padStart(8, '0')] : [GUID, id.replaceAll('-', '')];
  return Buffer.concat([Buffer.of(kind), Buffer.from(hex, 'hex')]);
}

/**
 * Returns undefined unless there is a whole id. A header has precedence, because data without a prefix may begin with
 * a zero too. The payload begins with whatever follows the id in the header.
 */
export function readSchemaId(content: Buffer, header?: Buffer | null): { id: SchemaId; payload: Buffer } | undefined {
  const source = header ?? content;
  const hasGuid = header?.[0] === GUID;
  const length = hasGuid ? GUID_BYTES : ID_BYTES;
  if (source.length < length || (!hasGuid && source[0] !== ID)) return undefined;
  const id = hasGuid
    ? source.toString('hex', 1, length).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
    : source.readUInt32BE(1);
  const rest = source.subarray(length);
  return { id, payload: !header ? rest : rest.length === 0 ? content : Buffer.concat([rest, content]) };
}

/** Fetches the direct and indirect references of a schema. */
export async function withDependencies(
  served: ServedSchema,
  fetchVersion: (reference: SchemaReference) => Promise<ServedSchema>,
): Promise<SchemaSource> {
  const dependencies: { name: string; schema: string }[] = [];
  const seen = new Set<string>();
  const visit = async ({ references }: ServedSchema) => {
    for (const reference of references ?? []) {
      if (seen.has(reference.name)) continue;
      seen.add(reference.name);
      const used = await fetchVersion(reference);
      await visit(used);
      dependencies.push({ name: reference.name, schema: used.schema });
    }
  };
  await visit(served);
  return { schemaType: served.schemaType ?? 'AVRO', schema: served.schema, dependencies };
}
