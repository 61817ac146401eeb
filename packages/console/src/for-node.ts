// What a node loads with its first visitor.

export { HttpError } from '@moldau/operations';
export { ConsoleApi, type HttpAnswer, type HttpRequest } from './console-api.ts';
export type { ConsoleNode, Logins } from './console-node.ts';
export { warmUpSdk } from './forwarding.ts';
export { SAFETY_HEADERS, tooLarge } from './guard.ts';
export { type ConsoleWorker, TASK_MS, type TaskName, type Tasks } from './worker-tasks.ts';
