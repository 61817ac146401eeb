export * from './precedence.ts';
export * from './quota.ts';
export { QuotaAccount } from './quota-account.ts';
export * from './quota-accounts.ts';
export * from './quota-entity.ts';
