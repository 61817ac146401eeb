// The entry point that a node loads on the first console request.

export { HttpError } from '@moldau/operations';
export { ConsoleApi, type HttpRequest, type HttpResponse } from './console-api.ts';
export type { ConsoleNode, Logins } from './console-node.ts';
export { warmUpSdk } from './forwarding.ts';
export { SECURITY_HEADERS, tooLarge } from './request-checks.ts';
export { type ConsoleWorker, TASK_MS, type TaskName, type Tasks } from './worker-tasks.ts';
