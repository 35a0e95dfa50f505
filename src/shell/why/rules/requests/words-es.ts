import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { RequestsKinds } from './kinds.ts';
import { from } from './words-en.ts';

const listens = (ports: string) => (ports === '' ? 'no escucha en ningún puerto' : `solo escucha en ${ports}`);

export const requestsSpanish: Sentences<RequestsKinds> = {
  requestWorks: ({ subject, client, result, error }) => `${subject} desde ${client} funciona: ${error ?? result}`,
  requestBreaks: ({ subject, client, result, error = result, isPartly, missing }) => {
    const request = `${subject} desde ${client}`;
    if (isPartly) return `${request} recibe ${result}, pero por detrás falla una llamada.`;
    if (error === '') return `${request} no recibe respuesta.`;
    return `${request} falla: ${error}${missing === undefined ? '' : `, pero sin el texto esperado «${missing}».`}`;
  },
  hopName: ({ name, ip }) => `${name} se resuelve a ${ip}`,
  hopNoName: ({ name, code }) => `${name} no tiene dirección${code === 'NOERROR' ? '' : ` (${code})`}`,
  hopNoNameServer: ({ name }) => `ningún servidor de nombres responde a la pregunta por ${name}`,
  hopService: ({ address, service }) => `${address} es ${service}`,
  hopNobodys: ({ ip }) => `ningún Service, pod o máquina tiene ${ip}`,
  hopNoPort: ({ service, port }) => `${service} no tiene el puerto ${port}`,
  hopRule: ({ host, to }) => `una regla de ${host} la envía a ${to}`,
  hopNoEndpoints: ({ host, service }) => `una regla de ${host} la rechaza: ${service} no tiene endpoints`,
  hopLost: ({ host, isAnswer, reason }) => `${isAnswer ? 'su respuesta ' : ''}se pierde en ${host}: ${reason}`,
  hopAllowed: ({ policies }) => `permitida por ${policies.join(', ')}`,
  hopDenied: ({ policies }) => `descartada por ${policies.join(', ') || 'NetworkPolicy'}`,
  hopListens: ({ server, port }) => `${server} la acepta en el puerto ${port}`,
  hopNobody: ({ place, port }) => `nadie la acepta en el puerto ${port} de ${place}`,
  hopRoute: ({ route, path }) => `${route} la toma, por su regla para ${path}`,
  hopNoRoute: ({ target }) => `ningún Ingress ni ruta toma ${target}`,
  hopCall: ({ caller, request }) => `${caller} llama a ${request}`,
  hopForward: ({ node, port }) => `el API server y ${node} la pasan al puerto ${port} del pod`,
  hopAnswer: ({ server, result, error }) => `${server} responde ${error ?? result}`,
  hopUntrusted: ({ server, error }) => `falla la negociación con ${server}: ${error}`,
  hopSilent: ({ server }) => `${server} no responde`,
  settingIn: ({ name, object }) => `${name} en ${object}`,
  inCommand: ({ subject }) => `el comando de ${subject}`,
  callsOtherPort: ({ subject, service, port, where, ports }) =>
    `${subject} llama a ${service} en el ${port}${from(where)}; el Service ${ports === '' ? 'no tiene puertos' : `solo tiene ${ports}`}.`,
  callsPodPort: ({ subject, pod, port, where, ports }) =>
    `${subject} llama a ${pod} en el ${port}${from(where)}; ese pod ${listens(ports)}.`,
  callsItself: ({ subject, port, where, ports, service }) =>
    `${subject} llama a localhost en el ${port}${from(where)}. Eso es el propio pod, que ${listens(ports)}${service === undefined ? '' : `; ${service} tiene ese puerto`}.`,
  callsOtherNamespace: ({ subject, name, where, service, namespace, right }) =>
    `${subject} llama a ${name}${from(where)}; ${service} está en el namespace ${namespace}, así que su nombre es ${right}.`,
  callsUnknown: ({ subject, name, where, namespace, others }) =>
    `${subject} llama a ${name}${from(where)}; el namespace ${namespace} ${others === '' ? 'no tiene ningún Service' : `no tiene ese Service, solo ${others}`}.`,
  callsOutside: ({ subject, name, where }) =>
    `${subject} llama a ${name}${from(where)}; ni su servidor de nombres ni /etc/hosts conocen ese nombre.`,
  callsNobody: ({ subject, address, ip, where }) =>
    `${subject} llama a ${address}${from(where)}; ningún Service, pod o máquina tiene la dirección ${ip}.`,
  noSearchDomains: ({ subject, name, where, full }) =>
    `${subject} pregunta a su resolver exactamente por ${name}${from(where)}; hace falta el nombre completo, ${full}.`,
  nslookupAsksExactly: ({ subject, name, full }) =>
    `El nslookup de busybox en ${subject} no añade dominios de búsqueda a ${name}, aunque otros programas sí. Pregunta por ${full}, o usa busybox:1.28.`,
  nslookupAsksAll: ({ subject, name, full }) =>
    `El nslookup de busybox en ${subject} encuentra ${name}, pero termina con 1 porque falta en los otros dominios de búsqueda. Pregunta por ${full}, o usa busybox:1.28.`,
  staleAddress: ({ subject, name, old, service, now }) =>
    `${subject} resolvió antes ${name} a ${old} y se quedó con eso; ${service} tiene ahora ${now === '' ? 'otras direcciones' : now}. Reinicia o recarga al que llama.`,
  hostsEntry: ({ subject, name, ip, owner, service }) =>
    `${subject} toma ${ip} para ${name} de su /etc/hosts (hostAliases en ${owner})${service === undefined ? '' : `, así que no pregunta al DNS por ${service}`}.`,
  severalWorkloads: ({ subject, owners, selector }) =>
    `${subject} reparte sus peticiones entre ${owners.join(', ')}: todos tienen pods con ${selector}.`,
  hostOfIngress: ({ subject, name, ingress, ip }) =>
    `${subject} no conoce el nombre ${name}: ${ingress} no crea ningún registro DNS. Añádelo a /etc/hosts${ip === '' ? '' : `, con ${ip}`}.`,
  nameOfService: ({ subject, service }) =>
    `${subject} no pregunta al DNS del clúster: solo los pods conocen el nombre de ${service}.`,
  clusterIpOutside: ({ subject, ip, service }) =>
    `${subject} está fuera del clúster, y ${ip} es la IP interna de ${service}. Usa un NodePort, un Ingress o kubectl port-forward.`,
  closedPort: ({ subject, port, nodePorts }) =>
    `En ${subject} ningún programa ni Service tiene el puerto ${port}${nodePorts === '' ? '' : `; puertos de nodo: ${nodePorts}`}.`,
  onlyLoopback: ({ subject, port }) =>
    `${subject} solo escucha en el puerto ${port} de 127.0.0.1, adonde los demás no llegan.`,
  policyDrops: ({ subject, target, port }) =>
    `Ninguna NetworkPolicy deja que ${subject} llegue a ${target} en el puerto ${port}.`,
  keepsCalling: ({ subject, address }) =>
    `${subject} llama a ${address}, y una política lo descarta. Si es a propósito, no hay ningún fallo.`,
  rejectsCertificate: ({ subject, server }) => `${subject} rechaza el certificado de ${server} y no envía la petición.`,
  expectsTls: ({ subject, server, port }) =>
    `${subject} habla HTTP sin cifrar; ${server} espera TLS en el puerto ${port}.`,
  otherProtocol: ({ subject, protocol, server, port, others }) =>
    `${subject} habla ${protocol}; el puerto ${port} de ${server} habla otro protocolo${others === '' ? '' : `. Ese pod también escucha en ${others}`}.`,
  noRoutes: ({ target }) => `No hay ningún Ingress ni HTTPRoute con reglas, así que nadie toma ${target}.`,
  otherHost: ({ subject, own, asked }) => `${subject} es para el host ${own}; la petición es para ${asked}.`,
  otherPath: ({ subject, own, isExact, asked }) =>
    `${subject} es para ${isExact ? `exactamente ${own}` : `${own} y las rutas por debajo`}; la petición es para ${asked}.`,
  routeNotUsed: ({ subject }) =>
    `${subject} tiene este host y esta ruta, pero el proxy que recibió la petición no lo aplica.`,
  routeAnswers: ({ subject, result, error, annotations }) =>
    `El proxy de ${subject} responde ${error ?? result} por su cuenta y no pregunta a ningún pod${annotations === '' ? '' : `; sus anotaciones: ${annotations}`}.`,
  passesPath: ({ subject, path, server }) =>
    `${subject} pide ${path} a ${server}, y ese servidor no lo tiene. La ruta se pasa tal cual, salvo que se reescriba.`,
  noSuchPath: ({ subject, path, caller, where }) =>
    `${subject} no tiene ${path}, que es lo que pide ${caller}${from(where)}.`,
  answersError: ({ subject, caller, result, error }) =>
    `${subject} recibe la petición de ${caller}, y termina con: ${error ?? result}`,
  staysSilent: ({ subject }) => `${subject} acepta la conexión, pero no ha respondido.`,
  user: 'el usuario',
  password: 'la contraseña',
  database: 'la base de datos',
  loginDiffers: ({ subject, field, sent, where, theirs }) =>
    `${subject} se conecta ${sent === '' ? `sin dar ${field}` : `con ${field} ${sent}`}${from(where)}; ${theirs}.`,
  hasValue: ({ subject, value, where }) => `${subject} tiene ${value} (${where})`,
  refusesIt: ({ subject }) => `${subject} lo rechaza, y ninguna de sus variables lo configura`,
  otherAuthSource: ({ subject, user, database }) =>
    `${subject} busca el usuario ${user} en la base de datos ${database}; MongoDB lo guarda en admin. Añade authSource=admin.`,
  noConnectionLeft: ({ subject, count, clients }) =>
    `${subject} ha llegado a su límite de clientes, con ${count} conexiones. Los clientes con más son ${clients}.`,
  initialisedEarlier: ({ subject, field, value, where }) =>
    `${subject} rechaza ${field} ${value}, aunque así lo dice ${where}. Su directorio de datos se inicializó antes, y la variable solo cuenta en el primer arranque.`,
  nearestRule: ({ subject, mismatches }) => `La regla más cercana está en ${subject}: ${mismatches.join('; ')}.`,
  noRule: ({ subject, direction }) => `${subject} no tiene ninguna regla de ${direction}, así que no permite nada.`,
  rulePort: ({ allowed, port }) => `permite el puerto ${allowed}; el de los pods es el ${port}`,
  ruleNamespace: ({ selector, namespace }) =>
    `permite los namespaces con ${selector}; al namespace ${namespace} le falta eso`,
  ruleNoNamespace: ({ selector }) => `permite los namespaces con ${selector}; ningún namespace tiene esa etiqueta`,
  ruleOwnNamespace: ({ own, pod, namespace }) => `solo permite pods del namespace ${own}; ${pod} está en ${namespace}`,
  rulePods: ({ selector, pod, labels }) =>
    `permite los pods con ${selector}; ${pod} ${labels === '' ? 'no tiene etiquetas' : `tiene ${labels}`}`,
  ruleBlock: ({ cidr, pod, ip }) => `permite ${cidr}; ${pod} tiene ${ip}`,
  laptopIsNoNode: ({ port }) => `La laptop no es un nodo, y nada escucha en su puerto ${port}.`,
  podIpOutside: ({ pod }) => `La laptop no es un nodo, así que no tiene ruta hacia ${pod}.`,
  wayIn: ({ subject, address }) =>
    `Para llegar a ${subject}, usa ${address === undefined ? '' : `${address} o `}kubectl port-forward.`,
  anyWayIn: 'Usa un nodo con un NodePort, una IP externa o kubectl port-forward.',
  otherFullName: ({ subject, name, where, full }) =>
    `${subject} llama a ${name}${from(where)}; el nombre completo es ${full}.`,
  lacksSearchDomain: ({ subject, domain }) =>
    `${subject} tiene dnsPolicy None, y en dnsConfig.searches falta ${domain}.`,
  noSuchMember: ({ subject, hostname, subdomain }) =>
    `Ningún pod de ${subject} tiene spec.hostname ${hostname} y spec.subdomain ${subdomain}.`,
  deadAlias: ({ subject, target }) =>
    `${subject} es un alias de ${target}, que no tiene dirección. Un externalName debe ser un nombre completo.`,
  mapsNoPorts: ({ subject, port, target }) =>
    `${subject} es headless, así que no traduce el puerto ${port} al ${target}.`,
  sourceReplaced: ({ subject, client, node }) =>
    `La política permite a ${client}, pero ve la dirección de ${node}: ${subject} cambia el origen (externalTrafficPolicy: Cluster).`,
  sourceIsNode: ({ subject, node }) =>
    `${subject} usa hostNetwork, así que las políticas ven la dirección de ${node}, no sus etiquetas.`,
};
