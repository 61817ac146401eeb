// What the console needs to decode the records of any file that the registry accepts.
export { type DescField, type DescMessage, ScalarType } from '@bufbuild/protobuf';
export { FeatureSet_FieldPresence as Presence } from '@bufbuild/protobuf/wkt';
export { Linker } from './linker.ts';
