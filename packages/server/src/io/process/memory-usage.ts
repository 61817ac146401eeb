let last = process.memoryUsage();

/** Like `process.memoryUsage`, which opens a file on Linux. Without a free descriptor this returns the last result. */
export function memoryUsage(): NodeJS.MemoryUsage {
  try {
    last = process.memoryUsage();
  } catch {
    // A lack of descriptors passes, and must not end the process.
  }
  return last;
}
