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

/** A served or a local schema. A local reference has no version. */
interface Referring<Reference> extends Omit<ServedSchema, 'references'> {
  readonly references?: readonly Reference[];
}

type AnyReference = Omit<SchemaReference, 'version'> & { readonly version?: number };

/**
 * The one resolution of references, for the registry, the codecs, the CLI and the console. It yields each reference whose
 * schema it needs. A name means its first schema in depth-first order, as for Confluent's Java client.
 */
function* resolve<Reference extends AnyReference>(
  root: Referring<Reference>,
): Generator<Reference, SchemaSource, Referring<Reference>> {
  const dependencies: { name: string; schema: string }[] = [];
  const texts = new Map<string, string>();
  const visited = new Set<unknown>();
  let ambiguousName: string | undefined;
  function* visit({ references }: Referring<Reference>): Generator<Reference, void, Referring<Reference>> {
    for (const reference of references ?? []) {
      const { name, subject, version } = reference;
      const key = version === undefined ? reference : JSON.stringify([name, subject, version]);
      if (visited.has(key)) continue;
      visited.add(key);
      const used = yield reference;
      const isFirst = !texts.has(name);
      if (isFirst) texts.set(name, used.schema);
      // Two versions with one text may differ in their own references.
      if (texts.get(name) === used.schema) yield* visit(used);
      else ambiguousName ??= name;
      if (isFirst) dependencies.push({ name, schema: used.schema });
    }
  }
  yield* visit(root);
  const source = { schemaType: root.schemaType ?? 'AVRO', schema: root.schema, dependencies };
  return ambiguousName === undefined ? source : { ...source, ambiguousName };
}

/** Collects the direct and indirect references of a schema that are at hand. */
export function resolveReferences<Reference extends AnyReference>(
  root: Referring<Reference>,
  find: (reference: Reference) => Referring<Reference>,
): SchemaSource {
  const steps = resolve(root);
  let step = steps.next();
  while (!step.done) step = steps.next(find(step.value));
  return step.value;
}

/** Fetches the direct and indirect references of a schema. */
export async function withDependencies(
  served: ServedSchema,
  fetchVersion: (reference: SchemaReference) => Promise<ServedSchema>,
): Promise<SchemaSource> {
  const steps = resolve(served);
  let step = steps.next();
  while (!step.done) step = steps.next(await fetchVersion(step.value));
  return step.value;
}
