/** Whether the name or address reaches only this machine. Pass an IPv6 address without brackets. */
export function isLoopback(host: string): boolean {
  return /^(?:localhost|(?:::ffff:)?127(?:\.\d{1,3}){1,3}|::1)$/i.test(host);
}
