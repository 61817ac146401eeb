// What the CLI shares with the codecs. It is not a published entry point.
export { BUILT_IN_IMPORT } from '../protobuf/protobuf-format.ts';
export * from '../registry-calls.ts';
export { schemaOf } from '../registry-codec.ts';
export type * from '../registry-contract.ts';
export { RegistryError } from '../registry-error.ts';
export { RegistryClient } from './registry-client.ts';
