// A small entry point for the browser, and for CLI commands that only format text.

export { nodeNotes } from './describe/describe-nodes.ts';
export { byteSizeOf } from './text/byte-size.ts';
export { printable } from './text/printable.ts';
export { shellWord } from './text/shell-word.ts';
