// The schema registry, with Confluent's REST API. Start with registry-api.ts. A read comes from the state in memory. A
// write is checked against that state, and committed to the registry's topic, which every serving node follows. Schemas
// are parsed and compared in a worker process (run-schema-task.ts), by schema-formats/src/. Error codes:
// registry-error.ts. The quota of changes: change-quota.ts. The dry run of `schemas copy`: import-preview.ts.
//
// api/    Registering, looking up and testing a schema: registration-routes.ts. Its references, and the versions that
//         it matches or is compared with: candidate.ts. Also read-routes.ts, deletion-routes.ts, and
//         setting-routes.ts for compatibility levels and modes. Parameters: read-input.ts. ACLs: permissions.ts.
// store/  schema-writer.ts commits entries (entries.ts), and schema-log.ts reads them into registry-state.ts.

export { RegistryApi } from './registry-api.ts';
export { errorResponse } from './registry-error.ts';
export * from './registry-node.ts';
export * from './schema-tasks.ts';
