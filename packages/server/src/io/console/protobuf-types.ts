import { type DescField, type DescMessage, Linker, Presence, ScalarType } from '@moldau/schema-formats/protobuf';
import type { SchemaSource } from '@moldau/schema-formats/shapes';
import protobuf from 'protobufjs';

export type ProtoFiles = Pick<SchemaSource, 'schema' | 'dependencies'>;

/** The parts of a type of protobufjs that the decoder and the encoder use. */
export interface Message {
  readonly name: string;
  /** It begins with a dot. */
  readonly fullName: string;
  readonly fieldsArray: readonly Field[];
  readonly fieldsById: Readonly<Record<number, Field>>;
  readonly nestedArray: readonly object[];
}

export interface Field
  extends Pick<protobuf.Field, 'id' | 'name' | 'type' | 'repeated' | 'map' | 'hasPresence' | 'packed' | 'required'> {
  /** Its oneof. */
  readonly partOf: { readonly name: string } | null | undefined;
  /** Whether it is a group. */
  readonly delimited: boolean;
  readonly keyType?: string;
  readonly resolvedType: Message | Pick<protobuf.Enum, 'values' | 'valuesById'> | null | undefined;
}

interface Parsed {
  /** The top-level messages of the schema's own file. */
  readonly own: readonly Message[];
  readonly named: Message | undefined;
}

export function isMessage(type: object | null | undefined): type is Message {
  return 'fieldsById' in Object(type);
}

/** protobufjs takes editions and missing imports, which the registry's parser rejects, but fails on some valid files. */
export function parseMessages(files: ProtoFiles, message: string | undefined): Parsed {
  try {
    return parseWithLibrary(files, message);
  } catch (error) {
    if (/^\s*edition\b/m.test(files.schema)) throw error;
    return parseLikeRegistry(files, message);
  }
}

function parseWithLibrary({ schema, dependencies }: ProtoFiles, message: string | undefined): Parsed {
  const root = new protobuf.Root();
  const parse = (file: string) => protobuf.parse(file, root, { keepCase: true }).imports ?? [];
  const imports = dependencies.flatMap((each) => parse(each.schema));
  const before = new Set(messagesIn(root));
  const names = new Set([...imports, ...parse(schema)]);
  const own = messagesIn(root).filter((type) => !before.has(type));
  for (const name of names) root.addJSON(protobuf.common.get(name)?.nested ?? {});
  root.resolveAll();
  return { own, named: message === undefined ? undefined : root.lookupType(message) };
}

/** Includes the messages of nested packages. */
function messagesIn(space: protobuf.NamespaceBase): protobuf.Type[] {
  return space.nestedArray.flatMap((thing) => {
    if (thing instanceof protobuf.Type) return thing;
    return thing instanceof protobuf.Namespace ? messagesIn(thing) : [];
  });
}

function parseLikeRegistry({ schema, dependencies }: ProtoFiles, message: string | undefined): Parsed {
  const { file, registry } = new Linker(dependencies).link(schema);
  const types = [...registry].filter((type) => type.kind === 'message');
  // The messages exist before their fields, which may form cycles.
  const messages = new Map(types.map((type) => [type, { name: type.name, fullName: `.${type.typeName}` } as Message]));
  const messageOf = (type: DescMessage) => messages.get(type)!;
  for (const type of types) {
    const fieldsArray = type.fields.map((field) => fieldOf(field, field.message && messageOf(field.message)));
    const fieldsById = Object.fromEntries(fieldsArray.map((field) => [field.id, field]));
    Object.assign(messageOf(type), { fieldsArray, fieldsById, nestedArray: type.nestedMessages.map(messageOf) });
  }
  const own = file.messages.map(messageOf);
  if (message === undefined) return { own, named: undefined };
  const named = [...file.messages, ...types].find(({ typeName }) => `..${typeName}`.endsWith(`.${message}`));
  if (named === undefined) throw new Error(`no such type: ${message}`);
  return { own, named: messageOf(named) };
}

function fieldOf(field: DescField, message: Message | undefined): Field {
  const values = field.enum?.values.map(({ name, number }) => [name, number] as const);
  const byId = values?.map(([name, number]) => [number, name]).reverse(); // The first alias wins.
  return {
    id: field.number,
    name: field.name,
    type: field.scalar ? ScalarType[field.scalar].toLowerCase() : `.${(field.message ?? field.enum)!.typeName}`,
    repeated: field.fieldKind === 'list',
    map: field.fieldKind === 'map',
    ...(field.fieldKind === 'map' && { keyType: ScalarType[field.mapKey].toLowerCase() }),
    hasPresence: field.presence !== Presence.IMPLICIT,
    required: field.presence === Presence.LEGACY_REQUIRED,
    packed: 'packed' in field && field.packed,
    partOf: field.oneof,
    delimited: 'delimitedEncoding' in field && field.delimitedEncoding,
    resolvedType: values ? { values: Object.fromEntries(values), valuesById: Object.fromEntries(byId!) } : message,
  };
}
