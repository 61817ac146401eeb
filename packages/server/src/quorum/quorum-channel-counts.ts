import type { Codec, Method } from '@moldau/rpc';

/** Counts the Raft requests and responses of this node since its start, for monitoring. */
export class QuorumChannelCounts {
  readonly requests = { messages: 0, bytes: 0 };
  readonly responses = { messages: 0, bytes: 0 };

  /** Wraps a method so that its messages and bytes are counted. */
  counting<Request, Response>(method: Method<Request, Response>): Method<Request, Response> {
    const { path, kind, request, response } = method;
    return { path, kind, request: counted(request, this.requests), response: counted(response, this.responses) };
  }
}

function counted<Message>(codec: Codec<Message>, counts: { messages: number; bytes: number }): Codec<Message> {
  const count = <Parts extends readonly { readonly length: number }[]>(parts: Parts) => {
    counts.messages++;
    for (const { length } of parts) counts.bytes += length;
    return parts;
  };
  return {
    name: codec.name,
    fields: codec.fields,
    create: (fields) => codec.create(fields),
    encode: (message) => count([codec.encode(message)])[0]!,
    encodeParts: (message) => count(codec.encodeParts(message)),
    decode: (bytes) => codec.decode(count([bytes])[0]!),
    decodeRequest: (bytes) => codec.decodeRequest(count([bytes])[0]!),
  };
}
