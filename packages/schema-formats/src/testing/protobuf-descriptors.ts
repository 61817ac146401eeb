import { create, createFileRegistry, type FileRegistry, fromBinary, toBinary, toJsonString } from '@bufbuild/protobuf';
import { type FileDescriptorProto, FileDescriptorProtoSchema, FileDescriptorSetSchema } from '@bufbuild/protobuf/wkt';
import { WELL_KNOWN_FILES } from '../protobuf/built-in-files.ts';

export { TimestampSchema } from '@bufbuild/protobuf/wkt';
export { create };

export function decodeDescriptor(base64: string): FileDescriptorProto {
  return fromBinary(FileDescriptorProtoSchema, Buffer.from(base64, 'base64'));
}

export function encodeDescriptor(file: FileDescriptorProto): string {
  return Buffer.from(toBinary(FileDescriptorProtoSchema, file)).toString('base64');
}

/** Splits a compiler's output into descriptors in base64, by path. */
export function descriptorsIn(set: Uint8Array): Map<string, string> {
  return new Map(fromBinary(FileDescriptorSetSchema, set).file.map((file) => [file.name, encodeDescriptor(file)]));
}

/** Each file must come after its imports. */
export function loadDescriptors(files: ReadonlyMap<string, string>): FileRegistry {
  const given = Array.from(files, ([name, base64]) => Object.assign(decodeDescriptor(base64), { name }));
  const file = [WELL_KNOWN_FILES.get('google/protobuf/timestamp.proto')!, ...given];
  return createFileRegistry(create(FileDescriptorSetSchema, { file }));
}

/** Shows a descriptor with the custom options that `files` define, and without its name, comments and empty options. */
export function descriptorJson(base64: string, files: ReadonlyMap<string, string>): unknown {
  const file = Object.assign(decodeDescriptor(base64), { name: '', sourceCodeInfo: undefined });
  const json = toJsonString(FileDescriptorProtoSchema, file, { registry: loadDescriptors(files) });
  return JSON.parse(json.replaceAll(',"options":{}', ''));
}
