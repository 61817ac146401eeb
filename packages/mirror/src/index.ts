export type { MirrorStatus, MirrorTotals } from './fetch/mirror-status.ts';
