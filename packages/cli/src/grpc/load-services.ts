import { globSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { type AnyDefinition, loadSync, type MethodDefinition } from '@grpc/proto-loader';
import { installation } from '../installation.ts';

export interface ServiceMethod {
  /** Such as `Admin.Metadata`. The name is unique without its package. */
  readonly name: string;
  readonly definition: MethodDefinition<object, object>;
}

/** Everything the `.proto` files of this version declare. */
export interface Services {
  readonly methods: readonly ServiceMethod[];
  readonly definitions: Readonly<Record<string, AnyDefinition>>;
}

const folder = fileURLToPath(new URL('protos', installation));

/** Loads the `.proto` files for use with JSON: camel-case names, bytes as base64, and defaults for omitted fields. */
export function loadServices(): Services {
  const files = globSync('**/*.proto', { cwd: folder }).sort();
  const definitions = loadSync(files, { includeDirs: [folder], longs: Number, bytes: String, defaults: true });
  const methods = Object.entries(definitions).flatMap(([service, definition]) =>
    'format' in definition
      ? []
      : Object.entries(definition).map(([method, definition]) => ({
          name: `${service.replace(/.*\./, '')}.${method}`,
          definition,
        })),
  );
  return { methods, definitions };
}
