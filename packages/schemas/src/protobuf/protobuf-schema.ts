/**
 * A message's schema that `protoc-gen-es` has generated, such as `OrderSchema`. The type does not import
 * `@bufbuild/protobuf`, so a project without that package still compiles.
 */
export interface ProtobufSchema<Value> {
  /** Distinguishes a message's schema from that of an enum or a file. */
  readonly kind: 'message';
  /** The message's full name. */
  readonly typeName: string;
  /** Carries the message's TypeScript type in generated code. */
  readonly $codegenv2?: { readonly a: Value };
}
