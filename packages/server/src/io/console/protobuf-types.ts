import {
  type DescExtension,
  type DescField,
  type DescMessage,
  Linker,
  Presence,
  ScalarType,
} from '@moldau/schema-formats/protobuf';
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

interface Messages {
  /** The top-level messages of the schema's own file. */
  readonly own: readonly Message[];
  readonly all: readonly Message[];
}

interface Parsed extends Pick<Messages, 'own'> {
  readonly named: Message | undefined;
}

export function isMessage(type: object | null | undefined): type is Message {
  return 'fieldsById' in Object(type);
}

/** The registry's parser follows protoc, but rejects editions and missing imports, which protobufjs takes. */
export function parseMessages(files: ProtoFiles, message: string | undefined): Parsed {
  const { own, all } = parseFiles(files);
  return { own, named: message === undefined ? undefined : messageNamed(message, own, all) };
}

function parseFiles(files: ProtoFiles): Messages {
  try {
    return parseLikeRegistry(files);
  } catch (error) {
    try {
      return parseWithLibrary(files);
    } catch (libraryError) {
      throw /^\s*edition\b/m.test(files.schema) ? libraryError : error;
    }
  }
}

/** Takes a full name, or the end of one. The schema's own messages come first, and of those the top-level ones. */
function messageNamed(name: string, own: readonly Message[], all: readonly Message[]): Message {
  const exact = all.find(({ fullName }) => fullName === name || fullName === `.${name}`);
  if (exact !== undefined) return exact;
  const nested = all.filter(({ fullName }) => own.some((outer) => fullName.startsWith(`${outer.fullName}.`)));
  for (const among of [own, nested, all]) {
    const found = among.filter(({ fullName }) => fullName.endsWith(`.${name}`));
    if (found.length === 1) return found[0]!;
    const names = found.map(({ fullName }) => fullName.slice(1));
    if (found.length > 1) throw new Error(`${name} may be ${names.join(' or ')}, so give the full name`);
  }
  throw new Error(`no such type: ${name}`);
}

function parseWithLibrary({ schema, dependencies }: ProtoFiles): Messages {
  const root = new protobuf.Root();
  const parse = (file: string) => protobuf.parse(file, root, { keepCase: true }).imports ?? [];
  const messages = () => declaredIn(root).filter((thing) => thing instanceof protobuf.Type);
  const imports = dependencies.flatMap((each) => parse(each.schema));
  const before = new Set(messages());
  const names = new Set([...imports, ...parse(schema)]);
  const own = messages().filter((type) => !before.has(type) && !(type.parent instanceof protobuf.Type));
  for (const name of names) root.addJSON(protobuf.common.get(name)?.nested ?? {});
  qualifyNames(root);
  root.resolveAll();
  return { own, all: messages() };
}

/** Returns the packages, types and extensions at every depth. */
function declaredIn(space: protobuf.NamespaceBase): protobuf.ReflectionObject[] {
  return space.nestedArray.flatMap((thing) =>
    thing instanceof protobuf.Namespace ? [thing, ...declaredIn(thing)] : thing,
  );
}

/** protobufjs also looks for a relative name inside nested scopes, so it gets only full names. */
function qualifyNames(root: protobuf.Root): void {
  const declared = declaredIn(root);
  const scopes = new Set(declared.flatMap((thing) => (thing instanceof protobuf.Field ? [] : thing.fullName)));
  const isType = (thing: object) => thing instanceof protobuf.Type || thing instanceof protobuf.Enum;
  const types = new Set(declared.filter(isType).map(({ fullName }) => fullName));
  // The innermost scope that defines the first part of a name must define all of it.
  const qualify = (name: string, field: protobuf.Field): string => {
    const first = name.split('.', 1)[0]!;
    let scope = first === '' ? null : field.parent;
    while (scope && !(first === name ? types : scopes).has(`${scope.fullName}.${first}`)) scope = scope.parent;
    const full = scope ? `${scope.fullName}.${name}` : name;
    if (!types.has(full)) throw new Error(`${field.fullName.slice(1)} has the unknown type ${name}`);
    return full;
  };
  const fields = declared.flatMap((thing) => (thing instanceof protobuf.Type ? thing.fieldsArray : thing));
  for (const field of fields) {
    if (!(field instanceof protobuf.Field) || field.declaringField) continue;
    if (!Object.hasOwn(protobuf.types.basic, field.type)) field.type = qualify(field.type, field);
    if (field.extend === undefined) continue;
    // An extension joins its message when it is added.
    const [parent, extend] = [field.parent!, qualify(field.extend, field)];
    parent.remove(field);
    parent.add(Object.assign(field, { extend }));
  }
}

function parseLikeRegistry({ schema, dependencies }: ProtoFiles): Messages {
  const { file, registry } = new Linker(dependencies).link(schema);
  const types = [...registry].filter((type) => type.kind === 'message');
  const extensions = Map.groupBy(
    [...registry].filter((type) => type.kind === 'extension'),
    ({ extendee }) => extendee,
  );
  // The messages exist before their fields, which may form cycles.
  const messages = new Map(types.map((type) => [type, { name: type.name, fullName: `.${type.typeName}` } as Message]));
  const messageOf = (type: DescMessage) => messages.get(type)!;
  for (const type of types) {
    const fields = [...type.fields, ...(extensions.get(type) ?? [])];
    const fieldsArray = fields.map((field) => fieldOf(field, field.message && messageOf(field.message)));
    const fieldsById = Object.fromEntries(fieldsArray.map((field) => [field.id, field]));
    Object.assign(messageOf(type), { fieldsArray, fieldsById, nestedArray: type.nestedMessages.map(messageOf) });
  }
  return { own: file.messages.map(messageOf), all: [...messages.values()] };
}

function fieldOf(field: DescField | DescExtension, message: Message | undefined): Field {
  const delimited = 'delimitedEncoding' in field && field.delimitedEncoding;
  // Groups, extensions and the fields of `Value` have the names that protobufjs gives them.
  const own = field.parent?.typeName === 'google.protobuf.Value' ? field.jsonName : field.name;
  const name = delimited ? message!.name.replace(/^./, (letter) => letter.toLowerCase()) : own;
  const values = field.enum?.values.map(({ name, number }) => [name, number] as const);
  const byId = values?.map(([name, number]) => [number, name]).reverse(); // The first alias wins.
  return {
    id: field.number,
    name: field.kind === 'extension' ? `.${field.typeName.slice(0, -name.length)}${name}` : name,
    type: field.scalar ? ScalarType[field.scalar].toLowerCase() : `.${(field.message ?? field.enum)!.typeName}`,
    repeated: field.fieldKind === 'list',
    map: field.fieldKind === 'map',
    ...(field.fieldKind === 'map' && { keyType: ScalarType[field.mapKey].toLowerCase() }),
    hasPresence: field.presence !== Presence.IMPLICIT,
    required: field.presence === Presence.LEGACY_REQUIRED,
    packed: 'packed' in field && field.packed,
    partOf: field.oneof,
    delimited,
    resolvedType: values ? { values: Object.fromEntries(values), valuesById: Object.fromEntries(byId!) } : message,
  };
}
