import type { FileSystem } from '@moldau/core';
import { RunningCalls } from '../running-calls.ts';

/** Gives a file system its `close`. Open handles are not tracked, because they cannot reach a file that is created later. */
export function closableFiles(files: FileSystem): Required<FileSystem> {
  const calls = new RunningCalls();
  return {
    ...files,
    open: (path, mode) => (mode === 'read' ? files.open(path, mode) : calls.run(() => files.open(path, mode))),
    makeDirectory: (path) => calls.run(() => files.makeDirectory(path)),
    rename: (from, to) => calls.run(() => files.rename(from, to)),
    remove: (path) => calls.run(() => files.remove(path)),
    replaceFile: (path, contents) => calls.run(() => files.replaceFile(path, contents)),
    close: () => calls.close(),
  };
}
