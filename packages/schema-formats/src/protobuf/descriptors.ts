import { type DescMessage, isFieldSet, type Message } from '@bufbuild/protobuf';
import * as wkt from '@bufbuild/protobuf/wkt';
import { InvalidSchemaError, invalid, SCHEMA_DEPTH_MAX } from '../shapes.ts';

export { FieldDescriptorProto_Label as Label, FieldDescriptorProto_Type as Type } from '@bufbuild/protobuf/wkt';

export const FIELD_NUMBER_MAX = 2 ** 29 - 1;
export const NO_EDITIONS = 'Protobuf editions are not supported: use the syntax "proto2" or "proto3"';
export const TOO_DEEP = `the schema is nested more than ${SCHEMA_DEPTH_MAX} levels deep`;

/** Every use of a type repeats its full name, so this bounds how much a schema can grow. */
const NAME_LENGTH_MAX = 1024;

export type Options = Message & { uninterpretedOption: wkt.UninterpretedOption[] };
export type WithOptions = Message & { options?: Options | undefined };

export interface Element {
  readonly proto: WithOptions & { name?: string };
  /** The full name of the surrounding package, message or service. */
  readonly scope: string;
  /** The full name, which is the scope for a file and for an extension range. */
  readonly name: string;
}

/** Says where an error arose, including those of the Protobuf library, which has no class for invalid input. */
export function explained<Result>(context: string, action: () => Result): Result {
  try {
    return action();
  } catch (cause) {
    throw new InvalidSchemaError(`${context}: ${(cause as Error).message.slice(0, 2000)}`, { cause });
  }
}

export function has(field: wkt.FieldDescriptorProto, name: keyof typeof wkt.FieldDescriptorProtoSchema.field): boolean {
  return isFieldSet(field, wkt.FieldDescriptorProtoSchema.field[name]);
}

export function isInOneof(field: wkt.FieldDescriptorProto): boolean {
  return has(field, 'oneofIndex') && !field.proto3Optional;
}

export function qualified(scope: string, name: string): string {
  const full = scope === '' ? name : `${scope}.${name}`;
  if (full.length <= NAME_LENGTH_MAX) return full;
  return invalid(`the name ${full.slice(0, 50)}… is longer than ${NAME_LENGTH_MAX} characters`);
}

export function jsonNameOf(name: string): string {
  return name.replace(/_+(.?)/g, (_, next: string) => next.toUpperCase());
}

export function mapEntryNameOf(fieldName: string): string {
  return `${jsonNameOf(`_${fieldName}`)}Entry`;
}

const optionTypes = new Map(
  [...wkt.file_google_protobuf_descriptor.messages, wkt.DescriptorProto_ExtensionRangeSchema as DescMessage].map(
    (type) => [type.typeName, type.field.options?.message],
  ),
);

export function optionsTypeOf(proto: WithOptions): DescMessage {
  return optionTypes.get(proto.$typeName)!;
}

/** Lists the file and everything in it that can have options, parents first. */
export function elementsOf(file: wkt.FileDescriptorProto): Element[] {
  const elements: Element[] = [{ proto: file, scope: file.package, name: file.package }];
  const add = (scope: string, lists: readonly Element['proto'][][]) => {
    for (const proto of lists.flat())
      elements.push({ proto, scope, name: proto.name === undefined ? scope : qualified(scope, proto.name) });
  };
  const addMessage = (scope: string, message: wkt.DescriptorProto, depth: number) => {
    if (depth > SCHEMA_DEPTH_MAX) invalid(TOO_DEEP);
    const { field, oneofDecl, extension, extensionRange, enumType, nestedType } = message;
    const name = qualified(scope, message.name);
    add(name, [field, oneofDecl, extension, extensionRange, nestedType, enumType, ...enumType.map((e) => e.value)]);
    for (const nested of nestedType) addMessage(name, nested, depth + 1);
  };
  const { messageType, enumType, extension, service } = file;
  add(file.package, [messageType, extension, service, enumType, ...enumType.map(({ value }) => value)]);
  for (const message of messageType) addMessage(file.package, message, 1);
  for (const { name, method } of service) add(qualified(file.package, name), [method]);
  return elements;
}
