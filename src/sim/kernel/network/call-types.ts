/** What names a call and its two ends. */

export type CallId = number;

/** `host:port` or `ip:port`, as written in flags and kubeconfigs; no scheme. Or a Unix socket: `unix:///csi/csi.sock`. */
export type Address = string;

/** Protocols that netfilter and conntrack distinguish. A ping (icmp, port 0) ends with the error `echoReply` when it succeeds. */
export type Protocol = 'tcp' | 'udp' | 'icmp';

/** TLS settings of a client; PEM texts. */
export interface ClientTls {
  readonly ca?: string | undefined;
  readonly certificate?: string | undefined;
  readonly key?: string | undefined;
  readonly serverName?: string | undefined;
  readonly insecureSkipVerify?: boolean | undefined;
  /** Match the common name of a certificate without SANs, as OpenSSL does. */
  readonly trustsCommonName?: boolean | undefined;
  /** Fail when the server does not speak TLS, unless its program `omitsTls`. Off by default: simulated components may talk plain text to each other. */
  readonly isStrict?: boolean | undefined;
}
