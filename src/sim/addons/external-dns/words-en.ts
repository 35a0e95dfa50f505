import type { Sentences } from '../../diagnosis/finding.ts';
import type { ExternalDnsKinds } from './finding-kinds.ts';

export const english: Sentences<ExternalDnsKinds> = {
  recordOfOther: ({ subject, name, owner }) =>
    `${subject} does not get the name ${name}: its DNS record belongs to ${owner === '' ? 'nobody that ExternalDNS knows' : `the owner “${owner}”`}.`,
  outsideZone: ({ subject, name, zone }) =>
    `${subject} does not get the name ${name}: it is outside of the cloud's DNS zone, ${zone}.`,
  outsideFilter: ({ subject, name, filter }) =>
    `${subject} does not get the name ${name}: ExternalDNS runs with --domain-filter=${filter}.`,
};
