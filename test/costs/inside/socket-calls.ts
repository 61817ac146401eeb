import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import type { CopyCounter } from './copy-counter.ts';
import { intercept } from './intercept.ts';
import type { Tally } from './tally.ts';

/** The native handle below a `net.Socket`. Each call of its methods is one system call. */
interface Handle {
  readonly fd: number;
  readonly bytesRead: number;
  readonly bytesWritten: number;
  getsockname(into: Partial<AddressInfo>): number;
  getpeername(into: Partial<AddressInfo>): number;
}

const WRITES = ['writeBuffer', 'writev', 'writeUtf8String', 'writeLatin1String', 'writeAsciiString', 'writeUcs2String'];
const OTHERS = [
  'readStart',
  'readStop',
  'setNoDelay',
  'setKeepAlive',
  'getsockname',
  'getpeername',
  'shutdown',
  'close',
];

/** Counts the system calls of this process's TCP sockets. */
export class SocketCalls {
  readonly #handles = new Set<Handle>();
  readonly #plain: Pick<Handle, 'getsockname' | 'getpeername'>;

  static async watch(calls: Tally, copies: CopyCounter): Promise<SocketCalls> {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const prototype = Object.getPrototypeOf(Reflect.get(server, '_handle'));
    server.close();
    return new SocketCalls(prototype, calls, copies);
  }

  private constructor(prototype: Handle, calls: Tally, copies: CopyCounter) {
    this.#plain = { getsockname: prototype.getsockname, getpeername: prototype.getpeername };
    for (const name of [...WRITES, ...OTHERS])
      intercept(prototype, name, (call, [, data]) => {
        calls.add(WRITES.includes(name) ? 'socket write' : `socket ${name}`);
        if (WRITES.includes(name)) copies.written('a socket', [data].flat());
        return call();
      });
    intercept(prototype, 'useUserBuffer', (call, [target]) => {
      copies.receivesInto(target.buffer);
      return call();
    });
    const handles = this.#handles;
    const inherited = Object.getPrototypeOf(prototype);
    Object.defineProperty(prototype, 'onread', {
      set(this: Handle, onread: (memory?: ArrayBuffer) => Uint8Array | undefined) {
        handles.add(this);
        const counted = (memory?: ArrayBuffer) => {
          calls.add('socket read');
          if (memory !== undefined) copies.receivesInto(memory);
          const target = onread.call(this, memory);
          if (target !== undefined) copies.receivesInto(target.buffer);
          return target;
        };
        Reflect.set(inherited, 'onread', counted, this);
      },
    });
  }

  /** The bytes that all sockets have transferred, or undefined while some are in flight between two of them. */
  get traffic(): number | undefined {
    const ends = new Map<string, Handle>();
    for (const handle of this.#handles) {
      const [own, peer]: Partial<AddressInfo>[] = [{}, {}];
      if (handle.fd < 0) this.#handles.delete(handle);
      else if (this.#plain.getsockname.call(handle, own!) === 0 && this.#plain.getpeername.call(handle, peer!) === 0)
        ends.set(`${own!.port} ${peer!.port}`, handle);
    }
    let traffic = 0;
    for (const [ports, { bytesRead, bytesWritten }] of ends) {
      const other = ends.get(ports.split(' ').reverse().join(' '));
      if (other !== undefined && other.bytesRead !== bytesWritten) return undefined;
      traffic += bytesRead + bytesWritten;
    }
    return traffic;
  }
}
