import type { Sentences } from '../../diagnosis/finding.ts';
import type { ExternalDnsKinds } from './finding-kinds.ts';

export const spanish: Sentences<ExternalDnsKinds> = {
  recordOfOther: ({ subject, name, owner }) =>
    `${subject} no recibe el nombre ${name}: su registro DNS es de ${owner === '' ? 'nadie que conozca ExternalDNS' : `otro dueño, “${owner}”`}.`,
  outsideZone: ({ subject, name, zone }) =>
    `${subject} no recibe el nombre ${name}: está fuera de la zona DNS de la nube, ${zone}.`,
  outsideFilter: ({ subject, name, filter }) =>
    `${subject} no recibe el nombre ${name}: ExternalDNS corre con --domain-filter=${filter}.`,
};
