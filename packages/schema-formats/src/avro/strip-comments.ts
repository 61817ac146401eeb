/** An unclosed string or comment reaches to the end, so that no part of the text is scanned twice. */
const STRINGS_AND_COMMENTS = /"[^"\\]*(?:\\.[^"\\]*)*"?|\/\/[^\n\r]*|\/\*.*?(?:(\*\/)|$)/gs;

/** Replaces the comments that Apache Avro accepts in a schema's JSON with spaces. An unclosed one stays. */
export function stripComments(text: string): string {
  return text.replaceAll(STRINGS_AND_COMMENTS, (token, end?: string) => (end || token.startsWith('//') ? ' ' : token));
}
