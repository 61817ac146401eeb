export * from './access-rule.ts';
export { controllerRules, demandSettings, type ForwardedName } from './controller-rules.ts';
export { authorizerOptions, imageAuthorizer } from './image-authorizer.ts';
