import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { RequestsKinds } from './kinds.ts';

export const from = (where: string | undefined) => (where === undefined ? '' : ` (${where})`);

export const requestsEnglish: Sentences<RequestsKinds> = {
  requestWorks: ({ subject, client, result, error }) => `${subject} from ${client} works: ${error ?? result}`,
  requestBreaks: ({ subject, client, result, error = result, isPartly, missing }) => {
    const request = `${subject} from ${client}`;
    if (isPartly) return `${request} gets ${result}, but a call behind it fails.`;
    if (error === '') return `${request} gets no answer.`;
    return `${request} fails: ${error}${missing === undefined ? '' : `, but without the expected text “${missing}”.`}`;
  },
  hopName: ({ name, ip }) => `${name} resolves to ${ip}`,
  hopNoName: ({ name, code }) => `${name} has no address${code === 'NOERROR' ? '' : ` (${code})`}`,
  hopNoNameServer: ({ name }) => `no name server answers the question for ${name}`,
  hopService: ({ address, service }) => `${address} is ${service}`,
  hopNobodys: ({ ip }) => `no Service, pod or machine has ${ip}`,
  hopNoPort: ({ service, port }) => `${service} has no port ${port}`,
  hopRule: ({ host, to }) => `a rule on ${host} sends it to ${to}`,
  hopNoEndpoints: ({ host, service }) => `a rule on ${host} turns it away: ${service} has no endpoints`,
  hopLost: ({ host, isAnswer, reason }) => `${isAnswer ? 'its answer' : 'it'} is lost on ${host}: ${reason}`,
  hopAllowed: ({ policies }) => `allowed by ${policies.join(', ')}`,
  hopDenied: ({ policies }) => `dropped by ${policies.join(', ') || 'NetworkPolicy'}`,
  hopListens: ({ server, port }) => `${server} accepts it on port ${port}`,
  hopNobody: ({ place, port }) => `nobody accepts it on port ${port} of ${place}`,
  hopRoute: ({ route, path }) => `${route} takes it, by its rule for ${path}`,
  hopNoRoute: ({ target }) => `no Ingress or route takes ${target}`,
  hopCall: ({ caller, request }) => `${caller} calls ${request}`,
  hopForward: ({ node, port }) => `the API server and ${node} pass it on to port ${port} of the pod`,
  hopAnswer: ({ server, result, error }) => `${server} answers ${error ?? result}`,
  hopUntrusted: ({ server, error }) => `the handshake with ${server} fails: ${error}`,
  hopSilent: ({ server }) => `${server} does not answer`,
  settingIn: ({ name, object }) => `${name} in ${object}`,
  inCommand: ({ subject }) => `the command of ${subject}`,
  callsOtherPort: ({ subject, service, port, where, ports }) =>
    `${subject} calls ${service} on ${port}${from(where)}; the Service has ${ports === '' ? 'no port' : `only ${ports}`}.`,
  callsPodPort: ({ subject, pod, port, where, ports }) =>
    `${subject} calls ${pod} on ${port}${from(where)}; that pod listens ${ports === '' ? 'on no port' : `only on ${ports}`}.`,
  callsItself: ({ subject, port, where, ports, service }) =>
    `${subject} calls localhost on ${port}${from(where)}. That is the pod itself, which listens ${ports === '' ? 'on no port' : `only on ${ports}`}${service === undefined ? '' : `; ${service} has that port`}.`,
  callsOtherNamespace: ({ subject, name, where, service, namespace, right }) =>
    `${subject} calls ${name}${from(where)}; ${service} is in the namespace ${namespace}, so its name is ${right}.`,
  callsUnknown: ({ subject, name, where, namespace, others }) =>
    `${subject} calls ${name}${from(where)}; the namespace ${namespace} has ${others === '' ? 'no Service' : `no such Service, only ${others}`}.`,
  callsOutside: ({ subject, name, where }) =>
    `${subject} calls ${name}${from(where)}; neither its name server nor /etc/hosts knows that name.`,
  callsNobody: ({ subject, address, ip, where }) =>
    `${subject} calls ${address}${from(where)}; no Service, pod or machine has the address ${ip}.`,
  noSearchDomains: ({ subject, name, where, full }) =>
    `${subject} asks its resolver for exactly ${name}${from(where)}; that needs the full name, ${full}.`,
  nslookupAsksExactly: ({ subject, name, full }) =>
    `busybox's nslookup in ${subject} adds no search domain to ${name}, although other programs do. Ask for ${full}, or use busybox:1.28.`,
  nslookupAsksAll: ({ subject, name, full }) =>
    `busybox's nslookup in ${subject} finds ${name}, but exits with 1 because the other search domains lack it. Ask for ${full}, or use busybox:1.28.`,
  staleAddress: ({ subject, name, old, service, now }) =>
    `${subject} resolved ${name} to ${old} earlier and has kept that; ${service} now has ${now === '' ? 'other addresses' : now}. Restart or reload the caller.`,
  hostsEntry: ({ subject, name, ip, owner, service }) =>
    `${subject} takes ${ip} for ${name} from its /etc/hosts (hostAliases in ${owner})${service === undefined ? '' : `, so it does not ask DNS for ${service}`}.`,
  severalWorkloads: ({ subject, owners, selector }) =>
    `${subject} shares its requests among ${owners.join(', ')}: all have pods with ${selector}.`,
  hostOfIngress: ({ subject, name, ingress, ip }) =>
    `${subject} does not know the name ${name}: ${ingress} creates no DNS record. Add it to /etc/hosts${ip === '' ? '' : `, with ${ip}`}.`,
  nameOfService: ({ subject, service }) =>
    `${subject} does not ask the cluster's DNS: only pods know the name of ${service}.`,
  clusterIpOutside: ({ subject, ip, service }) =>
    `${subject} is outside the cluster, and ${ip} is the cluster IP of ${service}. Use a NodePort, an Ingress or kubectl port-forward.`,
  closedPort: ({ subject, port, nodePorts }) =>
    `On ${subject} no program and no Service has the port ${port}${nodePorts === '' ? '' : `; node ports: ${nodePorts}`}.`,
  onlyLoopback: ({ subject, port }) =>
    `${subject} listens on port ${port} only at 127.0.0.1, which others cannot reach.`,
  policyDrops: ({ subject, target, port }) => `No NetworkPolicy lets ${subject} reach ${target} on port ${port}.`,
  keepsCalling: ({ subject, address }) =>
    `${subject} calls ${address}, and a policy drops that. If this is intended, nothing is wrong.`,
  rejectsCertificate: ({ subject, server }) => `${subject} rejects the certificate of ${server}, and sends no request.`,
  expectsTls: ({ subject, server, port }) => `${subject} speaks plain HTTP; ${server} expects TLS on port ${port}.`,
  otherProtocol: ({ subject, protocol, server, port, others }) =>
    `${subject} speaks ${protocol}; port ${port} of ${server} speaks another protocol${others === '' ? '' : `. That pod also listens on ${others}`}.`,
  noRoutes: ({ target }) => `There is no Ingress or HTTPRoute with a rule, so nobody takes ${target}.`,
  otherHost: ({ subject, own, asked }) => `${subject} is for the host ${own}; the request is for ${asked}.`,
  otherPath: ({ subject, own, isExact, asked }) =>
    `${subject} is for ${isExact ? `exactly ${own}` : `${own} and the paths below it`}; the request is for ${asked}.`,
  routeNotUsed: ({ subject }) =>
    `${subject} has this host and path, but the proxy that got the request does not apply it.`,
  routeAnswers: ({ subject, result, error, annotations }) =>
    `The proxy of ${subject} answers ${error ?? result} itself and asks no pod${annotations === '' ? '' : `; its annotations: ${annotations}`}.`,
  passesPath: ({ subject, path, server }) =>
    `${subject} asks ${server} for ${path}, which that server does not have. A route passes the path on as it is, unless it rewrites it.`,
  noSuchPath: ({ subject, path, caller, where }) =>
    `${subject} does not have ${path}, which ${caller} asks for${from(where)}.`,
  answersError: ({ subject, caller, result, error }) =>
    `${subject} gets the request of ${caller}, and it ends with: ${error ?? result}`,
  staysSilent: ({ subject }) => `${subject} accepts the connection, but has not answered.`,
  user: 'user',
  password: 'password',
  database: 'database',
  loginDiffers: ({ subject, field, sent, where, theirs }) =>
    `${subject} logs in ${sent === '' ? `without a ${field}` : `with the ${field} ${sent}`}${from(where)}; ${theirs}.`,
  hasValue: ({ subject, value, where }) => `${subject} has ${value} (${where})`,
  refusesIt: ({ subject }) => `${subject} refuses that, and none of its variables sets it up`,
  otherAuthSource: ({ subject, user, database }) =>
    `${subject} looks for the user ${user} in the database ${database}; MongoDB keeps it in admin. Add authSource=admin.`,
  noConnectionLeft: ({ subject, count, clients }) =>
    `${subject} has reached its limit on clients, with ${count} connections. The clients with the most are ${clients}.`,
  initialisedEarlier: ({ subject, field, value, where }) =>
    `${subject} refuses the ${field} ${value}, although ${where} says so. Its data directory was initialised earlier, and the variable counts only at the first start.`,
  nearestRule: ({ subject, mismatches }) => `The nearest rule is in ${subject}: ${mismatches.join('; ')}.`,
  noRule: ({ subject, direction }) => `${subject} has no rule for ${direction}, so it allows nothing.`,
  rulePort: ({ allowed, port }) => `it allows port ${allowed}; the pods' port is ${port}`,
  ruleNamespace: ({ selector, namespace }) =>
    `it allows namespaces with ${selector}; the namespace ${namespace} lacks that`,
  ruleNoNamespace: ({ selector }) => `it allows namespaces with ${selector}; no namespace has this label`,
  ruleOwnNamespace: ({ own, pod, namespace }) =>
    `it allows only pods of the namespace ${own}; ${pod} is in ${namespace}`,
  rulePods: ({ selector, pod, labels }) => `it allows pods with ${selector}; ${pod} has ${labels || 'no labels'}`,
  ruleBlock: ({ cidr, pod, ip }) => `it allows ${cidr}; ${pod} has ${ip}`,
  laptopIsNoNode: ({ port }) => `The laptop is not a node, and nothing listens on its port ${port}.`,
  podIpOutside: ({ pod }) => `The laptop is not a node, so it has no route to ${pod}.`,
  wayIn: ({ subject, address }) =>
    `To reach ${subject}, use ${address === undefined ? '' : `${address} or `}kubectl port-forward.`,
  anyWayIn: 'Use a node with a node port, an external IP, or kubectl port-forward.',
  otherFullName: ({ subject, name, where, full }) =>
    `${subject} calls ${name}${from(where)}; the full name is ${full}.`,
  lacksSearchDomain: ({ subject, domain }) => `${subject} has dnsPolicy None, and dnsConfig.searches lacks ${domain}.`,
  noSuchMember: ({ subject, hostname, subdomain }) =>
    `No pod of ${subject} has spec.hostname ${hostname} and spec.subdomain ${subdomain}.`,
  deadAlias: ({ subject, target }) =>
    `${subject} is an alias of ${target}, which has no address. An externalName must be a full name.`,
  mapsNoPorts: ({ subject, port, target }) => `${subject} is headless, so it does not map port ${port} to ${target}.`,
  sourceReplaced: ({ subject, client, node }) =>
    `The policy allows ${client}, but sees the address of ${node}: ${subject} replaces the source (externalTrafficPolicy: Cluster).`,
  sourceIsNode: ({ subject, node }) =>
    `${subject} uses hostNetwork, so policies see the address of ${node}, not its labels.`,
};
