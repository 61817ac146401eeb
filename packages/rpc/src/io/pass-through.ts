/** The serializer and deserializer of every method. Messages are already encoded. */
export function passThrough(bytes: Uint8Array): Buffer {
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}
