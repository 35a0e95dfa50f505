import type { Words } from './words-en.ts';

const other = (name: string | undefined) => name ?? 'cualquier otro pod';
const andMore = (count: number) => (count > 0 ? ` y ${count} más` : '');

export const spanish: Words = {
  noNode: (node) => `Al clúster le faltarían nodos: ${node} está acordonado o borrado.`,
  noWorkload: (name) => `Nada haría el trabajo de ${name}: está borrado.`,
  stopped: (name) => `Nada haría el trabajo de ${name}: está escalado a cero o suspendido.`,
  standIn: (pod) => `Nadie reemplazaría el pod ${pod}: recibe peticiones de un Service, pero no tiene controlador.`,
  fewerReplicas: (name, count) =>
    `Un pico de tráfico o un pod perdido harían más daño: ${name} tenía ${count} y ahora puede tener menos pods.`,
  noSpread: (name) => `Un solo nodo podría llevarse todos los pods de ${name}: ya nada los reparte.`,
  notMounted: (name, claim) => `Los datos se perderían o quedarían divididos: ${name} ya no monta su claim ${claim}.`,
  unsafeWrites: (place, setting) => `Un corte de luz perdería datos ya guardados: ahora ${place} tiene ${setting}.`,
  floatingTag: (name) => `Cualquier reinicio de ${name} podría traer otra versión: su imagen no tiene un tag fijo.`,
  readinessProbe: (name) =>
    `Llegarían peticiones a pods que no pueden responder: ${name} no tiene una sonda de readiness que pueda fallar.`,
  livenessProbe: (name) =>
    `Un contenedor colgado nunca se reiniciaría: ${name} no tiene una sonda de liveness que pueda fallar.`,
  ignoresProbe: (name) =>
    `Llegarían peticiones a pods que no pueden responder: un Service de ${name} tiene publishNotReadyAddresses.`,
  noLimit: (name, resource) =>
    `Un solo pod podría agotar su nodo: ${name} ya no tiene un límite de ${resource} que pueda alcanzar.`,
  noRequest: (name, resource) =>
    `Los pods de ${name} irían a nodos llenos y se quedarían sin recursos: ya casi no pide ${resource}.`,
  noEviction: (node, signal) =>
    `${node} se llenaría hasta fallar: su kubelet no tiene un umbral de desalojo real para ${signal}.`,
  privileged: (name, what) =>
    `Un fallo o un intruso en ${name} podría dañar su nodo: tiene un privilegio nuevo (${what}).`,
  mountsToRead: (name, path, node) =>
    `Un intruso en ${name} podría leer archivos del sistema: monta ${path} de ${node || 'su nodo'}.`,
  mountsToWrite: (name, path, node) =>
    `Un intruso en ${name} podría cambiar archivos del sistema: monta ${path} de ${node || 'su nodo'} con permiso de escritura.`,
  readableKey: (node, path, more) =>
    `Podrían robar una clave o un token: cualquier usuario de ${node} puede leer el archivo ${path}${andMore(more)}.`,
  writableFile: (node, path, more) =>
    `Un intruso podría cambiar archivos del sistema: cualquier usuario de ${node} puede escribir en la ruta ${path}${andMore(more)}.`,
  otherOwner: (node, path, more) =>
    `Un intruso podría cambiar archivos del sistema: en ${node}, un usuario que no es root es dueño de ${path}${andMore(more)}.`,
  lostCaKey: (node, path) => `No se podrían renovar los certificados: ${node} perdió la clave de CA ${path}.`,
  lessConfined: (name) => `Un intruso en ${name} podría hacer más: su securityContext es más débil que antes.`,
  pinned: (name) => `Los pods de ${name} no podrían moverse si falla su nodo: su plantilla nombra el nodo.`,
  fewerChoices: (name) =>
    `${name} faltaría donde hace falta: un selector, una afinidad o un taint lo aparta de nodos que podía usar.`,
  toleratesAll: (name) => `Los pods de ${name} seguirían en un nodo lleno o caído: toleran los taints que lo indican.`,
  onControlPlane: (name) =>
    `${name} podría dejar sin recursos al API server y a etcd: sus pods ya pueden ir al control plane.`,
  paused: (name) => `La próxima versión de ${name} no llegaría a sus pods: su rollout está en pausa o retenido.`,
  stopsAll: (name) => `Cada despliegue de ${name} sería una caída: ahora para todos los pods viejos a la vez.`,
  connects: (from, to) =>
    `Un intruso llegaría más lejos: las NetworkPolicies ahora dejan que ${other(from)} se conecte a ${other(to)}.`,
  connectsOut: (from) =>
    `Un intruso podría sacar datos: las NetworkPolicies ahora dejan que ${other(from)} se conecte al exterior.`,
  exposed: (name) =>
    `Cualquiera podría conectarse a ${name} desde fuera: ahora un Service lo expone fuera del clúster.`,
  routed: (name) => `Los visitantes podrían llegar directamente a ${name}: ahora un Ingress o una ruta lleva hasta él.`,
  wideRights: (subject, role, namespace) =>
    `Un token robado abriría demasiado: ahora ${subject} tiene el rol ${role} en ${namespace || 'todo el clúster'}.`,
  crowdRights: (subject, role) =>
    `Cualquier extraño podría usar el rol ${role}: ahora lo tiene ${subject}, y no una sola cuenta.`,
  adminConfig: (place) =>
    `Un componente podría hacer de todo en el clúster: ${place} tiene las credenciales del administrador.`,
  noGuard: (name) => `Ahora podría pasar lo que ${name} impide: está borrado, o ignora sus fallos.`,
  lowerPodSecurity: (namespace) =>
    `Se admitirían pods más peligrosos: el namespace ${namespace} aplica un nivel más bajo de Pod Security.`,
  checkOff: (place, setting) => `Un intruso encontraría un control menos: ahora ${place} tiene ${setting}.`,
  checkMissing: (place, setting) => `Un intruso encontraría un control menos: ${place} ya no tiene ${setting}.`,
  emptyPassword: (secret) => `Cualquiera podría entrar: la contraseña de ${secret} está vacía.`,
  openAccount: (name) => `Cualquiera podría entrar en la base de datos: su cuenta ${name} no tiene contraseña.`,
  wideAccount: (name) =>
    `Una contraseña robada abriría demasiado: la cuenta ${name} ya tiene todos los permisos en todas las bases de datos.`,
  plainPassword: (place) =>
    `Quien pueda leer ${place} sabría una contraseña: está ahí en texto plano, y su lugar es un Secret.`,
  fixedAddress: (place, address) =>
    `Las peticiones fallarían al reemplazar el pod o Service de ${address}: ${place} tiene su dirección, no un nombre.`,
  oneRevision: (service, name) =>
    `service/${service} perdería sus pods con la próxima versión de ${name}: selecciona el hash de una sola revisión.`,
  ownNames: (name) =>
    `${name} conservaría una dirección que ya cambió: hostAliases o dnsConfig eluden los ajustes de DNS del clúster.`,
};
