// RegionSender, SocketOutlet and SystemPages together, on real files and sockets.
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls, createServer as createTlsServer } from 'node:tls';
import { defaultConfiguration, type FileHandle, type FileRegion, type IoError, type Part } from '@moldau/core';
import { collectGarbage, WAIT } from '@moldau/test-kit';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { type Outlet, RegionSender, RegionTraffic } from '../../region-sender.ts';
import { SHARED_KEY } from '../../testing/pre-shared-key.ts';
import { systemFilesWith } from '../disk/file-system.ts';
import { libc } from '../native/libc.ts';
import { probeNativeCalls } from '../native/probe-native-calls.ts';
import { Port } from './port.ts';
import { regionTraffic } from './socket-outlet.ts';
import { byteStreamOf } from './socket-stream.ts';

const MiB = 1024 * 1024;
/** More than the buffers of a connection hold. */
const contents = randomBytes(24 * MiB);
const folder = mkdtempSync(join(tmpdir(), 'moldau-regions-'));
const hasSendfile = process.platform === 'linux';
const ports: Port[] = [];
const files: FileHandle[] = [];
const probed = await probeNativeCalls(defaultConfiguration(), folder);
let file: FileHandle;

async function fileOf(name: string, bytes: Buffer, pageCache = probed.pageCache): Promise<FileHandle> {
  writeFileSync(join(folder, name), bytes);
  files.push(await systemFilesWith(pageCache).open(join(folder, name), 'write'));
  return files.at(-1)!;
}

beforeAll(async () => {
  file = await fileOf('contents', contents);
});
afterEach(() => {
  for (const port of ports.splice(0)) port.destroy();
});
afterAll(async () => {
  for (const each of files) await each.close();
  rmSync(folder, { recursive: true });
});

/** Of a file that holds no batches. */
class PlainRegion implements FileRegion {
  readonly file: FileHandle;
  readonly position: number;
  readonly length: number;
  holds = 0;
  isChecked = true;
  failure: IoError | null = null;

  constructor(position: number, length: number, of = file) {
    this.file = of;
    this.position = position;
    this.length = length;
  }

  hold(): void {
    this.holds++;
  }

  release(): void {
    expect(this.holds--).toBeGreaterThan(0);
  }

  isSound(): boolean {
    expect(this.holds).toBeGreaterThan(0);
    return this.isChecked;
  }

  copyBytes(skipped: number): number {
    return Math.min(this.length - skipped, 200_000);
  }

  copy(...[skipped, memory, done]: Parameters<FileRegion['copy']>): void {
    const length = this.copyBytes(skipped);
    const bytes = memory(length).subarray(0, length);
    this.file.read(bytes, this.position + skipped, (_, bytesRead) =>
      done(bytesRead < length ? { code: 'EBADMSG', message: 'too short' } : this.failure, bytes),
    );
  }
}

function bytesOf(parts: readonly Part[]): Buffer {
  const inFile = ({ position, length }: PlainRegion) => contents.subarray(position, position + length);
  return Buffer.concat(parts.map((part) => (part instanceof PlainRegion ? inFile(part) : (part as Uint8Array))));
}

/** The client reads nothing before `readAll`. */
async function open(hasTls = false) {
  const port = await Port.bind({ host: '127.0.0.1', port: 0 }, 'listeners', 50);
  ports.push(port);
  const accepted = new Promise<Socket>((resolve) => {
    const secure = createTlsServer(SHARED_KEY, (socket) => resolve(socket.on('error', () => {})));
    port.serve(hasTls ? (socket) => secure.emit('connection', socket) : resolve);
  });
  const address = { port: port.port, host: '127.0.0.1' };
  const client = (hasTls ? connectTls({ ...address, ...SHARED_KEY }) : connect(address)).on('error', () => {});
  const stream = byteStreamOf(await accepted);
  const drained = vi.fn();
  const closing = new Promise<void>((closed) => {
    stream.receive({ room: Buffer.alloc(10), arrived() {}, drained, closed });
  });
  const readAll = async (between = () => {}) => {
    const chunks: Buffer[] = [];
    client.on('data', (chunk: Buffer) => {
      chunks.push(chunk);
      between();
    });
    await once(client, 'close').catch(() => {});
    return Buffer.concat(chunks);
  };
  return { client, stream, drained, closing, readAll };
}

