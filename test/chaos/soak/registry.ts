import { SchemaLedger } from '../schemas/schema-ledger.ts';
import { SchemaLoad, verifiedVersions } from '../schemas/schema-load.ts';
import type { Finish, Soak } from './workload.ts';

/** The rate is low, because the registry keeps each id forever. */
const RACE_EVERY_MS = 10_000;

/** The races and checks of `schemas-registered`. */
export function startRegistry({ nodes, monitor, resources }: Soak): Finish {
  const ledger = new SchemaLedger();
  const load = resources.use(new SchemaLoad(nodes.registries, ledger, RACE_EVERY_MS));
  monitor.progress.watch('schemas', () => ledger.registrations);
  monitor.repeat('the registry', 1000, () => {
    if (load.violations.length > 0) throw new Error(load.violations[0]);
  });
  return async () => {
    await load.finish();
    // After this, no change that has timed out can take effect.
    const registry = nodes.http(nodes.measured.schemaRegistry!);
    await monitor.retry('the registry is read-only', () => registry.json('PUT /mode', { mode: 'READONLY' }));
    await verifiedVersions(nodes.registries, ledger);
  };
}
