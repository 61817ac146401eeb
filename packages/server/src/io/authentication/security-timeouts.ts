/** Timers of a secured node that tests shorten. Each is 10 s by default, and no setting changes them. */
export interface SecurityTimeouts {
  /** A connection that has not finished its TLS handshake or peer authentication by then is closed. */
  readonly handshakeMs?: number;
  /** A client that has not authenticated by then is disconnected. */
  readonly authenticationTimeoutMs?: number;
  /** How often the node checks whether its keystores and truststores have changed. */
  readonly certificatePollMs?: number;
}
