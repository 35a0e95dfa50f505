import type { Sentences } from '../../diagnosis/finding.ts';
import type { MetallbKinds } from './finding-kinds.ts';

export const spanish: Sentences<MetallbKinds> = {
  nobodyBalances: ({ subject }) =>
    `${subject} espera un balanceador de carga, y en este clúster nada los proporciona. MetalLB sí; un Service de tipo NodePort no lo necesita.`,
  noPoolAddress: ({ subject, error }) =>
    `${subject} no tiene balanceador de carga todavía${error === '' ? '.' : `: ${error}`}`,
  noPool: 'MetalLB no tiene ningún IPAddressPool. Desde la versión 0.13 ya no lee un ConfigMap.',
  notAnnounced: ({ subject, ip }) => `${subject} tiene la dirección ${ip}, pero ningún nodo responde por ella.`,
  otherSubnet: ({ ip }) =>
    `${ip} no está en la subred de las máquinas, así que no les llega ninguna petición ARP por ella.`,
  notAdvertised: 'MetalLB no tiene ningún L2Advertisement para el pool de esta dirección.',
  noAnnouncer:
    'Ningún nodo puede anunciarla. Para eso necesita un speaker, no tener la etiqueta node.kubernetes.io/exclude-from-external-load-balancers y, con externalTrafficPolicy Local, un pod listo.',
  noSpeaker: 'metallb/speaker no está en marcha.',
};