/** Returns the bytes sent since then. */
function counting() {
  const { sendfileBytes, copiedBytes } = regionTraffic;
  return () => ({
    sendfile: regionTraffic.sendfileBytes - sendfileBytes,
    copied: regionTraffic.copiedBytes - copiedBytes,
  });
}

describe.each([
  ['sound regions', true, false],
  ['regions that have to be copied', false, false],
  ['sound regions under TLS', true, true],
  ['regions under TLS that have to be checked', false, true],
])('%s', (_, isChecked, hasTls) => {
  const region = (position: number, length: number) => Object.assign(new PlainRegion(position, length), { isChecked });

  test('keep their place among buffers, small and large, and an end waits for them', async () => {
    const { stream, readAll } = await open(hasTls);
    const regions = [region(7, 100), region(0, 9 * MiB), region(MiB + 1, 40_000), region(5, 1), region(3, 7 * MiB)];
    const writes = [
      [Buffer.from('first'), regions[0]!],
      [randomBytes(8 * MiB)],
      [regions[1]!, regions[2]!, Buffer.alloc(0), Buffer.from('between'), regions[3]!],
      [Buffer.from('plain')],
      [regions[4]!, Buffer.from('last')],
    ];
    for (const parts of writes) stream.write(parts);
    stream.end();
    expect((await readAll()).equals(bytesOf(writes.flat()))).toBe(true);
    expect(regions.map(({ holds }) => holds)).toEqual([0, 0, 0, 0, 0]);
  });

  test('wait for a client that does not read, and `drained` comes once, when all has left', async () => {
    const { stream, drained, readAll } = await open(hasTls);
    const large = region(0, contents.length);
    expect(stream.write([randomBytes(2 * MiB), large, Buffer.from('end')])).toBe(false);
    expect(stream.write([Buffer.from('more')])).toBe(false);
    expect([large.holds, drained.mock.calls.length]).toEqual([1, 0]);
    drained.mockImplementation(() => {
      stream.write([Buffer.from(` ${large.holds} held`)]);
      stream.end();
    });
    expect(String((await readAll()).subarray(2 * MiB + contents.length))).toBe('endmore 0 held');
    expect(drained).toHaveBeenCalledOnce();
  });

  test.each(['client', 'stream'] as const)('are released when the %s breaks the connection', async (who) => {
    const all = await open(hasTls);
    const regions = [region(0, contents.length), region(0, MiB)];
    all.stream.write(regions);
    await once(all.client, 'readable');
    all[who].destroy();
    await all.closing;
    expect(all.stream.write([regions[1]!])).toBe(false);
    expect(regions.map(({ holds }) => holds)).toEqual([0, 0]);
    expect(all.drained).not.toHaveBeenCalled();
  });

  test('reach several slow clients whole while the collector runs', async () => {
    const clients = await Promise.all([0, 1, 2].map(() => open(hasTls)));
    let chunks = 0;
    const reading = clients.map(async ({ client, stream, readAll }, index) => {
      stream.write([region(index, 12 * MiB)]);
      stream.end();
      const bytes = await readAll(() => {
        if (++chunks % 50 === 0) collectGarbage();
        client.pause();
        setImmediate(() => client.resume());
      });
      return bytes.equals(contents.subarray(index, index + 12 * MiB));
    });
    expect(await Promise.all(reading)).toEqual([true, true, true]);
  });

  test('of a file that has become shorter end the connection', async () => {
    const short = new PlainRegion(0, MiB, await fileOf(`short-${isChecked}-${hasTls}`, contents.subarray(0, MiB)));
    short.isChecked = isChecked;
    truncateSync(short.file.path, MiB / 2);
    const { stream, readAll, closing } = await open(hasTls);
    stream.write([short, Buffer.from('never')]);
    const bytes = await readAll();
    await closing;
    expect(bytes.length).toBeLessThanOrEqual(MiB / 2);
    expect([bytes.equals(contents.subarray(0, bytes.length)), short.holds]).toEqual([true, 0]);
  });
});

