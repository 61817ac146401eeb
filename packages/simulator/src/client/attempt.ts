import { MoldauError } from '@moldau/client';

/** Resolves to undefined if the call fails, as many do under faults. Only an error that is not a MoldauError is a bug. */
export async function attempt<Result>(call: Promise<Result>): Promise<Result | undefined> {
  try {
    return await call;
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
    return undefined;
  }
}
