// Generated from protos/moldau/lane/v1 by scripts/generate.js; change it there.
import { message } from '../codec.ts';
import { method } from '../method.ts';

export interface OpenLaneRequest {
  /** its path: /moldau.client.v1.Data/Produce */
  method: string;
}
export const OpenLaneRequest = message<OpenLaneRequest>('OpenLaneRequest', [
  [1, 'method', 'string'],
]);

export interface OpenLaneResponse {
  /** 32 bytes, good for one lane to this port within 10 s */
  ticket: Buffer;
}
export const OpenLaneResponse = message<OpenLaneResponse>('OpenLaneResponse', [
  [1, 'ticket', 'bytes'],
]);

/**
 * A lane is a connection of its own for one stream of a method that carries records, without HTTP/2 (docs/reference/lane-protocol.md). Client
 * ports and peer ports serve this. Nobody needs it: the methods themselves are served as well.
 */
export const Lanes = {
  /**
   * One request and one answer. The node keeps the call open for as long as the lane lives, and the lane ends with it. A
   * call that ends without an answer offers no lane.
   */
  Open: method('/moldau.lane.v1.Lanes/Open', 'stream', OpenLaneRequest, OpenLaneResponse),
};
