import { ZERO_UUID } from '@moldau/core';
import { supportsOperations } from '@moldau/metadata';
import type { ApiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { forwarded } from '../forward-to-controller.ts';
import { authorizingDeadLetters } from '../share/authorize-dead-letters.ts';
import { checkingNodeSettings } from './check-node-settings.ts';
import { electLeaders } from './elect-leaders.ts';

const voterApis = ['addRaftVoter', 'removeRaftVoter', 'unregisterController'] as const;

/** The handlers that forward to the controller. Each callback builds the error response for when forwarding fails. */
export function controllerApis(broker: ApiBroker): ApiHandler[] {
  const handlers = [
    forwarded(broker, 'createTopics', (request, error) => ({
      throttleTimeMs: 0,
      topics: request.topics.map(({ name }) => ({ name, topicId: ZERO_UUID, configs: null, ...error })),
    })),
    forwarded(broker, 'deleteTopics', (request, error) => ({
      throttleTimeMs: 0,
      responses: [
        ...(request.topics ?? []).map(({ name, topicId }) => ({ name: name ?? null, topicId, ...error })),
        ...(request.topicNames ?? []).map((name) => ({ name, ...error })),
      ],
    })),
    forwarded(broker, 'createPartitions', (request, error) => ({
      throttleTimeMs: 0,
      results: request.topics.map(({ name }) => ({ name, ...error })),
    })),
    ...(['incrementalAlterConfigs', 'alterConfigs'] as const).map((name) =>
      authorizingDeadLetters(
        broker,
        checkingNodeSettings(
          broker,
          forwarded(broker, name, (request, error) => ({
            throttleTimeMs: 0,
            responses: request.resources.map(({ resourceType, resourceName }) => ({
              resourceType,
              resourceName,
              ...error,
            })),
          })),
        ),
      ),
    ),
    electLeaders(broker),
    forwarded(broker, 'alterPartitionReassignments', (_request, error) => ({
      throttleTimeMs: 0,
      responses: [],
      ...error,
    })),
    forwarded(broker, 'listPartitionReassignments', (_request, error) => ({ throttleTimeMs: 0, topics: [], ...error })),
    forwarded(broker, 'updateFeatures', (_request, error) => ({ throttleTimeMs: 0, results: [], ...error })),
    forwarded(broker, 'unregisterBroker', (_request, error) => ({ throttleTimeMs: 0, ...error })),
    ...(supportsOperations(broker.configuration) ? voterApis : []).map((name) =>
      forwarded(broker, name, (_request, error) => ({ throttleTimeMs: 0, ...error })),
    ),
  ];
  return handlers as unknown as ApiHandler[];
}
