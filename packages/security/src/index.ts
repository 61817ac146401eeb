export * from './rights/index.ts';
