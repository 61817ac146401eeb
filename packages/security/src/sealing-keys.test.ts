import { randomBytes } from 'node:crypto';
import { Secret } from '@moldau/core';
import { describe, expect, it } from 'vitest';
import { SealingKeys } from './sealing-keys.ts';

const [OLD, NEW] = ['a'.repeat(32), 'b'.repeat(44)];
const keysOf = (text: string) => new SealingKeys(new Secret(text));
const seal = (text: string) => keysOf(text).seal(new Secret('pässword'), 'kafka1:9093', { bytes: randomBytes });

describe('SealingKeys', () => {
  it('returns the secret, which the sealed bytes do not contain', () => {
    const sealed = seal(OLD);
    expect(sealed.includes('ssword')).toBe(false);
    expect(sealed).not.toEqual(seal(OLD));
    expect(keysOf(OLD).unseal(sealed, 'kafka1:9093')?.reveal()).toBe('pässword');
  });

  it('encrypts with the first key and decrypts with every key', () => {
    const both = `# rotated\r\n${NEW}\r\n\r\n ${OLD} \r\n`;
    expect(keysOf(both).unseal(seal(OLD), 'kafka1:9093')).toBeDefined();
    expect(keysOf(NEW).unseal(seal(both), 'kafka1:9093')).toBeDefined();
    expect(keysOf(OLD).unseal(seal(both), 'kafka1:9093')).toBeUndefined();
  });

  it('rejects another context, and any changed or missing byte', () => {
    const [keys, sealed] = [keysOf(OLD), seal(OLD)];
    expect(keys.unseal(sealed, 'elsewhere:9093')).toBeUndefined();
    for (let at = 0; at < sealed.length; at++) {
      const changed = Buffer.from(sealed);
      changed[at]! ^= 1;
      expect(keys.unseal(changed, 'kafka1:9093')).toBeUndefined();
      expect(keys.unseal(sealed.subarray(0, at), 'kafka1:9093')).toBeUndefined();
    }
  });

  it('names a bad line without quoting it', () => {
    expect(() => keysOf(`${OLD}\nhunter2`)).toThrow(/^the key in line 2 has fewer than 32 characters$/);
    expect(() => keysOf('# nothing\n')).toThrow('the file contains no key');
  });
});
