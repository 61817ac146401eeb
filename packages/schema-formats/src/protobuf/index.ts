// What the console needs to decode the records of any file that the registry accepts, and what `moldau schemas check` needs.
export { type DescExtension, type DescField, type DescMessage, ScalarType } from '@bufbuild/protobuf';
export { FeatureSet_FieldPresence as Presence } from '@bufbuild/protobuf/wkt';
export { changedProtobufDefaults } from './changed-defaults.ts';
export { Linker } from './linker.ts';
