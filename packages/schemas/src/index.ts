// The entry point `moldau/schemas`: codecs for typed topics that use a schema registry. Start with
// io/schema-registry.ts, which creates them. registry-codec.ts finds the subject and the schema's id
// (registry-calls.ts, lookup-cache.ts), and frames the bytes that a format writes and reads. JSON Schema:
// json-format.ts, and zod-options.ts for zod's types.
//
// io/        HTTP requests, credentials and failover: registry-client.ts.
// avro/      write-avro.ts encodes, and avro-reader.ts decodes with schema resolution. Both build closures once for a
//            schema, over the primitives of avro-binary.ts. JavaScript's values for Avro's types: avro-values.ts.
//            The option that converts logical types: logical-types.ts.
// protobuf/  protobuf-format.ts encodes and decodes, and message-indexes.ts names the message within its file.

export type * from './codec-options.ts';
export { type SchemaRegistry, schemaRegistry } from './io/schema-registry.ts';
export type { ProtobufSchema } from './protobuf/protobuf-schema.ts';
