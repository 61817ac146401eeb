export {
  MirrorManager,
  type MirrorMethodName,
  type MirrorRequest,
  type MirrorResponse,
} from './admin/mirror-manager.ts';
export { MirrorFetchers } from './fetch/mirror-fetchers.ts';
export type { MirrorStatus } from './fetch/mirror-status.ts';
export { MirrorError } from './mirror-error.ts';
export type { MirrorGroups } from './mirror-host.ts';
export { MirrorSources } from './source/mirror-sources.ts';
