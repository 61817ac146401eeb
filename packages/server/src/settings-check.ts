// Both sides of `NodeSettings.Check`, by which a broker learns whether nodes can load another keystore or truststore.
import type { CheckNodeSettings } from '@moldau/broker';
import { distinctBy, type StreamAcceptor } from '@moldau/core';
import { type ClusterImage, ResourceType } from '@moldau/metadata';
import type { CertificateReport } from '@moldau/operations';
import { type messages, methods, serveUnary } from '@moldau/rpc';
import { type CallPorts, callPeer } from './peer-call.ts';
import { knownNodes } from './recovery/log-contents.ts';

type SettingsChange = messages.peer.CheckSettingsRequest;

/** Returns the dynamic value of a setting of this node, if it has one. */
export type DynamicSetting = (name: string) => string | undefined;

/** The keystores and truststores of a node's listeners. */
export interface NodeKeys {
  certificates(): CertificateReport[];
  /** The certificates that the listener trusts, as text. */
  authorities(listener: string): string[];
  /** Whether the dynamic setting belongs to a listener that uses TLS. */
  uses(name: string): boolean;
  /** Why the listeners to which the `changed` settings belong cannot switch to `dynamic`, or undefined if they can. */
  faultOf(dynamic: DynamicSetting, changed: readonly string[]): string | undefined;
}

interface CheckedNode {
  readonly nodeId: number;
  readonly image: ClusterImage;
  readonly keys: NodeKeys | undefined;
}

const CHECK_TIMEOUT_MS = 5000;

/** A node's dynamic settings, as they are after `change`. A value for the node overrides the cluster-wide default. */
export function dynamicSettings(image: ClusterImage, nodeId: number, change?: SettingsChange): DynamicSetting {
  const valueIn = (scope: string, name: string) => {
    const stored = image.configs.of(ResourceType.BROKER, scope).get(name);
    if (change?.scope !== scope) return stored;
    return change.remove.includes(name) ? undefined : (change.set.get(name) ?? stored);
  };
  return (name) => valueIn(String(nodeId), name) ?? valueIn('', name);
}

export function settingsCheckService(node: CheckedNode): [path: string, acceptor: StreamAcceptor] {
  const { Check } = methods.NodeSettings;
  return [Check.path, serveUnary(Check, (change, _peer, reply) => reply({ reason: ownReason(node, change) ?? '' }))];
}

/**
 * A node that does not respond prevents new values, but not a removal, which may be what repairs it. A node of an older
 * version cannot check, and prevents nothing.
 */
export function settingsChecker(node: CheckedNode, ports: CallPorts): CheckNodeSettings {
  const reasonOf = async (id: number, address: string, change: SettingsChange) => {
    if (id === node.nodeId) return ownReason(node, change);
    const { error, response } = await callPeer(ports, address, methods.NodeSettings.Check, change, CHECK_TIMEOUT_MS);
    if (response !== undefined) return response.reason || undefined;
    if (error?.kind === 'unimplemented' || change.set.size === 0) return undefined;
    return `node ${id} does not respond, so it is unknown whether it can load the files; start it, and try again`;
  };
  return (change, done) => {
    const affected = distinctBy(knownNodes(node.image), ({ id }) => id).filter(
      ({ id }) => change.scope === '' || change.scope === String(id),
    );
    const reasons = affected.map(({ id, address }) => reasonOf(id, address, change));
    void Promise.all(reasons).then((all) => done(all.find((reason) => reason !== undefined)));
  };
}

function ownReason({ nodeId, image, keys }: CheckedNode, change: SettingsChange): string | undefined {
  if (keys === undefined) return undefined;
  const unused = change.scope === '' ? undefined : change.set.keys().find((name) => !keys.uses(name));
  if (unused !== undefined) return `${unused}: node ${nodeId} has no such listener with TLS; check the listener's name`;
  const fault = keys.faultOf(dynamicSettings(image, nodeId, change), [...change.set.keys(), ...change.remove]);
  return fault && `node ${nodeId} cannot apply the change: ${fault}`;
}
