import type { Socket } from 'node:net';
import { type FilePages, joinAddress, type Logger, type MemoryBudget } from '@moldau/core';
import { type Outlet, RegionTraffic } from '../../region-sender.ts';
import { SystemPages } from '../disk/system-pages.ts';
import type { Libc } from '../native/libc.ts';
import { descriptorOf } from './descriptor.ts';
import { limitReceiveWindow } from './receive-window.ts';

/** Shared by all sockets of this process. */
export const regionTraffic = new RegionTraffic();

/** What the connections of a port share. A port for nodes has no budget. */
export interface PortResources {
  readonly memory?: MemoryBudget | undefined;
  readonly logger?: Pick<Logger, 'warn'>;
  /** Without it the receive window of a connection cannot be limited. */
  readonly socketOptions?: Libc | undefined;
}

/** Writes to a Node socket, and makes the native calls on its descriptor. */
export class SocketOutlet implements Outlet {
  socket: Socket;
  readonly #logger: PortResources['logger'];
  readonly #socketOptions: Libc | undefined;

  constructor(socket: Socket, { logger, socketOptions }: PortResources = {}) {
    this.#logger = logger;
    this.#socketOptions = socketOptions;
    this.socket = socket;
  }

  get isIdle(): boolean {
    return this.socket.writableLength === 0;
  }

  write(buffers: readonly Uint8Array[]): boolean {
    const { socket } = this;
    if (buffers.length === 1) return socket.write(buffers[0]!);
    socket.cork(); // one writev for all buffers
    let more = true;
    for (const buffer of buffers) more = socket.write(buffer);
    socket.uncork();
    return more;
  }

  writeThen(bytes: Uint8Array, written: () => void): void {
    // Node also reports a write as done if the socket was destroyed meanwhile.
    this.socket.write(bytes, (error) => {
      if (!error && !this.socket.destroyed) written();
    });
  }

  limitReceiveWindow(bytes: number | undefined): void {
    if (this.#socketOptions !== undefined) limitReceiveWindow(this.#socketOptions, this.socket, bytes);
  }

  sendPages(pages: FilePages, position: number, length: number): number | undefined {
    const descriptor = descriptorOf(this.socket);
    const canSend = descriptor >= 0 && this.socket.writable && pages instanceof SystemPages;
    return canSend ? pages.sendTo(descriptor, position, length) : undefined;
  }

  yieldThen(resume: () => void): void {
    setImmediate(resume);
  }

  logEviction(reason: string): void {
    const { remoteAddress = '', remotePort = 0 } = this.socket;
    this.#logger?.warn(`client ${joinAddress(remoteAddress, remotePort)} ${reason}; connection closed`);
  }

  break(): void {
    this.socket.destroy();
  }
}
