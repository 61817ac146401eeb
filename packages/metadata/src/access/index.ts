export * from './access-rule.ts';
export { authorizeConfigResource, controllerRules, type ForwardedName } from './controller-rules.ts';
export { authorizerOptions, imageAuthorizer } from './image-authorizer.ts';
export { operationNeeded } from './operations-rule.ts';
