import type { NodeReport, Survey, SurveyedNode } from '@moldau/operations';
import { messages, methods } from '@moldau/rpc';
import { type CallPorts, callPeer } from '../peer-call.ts';

export interface SurveyOptions {
  /** The peer addresses to begin with. */
  readonly addresses: readonly string[];
  readonly forBundle: boolean;
  /** The surveying node itself, which may be unable to reach its own advertised address. */
  readonly local?: SurveyedNode;
}

const DISCOVER_TIMEOUT_MS = 2000;
/** A node first calls the other voters, and may have to read its metadata log. */
const REPORT_TIMEOUT_MS = 8000;

/** Collects the reports of the given nodes and of all nodes that they know. It never rejects. */
export async function surveyNodes(ports: CallPorts, { addresses, forBundle, local }: SurveyOptions): Promise<Survey> {
  const nodes: SurveyedNode[] = [];
  const silent = new Map<string, number | null>();
  const visited = new Set(['', local?.discovered?.peerAddress]);
  let wantsImage = forBundle && local === undefined;
  const visitKnown = async ({ discovered, report }: SurveyedNode) => {
    const known = [...(discovered?.voters ?? []), ...(report?.knownNodes ?? [])];
    await Promise.all(known.map(({ address, id }) => visit(address, id)));
  };
  const visit = async (address: string, id: number | null): Promise<void> => {
    if (id !== null && silent.has(address)) silent.set(address, id);
    if (visited.has(address)) return;
    visited.add(address);
    const request = messages.peer.DiscoverRequest.create({});
    const { error, response: discovered } = await callPeer(
      ports,
      address,
      methods.Discovery.Discover,
      request,
      DISCOVER_TIMEOUT_MS,
    );
    if (error?.kind === 'unimplemented') return void nodes.push({ address, discovered: null, report: null });
    if (discovered === undefined || discovered.isClientPort) return void silent.set(address, id);
    const { directoryId } = discovered;
    if (directoryId !== '' && nodes.some((node) => node.discovered?.directoryId === directoryId)) return;
    const index = nodes.push({ address, discovered, report: null }) - 1;
    // A node of another cluster may have taken over an address. Its data is not this operator's to see.
    if (discovered.clusterId !== (nodes[0]!.discovered?.clusterId ?? discovered.clusterId)) return;
    const wanted = { withDetails: forBundle, withImage: wantsImage && discovered.isMember };
    wantsImage &&= !wanted.withImage;
    const { response } = await callPeer(ports, address, methods.Diagnosis.Report, wanted, REPORT_TIMEOUT_MS);
    nodes[index] = { address, discovered, report: response ? (JSON.parse(response.json) as NodeReport) : null };
    await visitKnown(nodes[index]);
  };
  if (local !== undefined) {
    nodes.push(local);
    await visitKnown(local);
  }
  const [first = '', ...rest] = addresses;
  await visit(first, null);
  await Promise.all(rest.map((address) => visit(address, null)));
  return { nodes, silent: Array.from(silent, ([address, id]) => ({ id, address })) };
}