describe.runIf(hasSendfile)('sendfile', () => {
  test('takes at once what fits', async () => {
    const { stream, drained, readAll } = await open();
    const left = counting();
    expect(stream.write([Buffer.from('head'), new PlainRegion(0, 10_000), Buffer.from('tail')])).toBe(true);
    expect(left()).toEqual({ sendfile: 10_000, copied: 0 });
    stream.end();
    expect((await readAll()).length).toBe(10_008);
    expect(drained).not.toHaveBeenCalled();
  });

  test('yields to the event loop within a large response, even if the socket has space', () => {
    const turns: number[][] = [[]];
    const waiting: (() => void)[] = [];
    const endless: Outlet = {
      isIdle: true,
      write: () => true,
      writeThen: (_, left) => left(),
      sendPages(_pages, _position, length) {
        turns.at(-1)!.push(length / 1024);
        return length;
      },
      yieldThen: (goOn) => waiting.push(goOn),
      break() {},
    };
    const drained = vi.fn();
    const regions = [100, 100, 100, 1100, 40].map((kibibytes) => new PlainRegion(0, kibibytes * 1024));
    expect(new RegionSender(endless, new RegionTraffic(), drained).write(regions)).toBe(false);
    for (const goOn of waiting) {
      turns.push([]);
      goOn();
    }
    expect(turns).toEqual([[100, 100, 100], [512], [512], [76, 40]]);
    expect(regions.map(({ holds }) => holds)).toEqual([0, 0, 0, 0, 0]);
    expect(drained).toHaveBeenCalledOnce();
  });

  test('carries nearly all, though the socket is full again and again', async () => {
    const { stream, readAll } = await open();
    const left = counting();
    stream.write([new PlainRegion(0, contents.length)]);
    stream.end();
    await vi.waitFor(() => expect(left().copied).toBeGreaterThan(0), WAIT);
    expect((await readAll()).equals(contents)).toBe(true);
    expect(left().sendfile).toBeGreaterThan(0.95 * contents.length);
  });

  test.each([null, { code: 'EBADMSG', message: 'damaged' }])(
    'stops where a region is no longer sound: %j',
    async (failure) => {
      const { stream, readAll } = await open();
      const left = counting();
      const region = new PlainRegion(0, contents.length);
      stream.write([region]);
      const { sendfile } = left();
      Object.assign(region, { isChecked: false, failure });
      stream.end();
      const bytes = await readAll();
      expect(left().sendfile).toBe(sendfile);
      expect(bytes.equals(contents.subarray(0, bytes.length))).toBe(true);
      expect(bytes.length === contents.length).toBe(failure === null);
    },
  );

  test('both page-cache queries detect evicted pages without loading them', async ({ skip }) => {
    const dropped = await fileOf('dropped', contents);
    const mapped = await systemFilesWith({ libc: libc(), query: 'mincore' }).open(dropped.path, 'read');
    files.push(mapped);
    await new Promise((done) => dropped.fdatasync(done));
    const query = (from: number, to: number) =>
      [dropped, mapped].map(({ pages }) => pages!.has(from * MiB + 1, (to - from) * MiB - 2));
    expect(query(0, 24)).toEqual([true, true]);
    skip(String(execFileSync('stat', ['-f', '-c', '%T', folder])).includes('tmpfs'), 'these files are in memory only');
    execFileSync('dd', [`if=${dropped.path}`, 'iflag=nocache', 'bs=2M', 'skip=10', 'count=0', 'status=none']);
    for (let again = 0; again < 2; again++) {
      expect([query(0, 20), query(0, 24), query(22, 23)]).toEqual([
        [true, true],
        [false, false],
        [false, false],
      ]);
    }
  });
});

test('small buffers under TLS may be reused as soon as `whenSent` reports it, although the socket has not taken them', async () => {
  const { stream, readAll } = await open(true);
  const memory = Buffer.from(contents);
  for (let at = 0; at < memory.length; at += 50_000) {
    const buffer = memory.subarray(at, at + 50_000);
    stream.write([buffer]);
    stream.whenSent!(() => buffer.fill(0));
  }
  stream.end();
  expect([(await readAll()).equals(contents), memory.equals(Buffer.alloc(memory.length))]).toEqual([true, true]);
});

test.each([
  ['buffers', false],
  ['a region', false],
  ['buffers', true],
  ['a region', true],
])('memory behind %s may be reused as soon as `whenSent` reports it (TLS: %s)', async (first, hasTls) => {
  const { stream, readAll } = await open(hasTls);
  const memory = Buffer.from(contents);
  const parts = [first === 'buffers' ? contents : new PlainRegion(0, contents.length), memory];
  const expected = bytesOf(parts);
  const sent = vi.fn(() => void memory.fill(0));
  stream.write(parts);
  stream.whenSent!(sent);
  expect(sent).not.toHaveBeenCalled();
  stream.end();
  expect((await readAll()).equals(expected)).toBe(true);
  expect(sent).toHaveBeenCalledOnce();
});
