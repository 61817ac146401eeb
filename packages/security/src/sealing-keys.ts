import { createCipheriv, createDecipheriv, createHmac } from 'node:crypto';
import { type Random, Secret } from '@moldau/core';

const CIPHER = 'aes-256-gcm';
const FORMAT = 1;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
const HEADER_BYTES = 1 + NONCE_BYTES + TAG_BYTES;
/** A key is hashed only once, so it must be too long to guess. */
const KEY_CHARACTERS_MIN = 32;

/**
 * Encrypts secrets that must be stored, with AES-256-GCM. A sealed secret is a format byte, the nonce, the
 * authentication tag and the ciphertext.
 */
export class SealingKeys {
  readonly #keys: readonly Buffer[];

  /** Takes one key per line, and skips blank lines and `#` comments. An error never quotes a key. */
  constructor(file: Secret) {
    const lines = file
      .reveal()
      .split('\n')
      .map((line) => line.trim());
    const isKey = (line: string) => line !== '' && !line.startsWith('#');
    const short = lines.findIndex((line) => isKey(line) && line.length < KEY_CHARACTERS_MIN);
    if (short >= 0) throw new Error(`the key in line ${short + 1} has fewer than ${KEY_CHARACTERS_MIN} characters`);
    this.#keys = lines.filter(isKey).map((line) => createHmac('sha256', line).update('moldau sealing key').digest());
    if (this.#keys.length === 0) throw new Error('the file contains no key');
  }

  /** Encrypts with the first key. `context` is not stored, but `unseal` succeeds only with the same one. */
  seal(secret: Secret, context: string, random: Pick<Random, 'bytes'>): Buffer {
    const nonce = random.bytes(NONCE_BYTES);
    const cipher = createCipheriv(CIPHER, this.#keys[0]!, nonce).setAAD(Buffer.from(context));
    const ciphertext = Buffer.concat([cipher.update(secret.reveal()), cipher.final()]);
    return Buffer.concat([Buffer.of(FORMAT), nonce, cipher.getAuthTag(), ciphertext]);
  }

  /** Returns undefined if no key fits, or if the bytes or the context have changed. */
  unseal(sealed: Uint8Array, context: string): Secret | undefined {
    if (sealed.length < HEADER_BYTES || sealed[0] !== FORMAT) return undefined;
    for (const key of this.#keys) {
      const decipher = createDecipheriv(CIPHER, key, sealed.subarray(1, 1 + NONCE_BYTES))
        .setAAD(Buffer.from(context))
        .setAuthTag(sealed.subarray(1 + NONCE_BYTES, HEADER_BYTES));
      try {
        return new Secret(Buffer.concat([decipher.update(sealed.subarray(HEADER_BYTES)), decipher.final()]).toString());
      } catch {
        // Another key may have sealed it.
      }
    }
    return undefined;
  }
}
