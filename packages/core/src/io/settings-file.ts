import { readFileSync } from 'node:fs';
import { decodeText } from '../text/decode-text.ts';

/**
 * Reads the `.properties` file of a node or a client. Latin-1 is accepted, because Java writes these files in it.
 * Throws an error with a one-line message for the user.
 */
export function readSettingsFile(path: string): string {
  const { text } = decodeText(readBytes(path));
  if (text.includes('\0')) throw new Error(`${path} is not a properties file: it contains binary data`);
  return text;
}

function readBytes(path: string): Uint8Array {
  try {
    return readFileSync(path);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const why = code === 'ENOENT' ? 'there is no such file' : message;
    throw new Error(`cannot read the settings in ${path}: ${why}`);
  }
}
