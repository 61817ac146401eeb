import { isDeepStrictEqual } from 'node:util';
import { type Configuration, Errors, type NodeId } from '@moldau/core';
import { type MetadataRecord, metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import { type ClusterImage, controllerToRecord, isBanned, supersede } from '@moldau/metadata';
import { type Decision, respond, SUCCESS } from '../decision.ts';
import { type Member, runsElsewhere } from './quorum-members.ts';

/**
 * The records that make one controller registration agree with what that node announces, or undefined if all agree.
 * While two directories fetch with one id, the registered one keeps it.
 */
export function registrationChange(
  image: ClusterImage,
  members: readonly Member[],
  configuration: Configuration,
): MetadataRecord[] | undefined {
  for (const { id, directoryId, announcement, isFetching, isSuperseded } of members) {
    if (announcement === undefined || !isFetching || isBanned(image, id, directoryId)) continue;
    if (isSuperseded || runsElsewhere(image, id, announcement.address)) continue;
    const registered = image.controllers.get(id);
    const holder = members.find((other) => other.id === id && other.directoryId === registered?.directoryId);
    const isTaken = holder !== undefined && holder.silentMs <= configuration['broker.session.timeout.ms'];
    if (isTaken && holder.directoryId !== directoryId) continue;
    const { isController, ...registration } = announcement;
    // A broker's own registration decides which directory is the node's.
    const replaces = registered !== undefined && registered.directoryId !== directoryId && !image.brokers.has(id);
    if (isController && !isDeepStrictEqual(registered, registration))
      return [...supersede(image, id, replaces ? [registered.directoryId] : []), controllerToRecord(registration)];
    if (!isController && registered !== undefined) return [unregistration(id)];
  }
  return undefined;
}

/** Removes the registration of a standby that is gone for good. */
export function unregisterController(
  { controllerId }: RequestOf<'unregisterController'>,
  image: ClusterImage,
  members: readonly Member[],
): Decision<ResponseInputOf<'unregisterController'>> {
  const id = controllerId as NodeId;
  const reject = (errorCode: number, errorMessage: string) => respond({ throttleTimeMs: 0, errorCode, errorMessage });
  if (members.some((member) => member.id === id && member.isVoter))
    return reject(Errors.INVALID_REQUEST, `controller ${id} is a voter: remove it from the quorum first`);
  if (!image.controllers.has(id))
    return reject(Errors.CONTROLLER_ID_NOT_REGISTERED, `controller ${id} is not registered`);
  if (members.some((member) => member.id === id && member.isFetching))
    return reject(Errors.INVALID_REQUEST, `controller ${id} is running: stop it before you unregister it`);
  return respond({ throttleTimeMs: 0, ...SUCCESS }, { records: [unregistration(id)], reports: [] });
}

function unregistration(controllerId: NodeId): MetadataRecord {
  return metadataRecord('UnregisterControllerRecord', { controllerId });
}
