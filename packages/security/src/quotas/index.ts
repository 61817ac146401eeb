export * from './quota.ts';
export * from './quota-entity.ts';
