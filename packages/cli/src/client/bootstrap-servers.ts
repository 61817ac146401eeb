import { CommandFailure } from '../command-failure.ts';

/**
 * Returns the brokers from the first of `--bootstrap`, `bootstrap.servers` and `MOLDAU_BOOTSTRAP` that is set, or
 * localhost.
 */
export async function bootstrapServers(option?: string, configured?: readonly string[]): Promise<string[]> {
  const sources = [
    ['--bootstrap', option],
    ['bootstrap.servers', configured?.join(',')],
    ['MOLDAU_BOOTSTRAP', process.env.MOLDAU_BOOTSTRAP || undefined],
  ] as const;
  const [source, text = '127.0.0.1:9092'] = sources.find(([, text]) => text !== undefined) ?? [];
  const { bootstrapAddresses } = await import('@moldau/client');
  try {
    return bootstrapAddresses(text);
  } catch (error) {
    throw new CommandFailure('usage', `${source} '${text}': ${(error as { hint: string }).hint}`);
  }
}
