import { count } from '../plural.ts';

export const packetEnglish = {
  of: (host: string) => `kube-proxy on ${host}`,
  spreads: (name: string, host: string, pods: number) =>
    pods === 1
      ? `${host} sends all connections for ${name} to 1 endpoint`
      : `${host} spreads connections for ${name} over ${pods} endpoints`,
  stale: (name: string, host: string, stale: number, all: number) =>
    `${stale} of ${count(all, 'rule')} for ${name} on ${host} ${stale === 1 ? 'is' : 'are'} out of date`,
  missing: (name: string, host: string, pods: number) =>
    `${host} has no rule for ${count(pods, 'ready pod')} of ${name}`,
  refused: (name: string, host: string) => `${name} has no endpoints, so ${host} rejects its packets`,
  stillRefused: (name: string, host: string) => `${name} has endpoints, but ${host} still rejects its packets`,
  unknown: (name: string, host: string) => `${host} has no rule for ${name}`,
  deleted: (name: string, host: string) => `${name} is deleted, but its rules are still on ${host}`,
  headless: (name: string) => `${name} is headless: DNS returns the pods’ addresses, and no rule is needed`,
  external: (name: string) => `${name} is only a name in DNS, so it has no rules`,
  noRules: (host: string) => `${host} has no rules for Services`,
  noNode: 'There is no running node whose rules could be shown',
  off: (host: string) => `${host} is powered off, and its rules are gone`,
  stopped: (host: string) => `kube-proxy is not running on ${host}: the rules stay, and nobody updates them.`,
  ipvs: 'IPVS mode is not simulated, so kube-proxy has exited. A real one would keep a virtual server for each Service in the kernel instead of these chains.',
  nftables: 'nftables mode: one look-up in a map finds the Service, and one random number the pod.',
  aClient: 'a client',
  sends: (host: string, address: string) => `on ${host}, to ${address}`,
  matches: 'finds the Service by address and port',
  noMatch: 'no rule matches this address',
  noChain: 'no endpoints, so no chain',
  rejects: 'connection refused',
  lost: 'lost',
  lostAbout: 'no machine has this address',
  rest: 'rest',
  noRule: 'ready, but has no rule',
  leadsNowhere: 'leads to a deleted pod',
  noEndpoint: 'no longer an endpoint',
  latest: (time: string, caller: string, result: string) => `Latest request, at ${time} from ${caller}: ${result}`,
  noRequest: (host: string) => `Call it from ${host} or from a pod there, and the way lights up.`,
  outcomes: {
    delivered: 'delivered',
    refused: 'refused',
    rejected: 'rejected',
    dropped: 'dropped',
    noRoute: 'no route',
  },
};

export const packetSpanish: typeof packetEnglish = {
  of: (host) => `kube-proxy de ${host}`,
  spreads: (name, host, pods) =>
    pods === 1
      ? `${host} envía todas las conexiones de ${name} a 1 endpoint`
      : `${host} reparte las conexiones de ${name} entre ${pods} endpoints`,
  stale: (name, host, stale, all) =>
    `${stale} de ${count(all, 'regla')} de ${name} en ${host} ${stale === 1 ? 'está desactualizada' : 'están desactualizadas'}`,
  missing: (name, host, pods) => `${host} no tiene regla para ${count(pods, 'pod listo', 'pods listos')} de ${name}`,
  refused: (name, host) => `${name} no tiene endpoints, así que ${host} rechaza sus paquetes`,
  stillRefused: (name, host) => `${name} tiene endpoints, pero ${host} aún rechaza sus paquetes`,
  unknown: (name, host) => `${host} no tiene ninguna regla para ${name}`,
  deleted: (name, host) => `${name} se borró, pero sus reglas siguen en ${host}`,
  headless: (name) => `${name} es headless: el DNS da las direcciones de los pods, sin reglas`,
  external: (name) => `${name} es solo un nombre en el DNS, así que no tiene reglas`,
  noRules: (host) => `${host} no tiene reglas de Services`,
  noNode: 'No hay un nodo encendido cuyas reglas mostrar',
  off: (host) => `${host} está apagado y sus reglas desaparecieron`,
  stopped: (host) => `kube-proxy no funciona en ${host}: las reglas quedan y nadie las actualiza.`,
  ipvs: 'El modo IPVS no se simula, así que kube-proxy terminó. Uno real mantendría en el kernel un servidor virtual por Service en lugar de estas cadenas.',
  nftables: 'Modo nftables: una consulta a un mapa da el Service, y un número al azar, el pod.',
  aClient: 'un cliente',
  sends: (host, address) => `en ${host}, hacia ${address}`,
  matches: 'busca el Service por dirección y puerto',
  noMatch: 'ninguna regla coincide con esta dirección',
  noChain: 'sin endpoints no hay cadena',
  rejects: 'conexión rechazada',
  lost: 'perdido',
  lostAbout: 'ninguna máquina tiene esta dirección',
  rest: 'resto',
  noRule: 'listo, pero sin regla',
  leadsNowhere: 'lleva a un pod borrado',
  noEndpoint: 'ya no es un endpoint',
  latest: (time, caller, result) => `Última petición, en ${time} desde ${caller}: ${result}`,
  noRequest: (host) => `Llámalo desde ${host} o desde un pod suyo y el camino se ilumina.`,
  outcomes: {
    delivered: 'entregada',
    refused: 'rehusada',
    rejected: 'rechazada',
    dropped: 'descartada',
    noRoute: 'sin ruta',
  },
};
