// A record names its message by the positions of that message and of its parents in their file.
import { SCHEMA_DEPTH_MAX } from '@moldau/schema-formats/shapes';

/** The part of a descriptor that message indexes depend on. */
export interface FileOutline {
  package: string;
  readonly messageType: MessageOutline[];
}

interface MessageOutline {
  readonly name: string;
  readonly nestedType: MessageOutline[];
  readonly options?: { readonly mapEntry: boolean } | undefined;
}

/** The count and each index are zigzag varints. A count of zero stands for the first message. */
export function writeIndexes(indexes: readonly number[]): Buffer {
  const bytes: number[] = [];
  for (const value of indexes.join() === '0' ? [0] : [indexes.length, ...indexes]) {
    let rest = value * 2;
    for (; rest > 0x7f; rest >>>= 7) bytes.push((rest & 0x7f) | 0x80);
    bytes.push(rest);
  }
  return Buffer.from(bytes);
}

export function readIndexes(payload: Buffer): { indexes: number[]; data: Buffer } {
  let position = 0;
  const next = (max = Infinity): number => {
    let [value, byte] = [0, 0x80];
    for (let shift = 0; byte > 0x7f && shift < 28 && position < payload.length; shift += 7) {
      byte = payload[position++]!;
      value |= (byte & 0x7f) << shift;
    }
    if (byte <= 0x7f && value % 2 === 0 && value / 2 <= max) return value / 2;
    throw new TypeError('the message indexes after the schema id are truncated or invalid');
  };
  const length = next(SCHEMA_DEPTH_MAX);
  const indexes = length === 0 ? [0] : Array.from({ length }, () => next());
  return { indexes, data: payload.subarray(position) };
}

/** Confluent's JavaScript client skips the entry types of maps when it counts, and its Python client does not. */
export function messageNameAt(file: FileOutline, indexes: readonly number[]): string | undefined {
  const find = (countsEntries: boolean) => {
    let [name, among] = [file.package, file.messageType];
    for (const index of indexes) {
      const message = among.filter(({ options }) => countsEntries || !options?.mapEntry)[index];
      if (message === undefined) return undefined;
      [name, among] = [name === '' ? message.name : `${name}.${message.name}`, message.nestedType];
    }
    return name;
  };
  return find(false) ?? find(true);
}

/** Java counts entry types in such a text, which a registry serves only if it was imported or printed from a descriptor. */
export function spellsOutMapEntries(text: string | undefined): boolean {
  return /\bmap_entry\s*=/.test(text ?? '');
}

/** Finds the messages in a file that a registry has accepted, so that an application needs no parser. */
export function outlineOf(text: string): FileOutline {
  const code = text.replace(/\/\/[^\n]*|\/\*.*?\*\/|(["'])(?:\\.|[^\\])*?\1/gs, ' ');
  const tokens = /\b(?:package\s+([\w.-]+)\s*;|message\s+(\w+)\s*\{|group\s+(\w+)\s*=|(map)\s*<)|=\s*\{|[{}]/g;
  const file: FileOutline = { package: '', messageType: [] };
  const open = [file.messageType];
  let group: { body: MessageOutline[]; depth: number } | undefined;
  for (const [token, packageName, messageName, groupName, map] of code.matchAll(tokens)) {
    const [among, name] = [open.at(-1) ?? [], messageName ?? groupName ?? map];
    const nestedType: MessageOutline[] = [];
    if (name) among.push({ name, nestedType, options: { mapEntry: map !== undefined } });
    if (packageName) file.package = packageName;
    else if (groupName) group = { body: nestedType, depth: open.length };
    else if (token === '}') open.pop();
    else if (token === '{' && group?.depth === open.length) {
      open.push(group.body);
      group = undefined;
    } else if (!map) open.push(token === '{' ? among : nestedType);
  }
  return file;
}
