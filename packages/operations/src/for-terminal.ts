// Every command prints users' text, and most of them need nothing else of this package.

export { printable } from './words/printable.ts';
export { shellWord } from './words/shell-word.ts';
