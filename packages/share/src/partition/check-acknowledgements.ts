import { Errors } from '@moldau/core';
import type { Acknowledgement, ShareError } from '../share-interface.ts';

/** Checks that the ranges of one partition ascend without overlap. */
export function checkAcknowledgements(acknowledgements: readonly Acknowledgement[]): ShareError | undefined {
  let previous = -1;
  for (const { firstOffset, lastOffset } of acknowledgements) {
    if (firstOffset < 0 || lastOffset < firstOffset)
      return invalid(`offsets ${firstOffset} to ${lastOffset} are not a valid range`);
    if (firstOffset <= previous)
      return invalid(`the range from offset ${firstOffset} overlaps or precedes the one before it`);
    previous = lastOffset;
  }
  return undefined;
}

function invalid(errorMessage: string): ShareError {
  return { errorCode: Errors.INVALID_REQUEST, errorMessage };
}
