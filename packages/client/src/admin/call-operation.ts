import { Errors, errorInfo, MoldauError } from '@moldau/core';
import type { Method, Sendable } from '@moldau/rpc';
import type { CallOptions } from './admin-contract.ts';
import type { AdminParts } from './admin-parts.ts';
import { isTransient } from './admin-responses.ts';
import { sendRequest } from './send-request.ts';

/** Calls a method of the `Operations` service, and throws its error. Those methods are idempotent, so it retries. */
export async function callOperation<Request, Response extends { readonly error: number; readonly message: string }>(
  parts: AdminParts,
  method: Method<Request, Response>,
  request: Sendable<Request>,
  options: CallOptions,
): Promise<Response> {
  const { response } = await sendRequest(parts, method, request, options, ({ error }) => isTransient(error));
  if (response.error === Errors.NONE) return response;
  throw new MoldauError(errorInfo(response.error).name, response.message, { isLocal: response.message !== '' });
}
