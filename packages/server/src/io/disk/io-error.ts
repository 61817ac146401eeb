import type { IoError } from '@moldau/core';

/** Makes the code and message of a failed system call enumerable, so that they appear in a log line. */
export function ioError(error: NodeJS.ErrnoException): IoError & Error {
  // An exceeded disk quota is treated as a full disk.
  const code = error.code === 'EDQUOT' ? 'ENOSPC' : (error.code ?? 'EIO');
  return Object.defineProperties(error, {
    code: { value: code, enumerable: true },
    message: { value: error.message, enumerable: true },
  }) as IoError & Error;
}

/** The same promise, rejecting with an IoError. */
export async function withIoError<Value>(work: Promise<Value>): Promise<Value> {
  try {
    return await work;
  } catch (error) {
    throw ioError(error as NodeJS.ErrnoException);
  }
}
