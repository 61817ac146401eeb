import { closeSync, openSync, readSync, statSync } from 'node:fs';

const LEVELS: Readonly<Record<number, string>> = { 40: 'warning', 50: 'error', 60: 'fatal' };
const WARNING = 40;
/** The fields that pino adds to every log entry. */
const ownFields = new Set(['level', 'time', 'msg']);

/** Tails a node's log file, starting at the size that it has when this object is created. */
export class NodeOutput {
  readonly #file: string;
  #position: number;
  #rest = '';

  constructor(file: string) {
    this.#file = file;
    this.#position = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  }

  /** Returns the complete lines that were written since the last call. */
  take(): string[] {
    const size = statSync(this.#file, { throwIfNoEntry: false })?.size ?? 0;
    if (size <= this.#position) return [];
    const bytes = Buffer.allocUnsafe(size - this.#position);
    const handle = openSync(this.#file, 'r');
    const read = readSync(handle, bytes, 0, bytes.length, this.#position);
    closeSync(handle);
    this.#position += read;
    const lines = (this.#rest + bytes.toString('utf8', 0, read)).split('\n');
    this.#rest = lines.pop() ?? '';
    return lines;
  }
}

/** Formats a warning, an error or a line that is not JSON for the terminal. Returns undefined for other log lines. */
export function formatWarning(line: string): string | undefined {
  const entry = parseEntry(line);
  if (entry === undefined) return line === '' ? undefined : line;
  if (entry.level < WARNING) return undefined;
  const fields = Object.entries(entry)
    .filter(([name]) => !ownFields.has(name))
    .map(([name, value]) => ` ${name}=${typeof value === 'string' ? value : JSON.stringify(value)}`);
  return `${LEVELS[entry.level] ?? 'warning'}: ${entry.msg}${fields.join('')}`;
}

function parseEntry(line: string): { readonly level: number; readonly msg: string } | undefined {
  try {
    const entry = JSON.parse(line);
    return typeof entry?.level === 'number' ? entry : undefined;
  } catch {
    return undefined;
  }
}
