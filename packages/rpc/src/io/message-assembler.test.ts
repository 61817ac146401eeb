import { StreamDecoder as GrpcDecoder } from '@grpc/grpc-js/build/src/stream-decoder.js';
import { expect, test } from 'vitest';
import { MessageAssembler, type StreamDecoder } from './message-assembler.ts';

function framed(bytes: number, isCompressed = false): Buffer {
  const message = Buffer.from(Array.from({ length: 5 + bytes }, (_, index) => index + bytes));
  message[0] = isCompressed ? 1 : 0;
  message.writeUInt32BE(bytes, 1);
  return message;
}

const messages = [framed(40), framed(0), framed(23, true), framed(1), framed(60)];
const data = Buffer.concat(messages);

test.each([0, 10, 30])(
  'messages stay whole in pieces of any size, if buffers are allocated after %i bytes',
  (after) => {
    for (let pieceBytes = 1; pieceBytes <= data.length; pieceBytes++) {
      const decoder = new GrpcDecoder(-1) as unknown as StreamDecoder;
      const assembler = new MessageAssembler(decoder);
      const decoded: Buffer[] = [];
      for (let start = 0; start < data.length; start += pieceBytes) {
        decoded.push(...assembler.write(data.subarray(start, start + pieceBytes)));
        const { readMessageSize: size, readMessageRemaining: lacking } = decoder;
        if (lacking > 0 && size - lacking < after) continue;
        if (lacking > 0) assembler.allocate();
        expect(decoder.readPartialMessage).toEqual([]);
      }
      expect(decoded).toEqual(messages);
    }
  },
);
