/** Copies bytes that are kept for long. `Buffer.from` would use Node's pool, and retain a whole slab of it. */
export function unpooledCopy(bytes: Uint8Array): Buffer {
  const copy = Buffer.allocUnsafeSlow(bytes.length);
  copy.set(bytes);
  return copy;
}
