/**
 * Validation of IP addresses, CIDRs and domain names.
 * @source pkg/apis/core/validation/validation.go ValidateEndpointIP, IsValidIPForLegacyField
 */
import { type Cidr, contains, type Ip, isLoopback, parseCidr, parseIp } from '../../../../lib/address.ts';
import { type FieldError, invalid, required } from '../../field-error.ts';
import { isDnsSubdomain } from '../../names.ts';

export const IP_WRONG = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';
const CIDR_WRONG = 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)';
const LINK_LOCAL = ['169.254.0.0/16', 'fe80::/10'].flatMap((text) => parseCidr(text) ?? []);
const LINK_LOCAL_MULTICAST = ['224.0.0.0/24', 'ff02::/10'].flatMap((text) => parseCidr(text) ?? []);

/** Part of an IPv4 address with a leading zero. */
const LEADING_ZERO = /(^|[.:/])0\d/;

/** Validates an IP address. @returns the parsed address; undefined when there were errors */
export function validateIp(errors: FieldError[], address: string, field: string): Ip | undefined {
  const ip = parseIp(address);
  const why =
    ip === undefined
      ? IP_WRONG
      : isMapped(address, ip)
        ? 'must not be an IPv4-mapped IPv6 address'
        : ip.family === 4 && LEADING_ZERO.test(address)
          ? 'must not have leading 0s'
          : undefined;
  if (why === undefined) return ip;
  errors.push(invalid(field, address, why));
  return undefined;
}

/** Like `validateIp`, for a CIDR. */
export function validateCidr(errors: FieldError[], text: string, field: string): Cidr | undefined {
  const problem = cidrProblem(text);
  if (problem === undefined) return parseCidr(text);
  errors.push(invalid(field, text, problem));
  return undefined;
}

function cidrProblem(text: string): string | undefined {
  const [address = '', bits] = text.split('/');
  const [ip, cidr] = [parseIp(address), parseCidr(text)];
  if (ip === undefined) return CIDR_WRONG;
  // The prefix length of a mapped address counts the bits of IPv6.
  if (isMapped(address, ip) && parseCidr(`::/${bits}`) !== undefined)
    return 'must not have an IPv4-mapped IPv6 address';
  if (cidr === undefined) return CIDR_WRONG;
  if (LEADING_ZERO.test(ip.family === 4 ? text : `/${bits}`)) return 'must not have leading 0s in IP or prefix length';
  return cidr.words.some((word, i) => word !== ip.words[i])
    ? 'must not have bits set beyond the prefix length'
    : undefined;
}

const isMapped = (text: string, ip: Ip): boolean => ip.family === 4 && text.includes(':');

/** Validates an endpoint's address, which must be reachable from other nodes (not loopback or link-local, for example). */
export function validateEndpointIp(errors: FieldError[], address: string, field: string): void {
  const ip = parseIp(address);
  if (ip === undefined) {
    errors.push(invalid(field, address, 'must be a valid IP address'));
    return;
  }
  if (ip.words.every((word) => word === 0)) errors.push(invalid(field, address, `may not be unspecified (${address})`));
  if (isLoopback(ip)) errors.push(invalid(field, address, 'may not be in the loopback range (127.0.0.0/8, ::1/128)'));
  if (LINK_LOCAL.some((range) => contains(range, ip))) {
    errors.push(invalid(field, address, 'may not be in the link-local range (169.254.0.0/16, fe80::/10)'));
  }
  if (LINK_LOCAL_MULTICAST.some((range) => contains(range, ip))) {
    errors.push(invalid(field, address, 'may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)'));
  }
}

/** Validates a domain name, with or without a trailing dot. */
export function validateDomain(errors: FieldError[], address: string, field: string): void {
  if (address === '') {
    errors.push(required(field));
    return;
  }
  const domain = address.replace(/\.$/, '');
  const complaints = isDnsSubdomain(domain);
  if (complaints.length > 0) errors.push(invalid(field, domain, complaints.join(',')));
  else if (!domain.includes('.')) {
    errors.push(invalid(field, domain, 'should be a domain with at least two segments separated by dots'));
  }
}
