/** Top-level domains that are reserved, or usual in private networks and in the names of Services, and the domains for examples. */
const PRIVATE =
  /\.(example|test|invalid|localhost|local|localdomain|internal|intranet|lan|home|corp|arpa|svc|default)$|(^|\.)example\.(com|net|org)$/;

/** Whether a host that the simulated network does not know may exist on the Internet. "No such host" would then blame the user's DNS. */
export function isInternetName(host: string): boolean {
  const name = host.toLowerCase().replace(/\.$/, '');
  return /\.[a-z][a-z\d-]+$/.test(name) && !PRIVATE.test(name);
}
