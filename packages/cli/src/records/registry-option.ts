/** It has a file of its own, so that `produce` and `consume` load the registry's client only when they use it. */
export const registryOption = {
  'schema-registry': {
    type: 'string',
    describe: 'The schema registry, as http[s]://HOST:PORT,…',
    defaultDescription: '$MOLDAU_SCHEMA_REGISTRY_URL, or http://127.0.0.1:8081',
  },
} as const;
