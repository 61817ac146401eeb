/** Reports a warning for which the application has given no logger. */
export function emitWarning(message: string): void {
  process.emitWarning(message, 'MoldauWarning');
}
