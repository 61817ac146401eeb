import { type ErrorCode, errorInfo } from '@moldau/core';
import type { ShareError } from './share-interface.ts';

export function shareError(errorCode: ErrorCode, errorMessage = errorInfo(errorCode).meaning): ShareError {
  return { errorCode, errorMessage };
}
