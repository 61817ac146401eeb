// The entry point `moldau/schemas`.

export type * from './codec-options.ts';
export { type SchemaRegistry, schemaRegistry } from './io/schema-registry.ts';
export type { ProtobufSchema } from './protobuf/protobuf-schema.ts';
