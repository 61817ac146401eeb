import { MoldauError } from '@moldau/core';
import { MessageCodec } from './message-codec.ts';
import { MessageReader } from './message-reader.ts';
import { MessageWriter } from './message-writer.ts';
import { array, bytes, type Fields, int32, type Message, type MessageInput, string } from './schema.ts';

// The consumer protocol of classic groups. Each member sends its subscription in JoinGroup, and the group leader sends
// every member's assignment in SyncGroup. The group protocol treats both as opaque bytes.

const topicPartitions = { topic: string(), partitions: array(int32()) };

const subscription = new MessageCodec(
  {
    topics: array(string()),
    userData: bytes({ nullable: true, default: null }),
    ownedPartitions: array(topicPartitions, { from: 1, ignorable: true }),
    generationId: int32({ from: 2, default: -1, ignorable: true }),
    rackId: string({ from: 3, nullable: true, default: null, ignorable: true }),
  },
  undefined,
);
const assignment = new MessageCodec(
  { assignedPartitions: array(topicPartitions), userData: bytes({ nullable: true, default: null }) },
  undefined,
);
/** The latest known version. Later versions only append fields, which readers may ignore. */
const NEWEST = 3;

/** The version that the sender used. The assignment for a member must not have a later one. */
interface Versioned {
  readonly version: number;
}
export type Subscription = Message<typeof subscription.fields> & Versioned;
export type Assignment = Message<typeof assignment.fields> & Versioned;

/** Returns undefined if the bytes are not a valid subscription. Members can send arbitrary metadata. */
export function readSubscription(message: Buffer): Subscription | undefined {
  return read(subscription, message) ?? readMislabeled(message);
}

/** KafkaJS before 2.2.2 writes the fields of version 0, and labels them as version 1. */
function readMislabeled(message: Buffer): Subscription | undefined {
  if (message.length < 2 || message.readInt16BE() !== 1) return undefined;
  const relabeled = Buffer.from(message).fill(0, 0, 2);
  const found = read(subscription, relabeled);
  // Further bytes would be the damaged list of the partitions that the member still owns.
  return found && writeSubscription(found, 0).length === message.length ? found : undefined;
}

export function writeSubscription(value: MessageInput<typeof subscription.fields>, version: number): Buffer {
  return write(subscription, value, version);
}

/** Returns undefined if the bytes are not a valid assignment, such as the empty one of an unassigned member. */
export function readAssignment(message: Buffer): Assignment | undefined {
  return read(assignment, message);
}

export function writeAssignment(value: MessageInput<typeof assignment.fields>, version: number): Buffer {
  return write(assignment, value, version);
}

function read<F extends Fields>(codec: MessageCodec<F>, message: Buffer): (Message<F> & Versioned) | undefined {
  try {
    const reader = new MessageReader(message);
    const version = reader.int16();
    if (version < 0) return undefined;
    return { ...codec.read(reader, Math.min(version, NEWEST)), version };
  } catch (error) {
    if (error instanceof MoldauError) return undefined;
    throw error;
  }
}

function write<F extends Fields>(codec: MessageCodec<F>, value: MessageInput<F>, version: number): Buffer {
  const known = Math.min(version, NEWEST);
  const writer = new MessageWriter();
  writer.int16(known);
  codec.write(writer, known, value);
  return writer.finish();
}
