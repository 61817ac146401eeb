export { RegistryApi } from './registry-api.ts';
export { errorResponse } from './registry-error.ts';
export * from './registry-node.ts';
export * from './schema-tasks.ts';
