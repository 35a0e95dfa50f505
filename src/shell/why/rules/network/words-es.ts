import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { NetworkKinds } from './kinds.ts';
import { firstThree } from './words-en.ts';

export const networkSpanish: Sentences<NetworkKinds> = {
  usesNodeDns: ({ subject }) =>
    `${subject} pregunta al servidor de nombres de su nodo, que no conoce los Services: mira su dnsPolicy.`,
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
  tunnelTooWide: ({ subject, device, mtu, headers, narrow, room }) =>
    `Los paquetes grandes entre pods de nodos distintos se pierden. ${device} en ${subject} admite ${mtu} bytes y añade ${headers}, pero eth0 de ${narrow} solo acepta ${room}.`,
  noForwarding: ({ subject, file }) =>
    `${subject} no reenvía paquetes entre sus pods y otras máquinas (net.ipv4.ip_forward=0${file ? ` en ${file}` : ''}).`,
  noAddress: ({ ranges }) =>
    `No quedan direcciones para nuevos Services en ${ranges}. Otro ServiceCIDR añade direcciones.`,
  otherPodRange: ({ range, pod }) =>
    `kube-proxy toma a ${pod} por un cliente de fuera del clúster y le cambia la dirección. Su clusterCIDR es ${range}.`,
  noLocalListener: ({ subject, port }) =>
    `${subject} no llega a sus pods: solo escuchan en el puerto ${port} de 127.0.0.1.`,
  noLocalPod: ({ subject, host }) => `${subject} no tiene ningún pod en ${host} y su internalTrafficPolicy es Local.`,
  firewall: ({ subject, from, to, port, tunnel, rule }) =>
    tunnel !== undefined
      ? `El firewall de ${subject} bloquea el túnel entre los nodos (${tunnel}), que lleva los paquetes de ${from} a ${to}: ${rule}`
      : `El firewall de ${subject} tira los paquetes de ${from} a ${to} (puerto ${port}): ${rule}`,
  unreachable: ({ subject, to, port, host, isAnswer, reason }) =>
    `${isAnswer ? 'Las respuestas a los' : 'Los'} paquetes de ${subject} a ${to} (puerto ${port}) se pierden en ${host}: ${reason}`,
};
