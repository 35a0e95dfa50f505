/** The answer to a ping. No program sends it, so the ping's request ends with an error text that holds it. */

export interface Echo {
  readonly ttl: number;
  /** Of the largest IP packet that would get there and back. A larger ping gets no answer. */
  readonly largestBytes: number;
}

export const LARGEST_IP_PACKET = 65_535;

/** From a pod's own loopback interface. */
const LOCAL_ECHO: Echo = { ttl: 64, largestBytes: LARGEST_IP_PACKET };

export function echoReply({ ttl, largestBytes }: Echo = LOCAL_ECHO): string {
  return `echo reply: ttl ${ttl}, up to ${largestBytes} bytes`;
}

export function echoIn(error: string | undefined): Echo | undefined {
  const [, ttl, largestBytes] = /^echo reply: ttl (\d+), up to (\d+) bytes$/.exec(error ?? '') ?? [];
  return ttl === undefined ? undefined : { ttl: Number(ttl), largestBytes: Number(largestBytes) };
}
