/** Describes, for the log, what a client probably sent when the first bytes are not a valid Kafka frame. */
export function describeInvalidFrame(start: Buffer): string {
  if (/^(GET|HEAD|POST|PUT|DELE|OPTI|PATC|CONN|PRI )/.test(start.toString('latin1'))) return 'an HTTP request';
  if (start[0] === 0x16 && start[1] === 0x03) return 'a TLS hello';
  return 'a frame of impossible size';
}
