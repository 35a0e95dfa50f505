import type { Sentences } from '../../diagnosis/finding.ts';
import type { CorednsKinds } from './finding-kinds.ts';

export const spanish: Sentences<CorednsKinds> = {
  noUpstream: ({ addresses }) =>
    `Los pods no resuelven nombres de fuera del clúster: CoreDNS los reenvía a ${addresses}, donde no escucha ningún servidor de nombres.`,
  unknownDomain: ({ subject, domain }) =>
    `Los pods de ${subject} buscan los Services en ${domain}, pero el plugin kubernetes de CoreDNS no sirve ese dominio.`,
  noServerBlock: ({ name }) => `El Corefile no tiene ningún bloque de servidor para ${name}.`,
  endsAtHosts: ({ name }) => `El bloque hosts de CoreDNS no tiene entrada ni fallthrough para ${name}.`,
  zoneNotServed: ({ name, zones }) => `El bloque «${zones}» del Corefile no tiene un plugin kubernetes para ${name}.`,
  notForwarded: ({ name, zones }) =>
    `El bloque «${zones}» del Corefile no reenvía ${name} a ningún servidor de nombres.`,
  upstreamFails: ({ name, addresses }) => `CoreDNS reenvía ${name} a ${addresses}, y esa consulta falla.`,
  nameRewritten: ({ name, to }) => `CoreDNS reescribe ${name} como ${to}, y no encuentra ninguna dirección.`,
};
