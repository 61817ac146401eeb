// What the Avro codec shares with the registry. It loads no other package.
export { isNumber, isObject, type Json } from '../exact-json.ts';
export {
  type AvroType,
  branchName,
  type Field,
  isFloatText,
  parseAvro,
  parseForeignAvro,
  typeName,
} from './avro-parser.ts';
export { branchesOf, readerIndex } from './resolution.ts';
export { stripComments } from './strip-comments.ts';
