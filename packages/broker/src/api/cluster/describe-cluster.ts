import { Errors, errorInfo } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import { advertisedEndpoint } from '../advertised-endpoint.ts';
import type { ApiBroker } from '../api-broker.ts';
import { allOperations } from '../security/authorized-operations.ts';
import { controllerFor } from './metadata.ts';

const BROKERS = 1;
const CONTROLLERS = 2;

/** Describes the brokers and the controller (KIP-700). Fenced brokers are included on request (KIP-1073). */
export function describeCluster(broker: ApiBroker): ApiHandler<'describeCluster'> {
  return apiHandler('describeCluster', (request, { requester }, reply) => {
    const { clusterId, image } = broker;
    const { endpointType } = request;
    if (endpointType !== BROKERS) {
      const errorCode =
        endpointType === CONTROLLERS ? Errors.MISMATCHED_ENDPOINT_TYPE : Errors.UNSUPPORTED_ENDPOINT_TYPE;
      const errorMessage = errorInfo(errorCode).meaning;
      return reply({ throttleTimeMs: 0, errorCode, errorMessage, clusterId: '', brokers: [] });
    }
    const brokers = [...image.brokers.values()].flatMap((registration) => {
      const { id: brokerId, rack = null, fenced: isFenced } = registration;
      const endpoint =
        isFenced && !request.includeFencedBrokers ? undefined : advertisedEndpoint(registration, requester, broker);
      return endpoint === undefined ? [] : [{ brokerId, ...endpoint, rack, isFenced }];
    });
    reply({
      throttleTimeMs: 0,
      errorCode: Errors.NONE,
      clusterId,
      controllerId: controllerFor(broker),
      brokers,
      ...(request.includeClusterAuthorizedOperations && { clusterAuthorizedOperations: allOperations.cluster }),
    });
  });
}
