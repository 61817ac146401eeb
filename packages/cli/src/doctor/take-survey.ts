import { setTimeout as sleep } from 'node:timers/promises';
import { Errors } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { Survey } from '@moldau/server';
import type { PeerAccess } from '@moldau/server/io';
import type { connectionOptions } from '../client/connect-options.ts';
import { openChannel } from '../grpc/open-channel.ts';

/** Resolves to the reports of all nodes, or to the reason why there are none. */
export type Surveyor = (forBundle: boolean) => Promise<Survey | string>;

/** The broker waits for the slowest node, which waits for the slowest voter. */
const TIMEOUT_MS = 14_000;
/** How long a leader may take to commit the records that it had at the first survey. */
const COMMIT_TIMEOUT_MS = 3000;
const RESURVEY_MS = 200;

export function surveyorAsNode(access: PeerAccess): Surveyor {
  return async (forBundle) => {
    const { surveyNodes } = await import('@moldau/server');
    return await surveyNodes(access, { addresses: access.knownAddresses, forBundle });
  };
}

/** Lets the first bootstrap server that responds collect the reports. */
export function surveyorAsClient(connection: Awaited<ReturnType<typeof connectionOptions>>): Surveyor {
  const { path, request, response } = methods.Diagnostics.Survey;
  const callAt = async (address: string, forBundle: boolean) => {
    const deadline = Date.now() + TIMEOUT_MS;
    const client = await openChannel(address, connection, deadline);
    try {
      const encode = () => Buffer.from(request.encode({ forBundle }));
      const call = client.makeBidiStreamRequest(path, encode, (bytes) => response.decode(bytes), { deadline });
      call.write({});
      call.end();
      for await (const { error, message, json } of call)
        return error === Errors.NONE ? (JSON.parse(json) as Survey) : (message as string);
      throw new Error('the call ended without a response');
    } finally {
      client.close();
    }
  };
  return async (forBundle) => {
    let reason = '';
    for (const address of connection.bootstrapServers) {
      const result = await callAt(address, forBundle).catch((error: Error) => error);
      if (!(result instanceof Error)) return result;
      reason = /UNIMPLEMENTED/.test(result.message) ? `${address} runs an older version` : result.message;
    }
    return reason;
  };
}

/** Returns the id of a quorum leader that does not commit the records that it had in `survey`. */
export async function stalledLeader(survey: Survey, surveyor: Surveyor): Promise<number | undefined> {
  const leaderIn = ({ nodes }: Survey, directoryId?: string) =>
    nodes.find(
      ({ report, discovered }) =>
        report?.role === 'leader' && discovered!.directoryId === (directoryId ?? discovered!.directoryId),
    )?.discovered;
  const before = leaderIn(survey);
  if (!before || before.highWatermark >= before.logEndOffset) return undefined;
  const deadline = performance.now() + COMMIT_TIMEOUT_MS;
  for (;;) {
    const isLast = performance.now() >= deadline;
    const again = await surveyor(false);
    const now = typeof again === 'string' ? undefined : leaderIn(again, before.directoryId);
    if (!now || now.highWatermark > before.highWatermark) return undefined;
    if (isLast) return now.nodeId;
    await sleep(RESURVEY_MS);
  }
}
