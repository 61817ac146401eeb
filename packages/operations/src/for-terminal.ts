// A small entry point for CLI commands that only need to print user-supplied text safely.

export { printable } from './text/printable.ts';
export { shellWord } from './text/shell-word.ts';
