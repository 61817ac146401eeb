import type { IoError } from '@moldau/core';

/** A failed system call as data: code and message survive being copied into a log line. */
export function ioError(error: NodeJS.ErrnoException): IoError & Error {
  const code = error.code === 'EDQUOT' ? 'ENOSPC' : (error.code ?? 'EIO'); // over the quota is full as well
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
