import type { Sentences } from '../../../sim/diagnosis/finding.ts';
import type { NetworkKinds } from './kinds.ts';
import { firstThree } from './words-en.ts';

export const networkSpanish: Sentences<NetworkKinds> = {
  behindGateway: ({ subject, gateway }) => `${subject} depende de ${gateway}, que tiene un fallo.`,
  routeToNowhere: ({ subject, target, port }) =>
    `${subject} nombra ${target}, que no ${port === undefined ? 'existe' : `tiene el puerto ${port}`}.`,
  usesNodeDns: ({ subject }) =>
    `${subject} pregunta al servidor de nombres de su nodo, que no conoce los Services: mira su dnsPolicy.`,
  gatewayIdle: ({ subject, name, controller }) =>
    `Ningún controlador atiende ${subject}: su clase ${name} nombra a ${controller}, que nunca ha respondido.`,
  wrongCertificate: ({ subject, secret, error }) =>
    `Los clientes de ${subject} rechazan el certificado de ${secret}: ${error}`,
  wrongPort: ({ subject, port, target, ports }) =>
    `${subject} manda el puerto ${port} al ${target} de sus pods, y ahí no escucha nadie${ports === '' ? '' : ` (escuchan en ${ports})`}.`,
  otherPortName: ({ subject, name, others }) =>
    `Los nombres de puerto deben coincidir: ${subject} tiene «${name}», y sus endpoints, «${others.join('», «')}».`,
  closedOn: ({ subject, nodes }) =>
    `${subject} no deja entrar a nadie por ${nodes}. Su externalTrafficPolicy es Local y ahí no hay ningún pod suyo listo.`,
  proxyMisnamed: ({ subject, host, name }) =>
    `${subject} no deja entrar a nadie por ${host}. Su externalTrafficPolicy es Local y kube-proxy busca allí los pods de ${name}.`,
  noServerThere: ({ subject, addresses }) =>
    `${subject} lleva a los pods a ${addresses}, donde no escucha ningún API server.`,
  wrongProtocol: ({ subject, protocol }) => `${subject} solo deja pasar ${protocol}, pero sus pods escuchan en TCP.`,
  onlyFromRanges: ({ ranges }) => `Su balanceador solo acepta clientes de ${ranges} (loadBalancerSourceRanges).`,
  onlyFromNodes: ({ nodes }) => `Solo llegan a él los pods de ${nodes}: su internalTrafficPolicy es Local.`,
  noIngressClass: ({ subject, name, others }) =>
    `Ningún controlador sirve ${subject}: ${name === '' ? 'no nombra ninguna clase' : `no existe la IngressClass ${name}`}. El clúster ${others === '' ? 'no tiene ninguna IngressClass' : `tiene ${others}`}.`,
  classIdle: ({ subject, name }) =>
    `Ningún controlador sirve ${subject}: no hay ninguno en marcha para la clase ${name}.`,
  strayPod: ({ subject, pod, port }) =>
    `Algunas conexiones a ${subject} fallan: también selecciona ${pod}, que no escucha en el puerto ${port}.`,
  noRoute: ({ subject, nodes }) => `${subject} no tiene ruta a los pods de ${nodes}.`,
  lostNoRule: ({ service }) => `esa máquina no tiene ninguna regla para ${service}`,
  lostNoRoute: ({ ip }) => `esa máquina no tiene más ruta a ${ip} que la predeterminada`,
  lostNoVeth: ({ ip }) => `ningún veth conecta un pod con la dirección ${ip}`,
  lostHairpin: ({ device }) => `el puerto ${device} del bridge tiene desactivado el modo hairpin`,
  lostTooBig: ({ device, mtu, bytes }) => `los paquetes de ${bytes} bytes no caben en la MTU ${mtu} de ${device}`,
  vxlanTunnel: ({ port }) => `VXLAN, puerto UDP ${port}`,
  ipipTunnel: 'IP-in-IP, protocolo IP 4',
  noPlugin: ({ subject }) =>
    `${subject} no tiene plugin de red: /etc/cni/net.d está vacío. Instala uno, como flannel o Calico.`,
  notEnforced: ({ subject, nodes }) =>
    `${subject} no tiene efecto en los pods de ${nodes}: nadie la aplica allí. Calico y kube-router lo hacen; flannel y el plugin bridge, no.`,
  forbidden: ({ subject, service, port, policies }) =>
    `${subject} no puede llegar a ${service} (puerto ${port} de sus pods): ninguna regla de ${firstThree(policies)} lo permite.`,
  shutOut: ({ subject, policies }) =>
    `Ningún pod puede llegar a ${subject}: ninguna regla de ${firstThree(policies)} se lo permite en sus puertos.`,
  limitedBy: ({ policies }) => `Su tráfico está limitado por ${firstThree(policies)}.`,
  noLookups: ({ subject }) => `${subject} no puede resolver nombres.`,
  usesOwnDns: ({ subject, addresses }) =>
    `${subject} pregunta al servidor de nombres ${addresses} de su dnsConfig, no al del clúster.`,
  noNameServer: ({ subject, address, service }) =>
    `El kubelet de ${subject} da a sus pods el servidor de nombres ${address} (clusterDNS), pero ${service === undefined ? 'ningún Service tiene esa dirección' : `ese es ${service}, que no tiene el puerto 53`}.`,
  wrongNameServer: ({ subject, address, corrected }) =>
    corrected === undefined
      ? `${subject} consulta los nombres a ${address}, donde no responde ningún servidor de nombres.`
      : `${subject} conserva su resolv.conf con el servidor de nombres ${address}, aunque el clusterDNS del kubelet ya es ${corrected}. Sustituye el pod.`,
  onlyOwnNamespace: ({ subject, listener, own, namespace }) =>
    `El listener ${listener} de ${subject} solo admite rutas del namespace ${own}. Para las de ${namespace}, pon Selector o All en su allowedRoutes.namespaces.from.`,
  namespaceNotSelected: ({ subject, listener, selector, namespace }) =>
    `El listener ${listener} de ${subject} solo admite rutas de namespaces con ${selector} (allowedRoutes). Las etiquetas de ${namespace} no coinciden.`,
  onlyOtherKinds: ({ subject, listener, kinds }) =>
    `El listener ${listener} de ${subject} solo admite rutas de tipo ${kinds} (allowedRoutes.kinds).`,
  unroutedPods: ({ subject, pods }) =>
    `Nadie llega a ${pods} en ${subject}: esa máquina no tiene ruta hacia ellos. Borra estos pods y los nuevos quedarán conectados.`,
  podsOfOldRange: ({ subject, pods, range }) =>
    `Los demás nodos no llegan a ${pods} en ${subject}: sus direcciones están fuera de su nuevo rango, ${range}. Reinicia el plugin de red del nodo si aún usa el anterior y luego borra estos pods.`,
  strayPods: ({ subject, pods }) =>
    `Nadie llega a ${pods} en ${subject}: sus direcciones son ahora de otro nodo. Borra estos pods y recibirán otras nuevas.`,
  oldBridge: ({ subject, bridge }) =>
    `${bridge} en ${subject} conserva la dirección del rango anterior del nodo. Bórralo con “ip link delete ${bridge}”: el próximo pod lo crea de nuevo.`,
  wrongCniRange: ({ subject, range }) =>
    `La configuración CNI de ${subject} indica un rango de direcciones que no es el del nodo, ${range}.`,
  noRange: 'Los nodos no reciben rangos de pods: el controller manager tiene --allocate-node-cidrs desactivado.',
  tunnelTooWide: ({ subject, device, mtu, headers, narrow, room }) =>
    `Los paquetes grandes entre pods de nodos distintos se pierden. ${device} en ${subject} admite ${mtu} bytes y añade ${headers}, pero eth0 de ${narrow} solo acepta ${room}.`,
  noForwarding: ({ subject, file }) =>
    `${subject} no reenvía paquetes entre sus pods y otras máquinas (net.ipv4.ip_forward=0${file ? ` en ${file}` : ''}).`,
  noAddress: ({ ranges }) =>
    `No quedan direcciones para nuevos Services en ${ranges}. Otro ServiceCIDR añade direcciones.`,
  requestFails: ({ subject, error }) => `«${subject}» falla: ${error}`,
  otherPodRange: ({ range, pod }) =>
    `kube-proxy toma a ${pod} por un cliente de fuera del clúster y le cambia la dirección. Su clusterCIDR es ${range}.`,
  openPort: ({ subject, setting }) => `${subject} no comprueba qué pueden hacer sus clientes (${setting}).`,
  podsFromUrl: ({ subject, url }) =>
    `El kubelet de ${subject} ejecuta los pods que diga ${url} (staticPodURL). Borrarlos no sirve de nada.`,
  noLocalListener: ({ subject, port }) =>
    `${subject} no llega a sus pods: solo escuchan en el puerto ${port} de 127.0.0.1.`,
  noRangeYet: ({ subject }) =>
    `${subject} no tiene rango de direcciones para sus pods: el controller manager no le ha asignado ninguno.`,
  rangesUsedUp: ({ subject, range, mask, nodes }) =>
    `${subject} no tiene rango de direcciones para sus pods: --cluster-cidr=${range} está agotado. Cada nodo ocupa un /${mask} (nodos que ya tienen uno: ${nodes}).`,
  rangeFull: ({ subject, range, pods }) =>
    `El rango de pods de ${subject}, ${range}, es demasiado pequeño: ${pods} pods ocupan todas sus direcciones.`,
  rangeSize: ({ mask }) => `El controller manager da un /${mask} a cada nodo (--node-cidr-mask-size).`,
  rangeStays: ({ subject }) =>
    `Un podCIDR no se puede cambiar: ${subject} solo recibe otro si se borra su Node y se registra de nuevo.`,
  leakedAddresses: ({ subject, count, directory }) =>
    `${subject} no tiene direcciones libres para pods: ${count} archivos de ${directory} reservan direcciones que ningún pod tiene.`,
  unreserved: ({ subject, addresses }) =>
    `Dos pods de ${subject} pueden recibir la misma dirección. Ningún archivo de /var/lib/cni/networks reserva ${addresses} para el pod que la tiene.`,
};
