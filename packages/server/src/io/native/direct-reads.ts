// Reading a connection straight into the receiver's memory saves a buffer and a copy for each read. Node's option `onread` does
// that only for sockets that connect, so both functions here use private fields. `probeDirectReads` tests them at startup.
import { Socket, type SocketConstructorOpts } from 'node:net';
import type { ByteReceiver } from '@moldau/core';
import { deliver } from '@moldau/rpc/grpc';

/** The transports whose self-test has passed in this process. Other connections are read through `data` events. */
export const directReads = { plaintext: false, tls: false };

/**
 * Shared buffers for a socket's first direct read. Node picks that buffer before the receiver has consumed the bytes
 * that were buffered earlier, so it cannot be the receiver's own.
 */
const firstRooms = { plaintext: Buffer.allocUnsafeSlow(64 * 1024), tls: Buffer.allocUnsafeSlow(16 * 1024) };

/** Moves the connection to a new socket, which it returns. The old socket remains without a handle, and each closes the other. */
export function readPlaintextInto(accepted: Socket, receiver: ByteReceiver): Socket {
  const owner = accepted as unknown as { _handle: SocketConstructorOpts['handle'] };
  const options = {
    handle: owner._handle,
    highWaterMark: accepted.writableHighWaterMark,
    onread: onread(receiver, firstRooms.plaintext),
  };
  owner._handle = undefined;
  const socket = new Socket(options);
  socket.on('error', () => {}); // the close event handles the failure
  socket.once('close', () => accepted.destroy());
  accepted.once('close', () => socket.destroy());
  return socket;
}

/** Sets on a TLS socket the fields that `onread` would set, and returns the same socket. */
export function readTlsInto(socket: Socket, receiver: ByteReceiver): Socket {
  const inner = socket as unknown as Record<symbol, unknown> & { _handle: { useUserBuffer(bytes: Buffer): void } };
  const { buffer, callback } = onread(receiver, firstRooms.tls);
  const symbols = Object.getOwnPropertySymbols(socket);
  for (const [name, value] of Object.entries({ kBuffer: buffer(), kBufferGen: buffer, kBufferCb: callback })) {
    const symbol = symbols.find(({ description }) => description === name);
    if (symbol === undefined)
      throw new Error(`direct socket reads are unavailable: in this Node version, sockets have no field ${name}`);
    inner[symbol] = value;
  }
  inner._handle.useUserBuffer(buffer());
  return socket;
}

function onread(receiver: ByteReceiver, firstRoom: Buffer) {
  let room: Buffer = firstRoom;
  return {
    buffer: () => room,
    callback: (bytes: number) => {
      if (room === firstRoom) deliver(firstRoom.subarray(0, bytes), receiver);
      else receiver.arrived(bytes);
      room = receiver.room;
      return true;
    },
  };
}
