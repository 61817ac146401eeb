const IPV4 = /^\d{1,3}(?:\.\d{1,3}){3}$/;
const IPV4_IN_IPV6 = /^::ffff:(?=\d+\.)/i;

/**
 * Extracts the host from `host:port`, `[host]:port` or a bare host. It uses Java's format, which ACLs written for Kafka
 * contain: IPv6 with all eight groups, and an IPv4-mapped address as plain IPv4.
 */
export function clientHost(address: string): string {
  const inBrackets = /^\[(.*)\](?::\d+)?$/.exec(address)?.[1];
  const host = (inBrackets ?? address).replace(IPV4_IN_IPV6, '');
  const withoutPort = /^([^:]*)(?::\d+)?$/.exec(host)?.[1];
  return withoutPort ?? groupsOf(host)?.join(':') ?? host;
}

/** Whether an ACL's host matches a client, as an address or as a CIDR range such as `10.0.0.0/8`. */
export function coversHost(aclHost: string, host: string): boolean {
  if (aclHost === host) return true;
  if (!aclHost.includes('/')) return aclHost.includes(':') && clientHost(aclHost) === host;
  const [range, hostBits] = [hostRange(aclHost), bitsOf(host)];
  return range !== undefined && range.width === hostBits?.length && hostBits.startsWith(range.prefix);
}

/** Whether an ACL's host can match any client. Host names are never resolved. */
export function canMatchHost(aclHost: string): boolean {
  if (aclHost === '*') return true;
  if (aclHost.includes('/')) return hostRange(aclHost) !== undefined;
  const host = clientHost(aclHost);
  const isAddress = IPV4.test(host)
    ? host.split('.').every((octet) => String(Number(octet) % 256) === octet)
    : groupsOf(host) !== undefined;
  return isAddress && !/^[0.:]+$/.test(host) && coversHost(aclHost, host);
}

/** Parses a CIDR range into its prefix bits and the address width. Returns undefined if it is invalid. */
export function hostRange(text: string): { readonly prefix: string; readonly width: number } | undefined {
  const [, first = '', length] = /^(.*)\/(\d{1,3})$/.exec(text) ?? [];
  const bits = bitsOf(first);
  if (bits === undefined || ![32, 128].includes(bits.length) || Number(length) > bits.length) return undefined;
  return { prefix: bits.slice(0, Number(length)), width: bits.length };
}

/** Returns the eight groups of an IPv6 address, without leading zeros. */
function groupsOf(host: string): string[] | undefined {
  const halves = host.replace(/%.*/, '').split('::');
  const [front = [], back = []] = halves.map((half) => (half === '' ? [] : half.split(':')));
  const left = halves.length === 2 ? Math.max(0, 8 - front.length - back.length) : 0;
  const groups = [...front, ...Array<string>(left).fill('0'), ...back];
  if (halves.length > 2 || groups.length !== 8 || !groups.every((group) => /^[\da-f]{1,4}$/i.test(group)))
    return undefined;
  return groups.map((group) => Number.parseInt(group, 16).toString(16));
}

function bitsOf(host: string): string | undefined {
  const [parts, radix, width] = IPV4.test(host) ? [host.split('.'), 10, 8] : [groupsOf(host), 16, 16];
  return parts?.map((part) => Number.parseInt(part, radix).toString(2).padStart(width, '0')).join('');
}
