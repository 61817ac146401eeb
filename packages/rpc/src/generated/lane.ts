// Generated from protos/moldau/lane/v1 by scripts/generate.js; change it there.
import { message } from '../codec.ts';
import { method } from '../method.ts';

export interface OpenLaneRequest {
  /** the method's path, such as /moldau.client.v1.Data/Produce */
  method: string;
}
export const OpenLaneRequest = message<OpenLaneRequest>('OpenLaneRequest', [
  [1, 'method', 'string'],
]);

export interface OpenLaneResponse {
  /** 32 bytes, valid for one lane to this port within 10 s */
  ticket: Buffer;
}
export const OpenLaneResponse = message<OpenLaneResponse>('OpenLaneResponse', [
  [1, 'ticket', 'bytes'],
]);

/**
 * A lane is a dedicated TCP connection for one record stream, without HTTP/2 (docs/reference/lane-protocol.md). Client
 * ports and peer ports serve it. Lanes are optional, because the same methods are also served over gRPC.
 */
export const Lanes = {
  /**
   * One request and one response. The node keeps the call open while the lane is open, and the lane closes with the
   * call. If the call ends without a response, no lane is available.
   */
  Open: method('/moldau.lane.v1.Lanes/Open', 'stream', OpenLaneRequest, OpenLaneResponse),
};
