import { BUILT_IN_FILES } from '@moldau/schema-formats/built-in-protos';
import protobuf from 'protobufjs';
import descriptor from 'protobufjs/google/protobuf/descriptor.json' with { type: 'json' };

/** Adds the types of the files that a schema may import without a reference, unless the schema brought its own. */
export function addBuiltInImports(root: protobuf.Root, imports: readonly string[]): void {
  const names = new Set(imports);
  for (const name of names) {
    const text = BUILT_IN_FILES.get(name);
    const known = name === 'google/protobuf/descriptor.proto' ? descriptor : protobuf.common.get(name);
    const file = new protobuf.Root();
    if (known?.nested !== undefined) file.addJSON(known.nested as never);
    if (text !== undefined)
      for (const more of protobuf.parse(text, file, { keepCase: true }).imports ?? []) names.add(more);
    addMissingTypes(root, file);
  }
}

function addMissingTypes(to: protobuf.NamespaceBase, from: protobuf.NamespaceBase): void {
  for (const each of [...from.nestedArray])
    if (each instanceof protobuf.Type || each instanceof protobuf.Enum) {
      if (to.get(each.name) === null) to.add(each);
    } else if (each instanceof protobuf.Namespace) addMissingTypes(to.define(each.name), each);
}
