// The entry point `moldau/schemas`: codecs for typed topics that use a schema registry. Start with
// io/schema-registry.ts, which creates them. registry-codec.ts finds the subject and the schema's id
// (registry-calls.ts, lookup-cache.ts), and frames the bytes that a format writes and reads.
//
// io/        HTTP requests, credentials and failover: registry-client.ts.
// avro/      write-avro.ts encodes, and avro-reader.ts decodes with schema resolution. Both build closures once for a
//            schema, over the primitives of avro-binary.ts. JavaScript's values for Avro's types: avro-values.ts.
//            The option that converts logical types: logical-types.ts.
// json/      json-format.ts converts a schema, with zod-options.ts for zod's types. What JSON Schema does not show:
//            zod-constructs.ts. Before a record is written: defaults-writer.ts and violation-finder.ts.
// protobuf/  protobuf-format.ts encodes and decodes, and message-indexes.ts names the message within its file.

export type * from './codec-options.ts';
export { type SchemaRegistry, schemaRegistry } from './io/schema-registry.ts';
export type { ProtobufSchema } from './protobuf/protobuf-schema.ts';
