import { nearestName } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';
import type { ServiceMethod } from './load-services.ts';

/**
 * Accepts `Admin.Metadata`, `Admin/Metadata` or the full path. Throws a CommandFailure that suggests the closest name.
 */
export function findMethod(methods: readonly ServiceMethod[], wanted: string): ServiceMethod {
  const name = wanted.split(/[./]/).slice(-2).join('.');
  const method = methods.find((method) => method.name === name);
  if (method !== undefined) return method;
  const nearest = nearestName(
    name,
    methods.map((method) => method.name),
  );
  const hint = nearest === undefined ? 'moldau grpc describe lists them' : `did you mean ${nearest}?`;
  throw new CommandFailure('rejected', `no gRPC method '${wanted}'; ${hint}`);
}
