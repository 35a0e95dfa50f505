/** The accounts of the components, in Spanish. */
export const accountsSpanish = {
  etcd: {
    does: '**etcd** es la base de datos clave-valor que guarda todos los objetos del clúster. Sus miembros eligen un líder, y una escritura vale cuando la mayoría la tiene en disco. Los clientes pueden vigilar los cambios de una clave.',
    flags: `- \`--data-dir\`: dónde guarda sus datos. El respaldo se hace con snapshots.
- \`--initial-cluster\`: los miembros que arrancan juntos.
- \`--client-cert-auth\`: solo entra quien trae un certificado de confianza.`,
    without:
      'Sin mayoría en etcd, la API no puede leer ni escribir, así que no se puede cambiar nada en el clúster. Los contenedores en marcha y las reglas de los Services se quedan como están.',
  },
  kubelet: {
    does: 'El **kubelet** es el agente de cada nodo. Arranca los pods asignados a su nodo, ejecuta sus sondas e informa de su estado. También arranca **static pods** a partir de los archivos de un directorio, sin ningún API server.',
    flags: `- \`--kubeconfig\`: dónde está el API server y quién es este nodo.
- \`--container-runtime-endpoint\`: el runtime que ejecuta los contenedores.
- \`--config\`: un archivo con el resto, como \`staticPodPath\` y \`clusterDNS\`.`,
    without:
      'Sin su kubelet, los contenedores de un nodo siguen en marcha, pero nadie los arranca, sondea ni reinicia. A los 50 segundos el nodo pasa a NotReady y los Services dejan de usar sus pods. Cinco minutos después se desalojan.',
  },
  'kube-proxy': {
    does: '**kube-proxy** corre en cada nodo y vigila los Services y sus endpoints. Escribe en el kernel reglas que desvían hacia uno de los pods las conexiones a la dirección de un Service. Ninguna petición pasa por el propio kube-proxy.',
    flags: `- \`--hostname-override\`: el nombre de su nodo.
- \`--config\`: un archivo con el resto. En él, \`mode\` elige entre iptables (por defecto) y nftables, y \`clusterCIDR\` es el rango de direcciones de los pods.`,
    without:
      'Sin kube-proxy, las reglas siguen en el kernel y funcionan, pero nadie las actualiza. Los Services y pods nuevos no reciben tráfico, y se siguen enviando peticiones a pods que ya no existen.',
  },
  'kube-apiserver': {
    does: 'El **API server** es el único componente que habla con etcd. kubectl y todos los demás leen, escriben y vigilan los objetos a través de él. Autentica y autoriza cada petición, y los plugins de admisión pueden modificar o rechazar una escritura.',
    flags: `- \`--etcd-servers\`: dónde están sus datos.
- \`--client-ca-file\`: qué certificados identifican a usuarios y nodos.
- \`--authorization-mode\`: quién decide lo que pueden hacer.
- \`--enable-admission-plugins\`: controles además de los predeterminados.
- \`--service-cluster-ip-range\`: las direcciones para los Services.`,
    without:
      'Sin API server, ni kubectl, ni el scheduler ni los controladores pueden hacer nada, aunque los datos de etcd están intactos. Cada kubelet mantiene los pods que conoce y reinicia sus contenedores.',
  },
  'kube-scheduler': {
    does: 'El **scheduler** busca pods que no tienen nodo. Descarta los nodos en los que el pod no puede ir, puntúa los demás y anota el mejor en el pod. No arranca nada: eso lo hace el kubelet de ese nodo.',
    flags: `- \`--kubeconfig\`: es un cliente más del API server.
- \`--leader-elect\`: de varias copias, solo trabaja la que tiene un Lease.
- \`--config\`: un archivo opcional de perfiles que cambian filtros y puntos.`,
    without:
      'Sin scheduler, los pods nuevos se crean pero se quedan en Pending, sin nodo y sin un evento que diga por qué. A los pods que ya tienen nodo no les afecta.',
  },
  'kube-controller-manager': {
    does: 'El **controller manager** ejecuta decenas de controladores en un solo proceso. Cada uno es un bucle que compara lo pedido con lo que hay y corrige la diferencia. Uno convierte un Deployment en un ReplicaSet; otro, el ReplicaSet en pods.',
    flags: `- \`--controllers\`: qué bucles corren; \`*\` son los predeterminados.
- \`--leader-elect\`: de varias copias, solo trabaja una.
- \`--allocate-node-cidrs\`, \`--cluster-cidr\`: un rango de pods para cada nodo.
- \`--cluster-signing-key-file\`: firma los certificados de los kubelets.`,
    without:
      'Sin controller manager, la API acepta los cambios y no pasa nada más. Los Deployments no escalan, los pods perdidos no se reponen y nadie detecta un nodo caído. Los pods en marcha siguen.',
  },
  'add-ons': {
    does: 'Los **complementos** (add-ons) aportan lo que el núcleo no trae: DNS, red de pods, Ingress, volúmenes, métricas, autoescalado. La mayoría son pods normales que vigilan la API. Casi todo clúster lleva **CoreDNS**, que da nombre a cada Service.',
    flags: `Cada complemento tiene sus ajustes. CoreDNS lee un \`Corefile\` de un ConfigMap:

- \`kubernetes\`: responde a los nombres de los Services con datos de la API.
- \`forward\`: reenvía todos los demás nombres.`,
    without:
      'Sin un complemento solo se pierde su función, pero las aplicaciones pueden depender de ella. Sin CoreDNS, los pods no resuelven nombres. Las peticiones a una dirección IP siguen funcionando.',
  },
};
