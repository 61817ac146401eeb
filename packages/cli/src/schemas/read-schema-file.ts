// Reads an `.avsc` or `.proto` file with its imports. They get the subjects that the codecs give them.
import { globSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { getOrCreate } from '@moldau/core';
import { BUILT_IN_IMPORT, type LocalReference, type LocalSchema } from '@moldau/schemas/internal';
import { CommandFailure } from '../command-failure.ts';

/** How the files of one schema type name each other. */
interface Imports {
  readonly schemaType: 'AVRO' | 'PROTOBUF';
  namesIn(path: string): Iterable<string>;
  /** Returns the files that an import could mean. */
  locate(name: string): readonly string[];
}

const EXTENSION = /\.(?:avsc|proto)$/i;
const STRING_OR_COMMENT = /("(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*')|\/\/.*|\/\*[\s\S]*?\*\//g;
const IMPORT_OR_STRING = /\bimport\s*(?:public|weak)?\s*["']([^"']+)["']|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'/g;
const AVRO_PRIMITIVE = /^(?:null|boolean|int|long|float|double|bytes|string)$/;

export function isSchemaFile(argument: string): boolean {
  return EXTENSION.test(argument);
}

/** `argument` is `SUBJECT=FILE`, or a file that is named after its subject, such as `orders-value.avsc`. */
export function readSchemaFile(
  argument: string,
  importPaths: readonly string[],
): { subject: string; local: LocalSchema } {
  const [, given, path = argument] = (isFile(argument) ? undefined : /^([^=]+)=(.+)$/s.exec(argument)) ?? [];
  if (!isFile(path)) reject(`${path} is not a file`);
  const subject = given ?? basename(path).replace(EXTENSION, '');
  if (given === undefined && !/-(?:key|value)$/.test(subject))
    reject(`${path} has no subject; write it before the file, as in orders-value=FILE`);
  for (const directory of importPaths)
    if (!statSync(directory, { throwIfNoEntry: false })?.isDirectory())
      reject(`--import-path ${directory} is not a directory`);
  const imports = (/\.avsc$/i.test(path) ? avroImports : protobufImports)(dirname(path), importPaths);
  const references = new Map<string, LocalReference>();
  const read = (file: string, importers: readonly string[]): LocalSchema => {
    if (importers.includes(file)) reject(`the imports of ${file} are cyclic, which a registry cannot store`);
    const reference = (name: string): LocalReference => {
      const [found, second] = imports.locate(name);
      if (found === undefined) reject(`${file} uses ${name}, which was not found; pass its directory as --import-path`);
      if (second !== undefined) reject(`${file} uses ${name}, which both ${found} and ${second} define`);
      return { ...read(found, [...importers, file]), name, subject: name };
    };
    const used = Array.from(imports.namesIn(file), (name) => getOrCreate(references, name, () => reference(name)));
    return { schemaType: imports.schemaType, schema: textOf(file), references: used };
  };
  return { subject, local: read(resolve(path), []) };
}

/** As with protoc, the first directory that has the file wins. */
function protobufImports(own: string, importPaths: readonly string[]): Imports {
  return {
    schemaType: 'PROTOBUF',
    namesIn: (path) =>
      Array.from(withoutComments(path).matchAll(IMPORT_OR_STRING)).flatMap(([, name]) =>
        name === undefined || BUILT_IN_IMPORT.test(name) ? [] : name,
      ),
    locate: (name) =>
      [...importPaths, own, '.']
        .map((directory) => resolve(directory, name))
        .filter(isFile)
        .slice(0, 1),
  };
}

/** Avro has no imports, so a type is found in the file whose outermost type has its name. */
function avroImports(own: string, importPaths: readonly string[]): Imports {
  const filesIn = (cwd: string, pattern: string) =>
    globSync(pattern, { cwd, exclude: ['**/node_modules'] }).map((name) => resolve(join(cwd, name)));
  const parse = (path: string): unknown => JSON.parse(withoutComments(path));
  const nameIn = (path: string) => {
    try {
      return definedName(Object(parse(path)), '');
    } catch {
      return undefined; // The schema may not need this file.
    }
  };
  let byName: Map<string | undefined, string[]> | undefined;
  return {
    schemaType: 'AVRO',
    namesIn(path) {
      try {
        return new Set(undefinedTypes(parse(path), '', new Set()));
      } catch (error) {
        return reject(`${path} is not valid JSON: ${(error as Error).message}`);
      }
    },
    locate(name) {
      byName ??= Map.groupBy(
        new Set([...importPaths.flatMap((directory) => filesIn(directory, '**/*.avsc')), ...filesIn(own, '*.avsc')]),
        nameIn,
      );
      return byName.get(name) ?? [];
    },
  };
}

/** Returns the full names that an Avro type uses before it has defined them. */
function undefinedTypes(type: unknown, namespace: string, defined: Set<string>): string[] {
  if (Array.isArray(type)) return type.flatMap((branch) => undefinedTypes(branch, namespace, defined));
  if (typeof type === 'string') {
    const name = fullName(type, namespace);
    return AVRO_PRIMITIVE.test(type) || defined.has(name) || defined.has(type) ? [] : [name];
  }
  if (typeof type !== 'object' || type === null) return [];
  const { type: kind, items, values, fields } = type as Record<string, unknown>;
  if (kind === 'array' || kind === 'map') return undefinedTypes(items ?? values, namespace, defined);
  const name = definedName(type, namespace);
  if (name === undefined) return undefinedTypes(kind, namespace, defined);
  defined.add(name);
  const types = Array.isArray(fields) ? fields.map((field) => Object(field).type) : [];
  return undefinedTypes(types, name.replace(/\.?[^.]*$/, ''), defined);
}

function definedName(
  { type, name, namespace }: Partial<Record<string, unknown>>,
  enclosing: string,
): string | undefined {
  if (!/^(?:record|error|enum|fixed)$/.test(String(type))) return undefined;
  return fullName(String(name), typeof namespace === 'string' ? namespace : enclosing);
}

function fullName(name: string, namespace: string): string {
  return (name.includes('.') ? name : `${namespace}.${name}`).replace(/^\./, '');
}

function textOf(path: string): string {
  return readFileSync(path, 'utf8').trim(); // That also removes a byte order mark.
}

function withoutComments(path: string): string {
  return textOf(path).replace(STRING_OR_COMMENT, '$1 ');
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

function reject(message: string): never {
  throw new CommandFailure('rejected', message);
}
