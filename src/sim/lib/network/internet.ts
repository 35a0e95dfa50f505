/** Recognizes calls to the Internet, whose failure would otherwise pass for a fault of the cluster. */
import { contains, parseCidr, parseIp } from '../address.ts';

/** Names below the common domains, but not the made-up names below example.com. `web.dev` is more likely a Service in the namespace dev. */
const PUBLIC_NAME =
  /^(?![^.]+\.dev\.?$)(.*(?<!\bexample)|(www\.)?example)\.(com|org|net|edu|gov|io|dev|sh|ai|co|me|info|ar|br|ch|cl|de|es|fr|mx|uk)\.?$/;

/** Private and reserved ranges, and those for documentation. */
const NOT_PUBLIC =
  '0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12 192.0.0.0/22 192.168.0.0/16 198.18.0.0/15 198.51.100.0/24 203.0.113.0/24 224.0.0.0/3'
    .split(' ')
    .flatMap((range) => parseCidr(range) ?? []);

/** @param host  a name or an IPv4 address. @returns what is not simulated, if it seems to be in the Internet */
export function internetLimit(host: string): string | undefined {
  const ip = parseIp(host);
  const isPublic =
    ip === undefined ? PUBLIC_NAME.test(host) : ip.family === 4 && !NOT_PUBLIC.some((range) => contains(range, ip));
  return isPublic ? `the Internet, in case you expect ${host.replace(/\.$/, '')} there` : undefined;
}
