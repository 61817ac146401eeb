/** What the bytes at the start of a frame look like when they are no Kafka request. */
export function describeInvalidFrame(start: Buffer): string {
  if (/^(GET|HEAD|POST|PUT|DELE|OPTI|PATC|CONN|PRI )/.test(start.toString('latin1'))) return 'an HTTP request';
  if (start[0] === 0x16 && start[1] === 0x03) return 'a TLS hello';
  return 'a frame of impossible size';
}
