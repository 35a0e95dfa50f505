import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import { counted } from '../../../../sim/lib/language.ts';
import { shorten } from '../../words/shorten.ts';
import type { EvidenceKinds } from './kinds.ts';
import { unless } from './words-en.ts';

export const evidenceSpanish: Sentences<EvidenceKinds> = {
  lastSaid: ({ error }) => `Lo último que dijo: ${error}`,
  noVerdict: ({ subject }) => `Sin veredicto sobre ${subject}: why no sabe si hace lo que pretendes.`,
  notExamined: 'sin juzgar: lo que dicen los ConfigMaps, Secrets, roles y recursos personalizados',
  diskFills: ({ subject, directory, percent }) =>
    `Aún no es un fallo, pero ${directory} en ${subject} está al ${percent} %.`,
  oddIn: ({ subject, fact }) => `${subject}: ${fact}`,
  hasCondition: ({ condition }) => `Condición: ${shorten(condition)}`,
  fieldAtFault: ({ container, field }) => `Lo que detiene al contenedor ${container} es ${field}.`,
  lastWarning: ({ error }) => `Último aviso: ${error}`,
  hasStatus: ({ status }) => `Su estado: ${shorten(status)}`,
  hasKeys: ({ keys }) => `Sus claves: ${keys}.`,
  usedBy: ({ users }) =>
    users === '' ? 'No lo nombra ninguna carga de trabajo, Ingress, claim ni binding.' : `Lo nombra: ${users}.`,
  notIssued: ({ subject, signer }) => `${subject} está aprobada, pero ${signer} no ha emitido ningún certificado.`,
  isRefused: ({ subject, address }) => `${subject} llama a ${address}, y se rechaza la conexión.`,
  fileFrom: ({ path, source }) => `${path} es un archivo de ${source}.`,
  scriptBegins: ({ path, source, line }) =>
    `${path}, de ${source}, existe; su primera línea nombra el intérprete: ${line}`,
  directoryHolds: ({ path, source, node, names }) =>
    `${path} es un directorio de ${source}; ${unless(node, `en ${node} `)}${names === '' ? 'está vacío' : `contiene ${names}`}.`,
  otherNodeHas: ({ subject, path, names }) => `Cada nodo tiene su propio ${path}; el de ${subject} tiene ${names}.`,
  nodesWith: ({ path, node, others }) =>
    `El pod está en ${node}; ${path} ${others === '' ? 'no existe en ningún nodo' : `existe en ${others}`}.`,
  alsoMounts: ({ container, path }) => `El contenedor ${container} monta el mismo volumen en ${path}.`,
  hiddenByMount: ({ container, volume, mountPath, file }) =>
    `El contenedor ${container} monta el volumen ${volume} en ${mountPath}, y eso oculta ${file} de la imagen. Monta archivos sueltos con subPath o usa otro mountPath.`,
  emptySubPath: ({ path, subPath, source, keys }) =>
    `${path} es un directorio vacío: su subPath ${subPath} no estaba en el volumen de ${source}${unless(keys, `, que tiene ${keys}`)}.`,
  inNoVolume: ({ path, container, mounts, unused }) =>
    `${path} no está en ningún volumen; el contenedor ${container} ${mounts === '' ? 'no monta ninguno propio' : `monta ${mounts}`}${unless(unused, `, y no monta el volumen ${unused}`)}.`,
  readOnlyMount: ({ path, source, isAlways }) =>
    `${path} se monta desde ${source} en modo de solo lectura${isAlways ? ', como todo ConfigMap o Secret' : ''}.`,
  notRunnable: ({ path, source, mode, hasKeys }) =>
    `${path}, de ${source}, tiene el modo ${mode}: nadie puede ejecutarlo.${hasKeys ? ' Lo fija el defaultMode del volumen.' : ''}`,
  modeAndOwner: ({ path, source, mode, owner }) =>
    `${path}, de ${source}, tiene el modo ${mode} y el propietario ${owner}.`,
  groupIgnored: ({ subject }) => `fsGroup no ha cambiado el grupo de este directorio de ${subject}.`,
  runsAs: ({ container, user, groups, isAsked }) =>
    `El contenedor ${container} se ejecuta como el usuario ${user} (${isAsked ? 'runAsUser' : 'USER de su imagen'}), en los grupos ${groups}.`,
  setBy: ({ name, value, holder, hasBreak }) =>
    `${name}${unless(value, `=${shorten(value)}`)} viene de ${holder}${hasBreak ? ', y termina con un salto de línea' : ''}.`,
  setByImage: ({ name, value, image }) => `${name}=${value} viene de la imagen ${image}.`,
  setByKubelet: ({ name, value, service }) =>
    `El kubelet define ${name}=${value} para ${service} (enableServiceLinks).`,
  notSet: ({ container, names, others }) =>
    `El contenedor ${container} no recibe ninguna variable ${names}${unless(others, `; recibe ${others}`)}.`,
  newerService: ({ container, service, name }) =>
    `El contenedor ${container} arrancó antes de que existiera ${service}, así que no tiene ${name}. Uno nuevo sí la recibe.`,
  unexpanded: ({ reference, place }) =>
    `${reference} queda tal cual en ${place}. El kubelet solo sustituye $(NOMBRE), y solo por una variable definida antes.`,
  probeRuns: ({ probe, commandLine }) => `La ${probe} ejecuta: ${shorten(commandLine)}`,
  probeCalls: ({ probe, call, port, declared }) =>
    `La ${probe} prueba ${call} en el puerto ${port}${unless(declared, `; el contenedor declara ${declared}`)}.`,
  probeHost: ({ probe, host, node }) =>
    `La ${probe} tiene host: ${host}, así que el kubelet llama ahí desde ${node}, fuera del pod. Sin host llama a la IP del pod.`,
  probePort: ({ probe, port, ports }) =>
    `La ${probe} llama al puerto ${port}; el pod ${ports === '' ? 'no escucha en ningún puerto' : `solo escucha en ${ports}`}.`,
  probePortName: ({ probe, name, names }) =>
    `La ${probe} llama al puerto de nombre ${name}; el contenedor ${names === '' ? 'no nombra ningún puerto' : `nombra ${names}`}.`,
  probeWaits: ({ probe, seconds }) => `La ${probe} espera la respuesta ${seconds} s (timeoutSeconds).`,
  probeAllows: ({ probe, seconds }) =>
    `La ${probe} debe pasar en unos ${seconds} s desde el arranque (initialDelaySeconds + failureThreshold × periodSeconds).`,
  runsCommand: ({ container, line, entrypoint }) =>
    `El contenedor ${container} ejecuta ${shorten(line)}${unless(entrypoint, `; su command sustituye a ${entrypoint} de la imagen`)}.`,
  onlyArgument: ({ sign }) =>
    `Ahí “${sign}” es solo un argumento. Una shell sí lo interpreta: [sh, -c, "la línea entera"].`,
  restartsAlways: 'Eso termina sin error, y restartPolicy: Always lo vuelve a iniciar.',
  hookRuns: ({ container, hook }) => `Falló el hook postStart del contenedor ${container}: ${shorten(hook)}`,
  portHeld: ({ port, holder }) => `${holder} ya escucha en el puerto ${port}, en la misma dirección IP.`,
  portNames: ({ subject, names }) =>
    `${subject} ${names === '' ? 'no da nombre a ningún puerto' : `da a sus puertos los nombres ${names}`}.`,
  logsAreGone: 'Con restartPolicy: OnFailure se borró su pod, y con él el log. restartPolicy: Never conserva ambos.',
  memoryLimit: ({ container, limit }) => `El contenedor ${container} tiene un límite de memoria de ${limit}.`,
  filesInMemory: ({ used, places }) =>
    `Los archivos en memoria (${places}) ocupan ${used} y cuentan para ese límite. Un reinicio no los libera; borrar el pod, sí.`,
  lastLineOf: ({ subject, error }) => `Última línea del log de ${subject}: ${error}`,
  schedulersRun: ({ names }) => `Schedulers en ejecución: ${names || 'ninguno'}.`,
  pointsNowhere: ({ field, target, namespace, isOptional, others }) =>
    `No existe ${target} (${field}${isOptional ? ', opcional' : ''})${unless(namespace, ` en el namespace ${namespace}`)}${unless(others, `, solo ${others}`)}.`,
  namesake: ({ field, target, namespace, other, elsewhere }) =>
    `El campo ${field} nombra ${target}${unless(namespace, ` en el namespace ${namespace}`)}; solo existe ${other}${unless(elsewhere, ` en ${elsewhere}`)}.`,
  noDefaultClass: ({ classes }) =>
    classes === ''
      ? 'El clúster no tiene ninguna StorageClass.'
      : `Ninguna StorageClass es la predeterminada: ${classes}.`,
  noKey: ({ subject, key, keys }) => `${subject} no tiene la clave ${key}${unless(keys, `, pero sí ${keys}`)}.`,
  noPullSecrets: ({ secrets }) => `El pod no tiene imagePullSecrets, así que no usa ${secrets}.`,
  pullSecret: ({ subject, type, registries }) =>
    `${subject} tiene el tipo ${type}${unless(registries, `, y credenciales para ${registries}`)}.`,
  selects: ({ selector, chosen }) =>
    `${chosen === '' ? 'No selecciona nada' : `Selecciona ${chosen}`}${unless(selector, ` (${selector})`)}.`,
  matchesElsewhere: ({ subject, namespace }) =>
    `${subject} tiene esas etiquetas, pero está en el namespace ${namespace}.`,
  nearestLabels: ({ subject, wanted, labels }) =>
    `Lo más cercano es ${subject}: no cumple ${wanted}${unless(labels, `, y tiene ${labels}`)}.`,
  nobodyHas: ({ objectKind, label }) => `Ningún ${objectKind} cumple ${label}.`,
  taintStops: ({ subject, taint, tolerations }) =>
    `${subject} tiene el taint ${taint}; el pod ${tolerations === '' ? 'no lo tolera' : `tolera ${tolerations}`}.`,
  mostRoom: ({ resource, wanted, node, free, all }) =>
    `El pod pide ${wanted} de ${resource}; donde más queda es en ${node}: ${free} de ${all}.`,
  cannotPreempt: ({ node, priority }) =>
    `Este pod de un DaemonSet solo puede ir a ${node}, y su prioridad (${priority}) no desplaza a ningún pod de allí. Un priorityClassName más alto, como system-node-critical, le hace espacio; los pods desplazados necesitarán otro nodo.`,
  neighbours: ({ field, selector, places, nodes }) =>
    `Su ${field} se refiere a los pods con ${selector}; ${places === '' ? 'ningún nodo tiene uno' : `están en ${places}`} (nodos utilizables: ${nodes}).`,
  oneWord: ({ word }) =>
    `“${shorten(word)}” se pasa como una sola palabra. Pon cada argumento en su propio elemento de la lista.`,
  onlyFirstWord: ({ script }) =>
    `Con -c la shell solo ejecuta “${shorten(script)}”. Pon todo el script en ese único elemento de la lista.`,
  unexpandedInProbe: ({ reference, probe }) =>
    `${reference} no recibe su valor en la ${probe}. Una sonda no tiene shell, y solo sustituye $(NOMBRE) por un valor literal de env.`,
  lacksProgram: ({ image, program }) => `El contenedor (imagen ${image}) no tiene ${program} en su PATH.`,
  lineOfFile: ({ source, path, number, line }) => `Línea ${number} de ${path}, de ${source}: ${shorten(line)}`,
  dropsCapabilities: ({ container, dropped, added }) =>
    `El contenedor ${container} descarta las capabilities ${dropped}${unless(added, `, salvo ${added}`)}, y eso limita incluso a root.`,
  notPrivileged: ({ container }) =>
    `El contenedor ${container} no es privilegiado, así que en él /proc/sys y /sys son de solo lectura.`,
  onlyRootChowns: 'Solo root puede cambiar el propietario de un archivo.',
  initServes: ({ container, ports }) =>
    `El init container ${container} escucha en ${ports}, pero debe terminar para que arranque el siguiente. Un sidecar necesita restartPolicy: Always.`,
  heldBack: ({ setting, pods }) =>
    `Su updateStrategy tiene ${setting}, así que ${counted(pods, 'pod conserva', 'pods conservan')} una plantilla anterior.`,
  notRunYet: ({ schedule, zone }) =>
    `Aún no se ha ejecutado según su horario: “${schedule}”, en la zona horaria ${zone}.`,
  leavesOut: ({ nodes }) => `No inicia ningún pod en ${nodes}.`,
  usesOfRequest: ({ subject, resource, used, percent, goal }) =>
    `Un pod de ${subject} usa en promedio ${used} de ${resource}: el ${percent} % de su request. El objetivo es ${goal} %.`,
  usesAmount: ({ subject, resource, used, goal }) =>
    `Un pod de ${subject} usa en promedio ${used} de ${resource}. El objetivo es ${goal}.`,
  needsReplicas: ({ replicas }) =>
    `Los pods se reparten las peticiones, así que subir maxReplicas ayuda: esta carga necesita al menos ${replicas} pods.`,
  morePodsUseless: ({ resource, isRequest, enough }) => {
    const reason =
      resource === 'cpu'
        ? 'estos pods usan esa CPU sin atender peticiones'
        : 'más pods no reducen la memoria que ocupa cada uno';
    return `Subir maxReplicas no ayuda: ${reason}. El ${isRequest ? 'request' : 'objetivo'} es muy bajo para ese uso; súbelo a ${enough} o más.`;
  },
  scalesBetween: ({ replicas, min, max }) => `Réplicas: ${replicas} (minReplicas: ${min}, maxReplicas: ${max}).`,
  waitsToScaleDown: 'Solo reduce las réplicas tras su ventana de estabilización (5 minutos por defecto).',
  surgesFirst:
    'La actualización gradual añade un pod antes de quitar otro (maxSurge), y la cuota no alcanza para ambos.',
  initCounts: ({ container }) => `${container} es un init container, y la cuota también se aplica a ellos.`,
  defaultLimit: ({ subject, container, resource, limit }) =>
    `El contenedor ${container} no fija un límite de ${resource}, así que ${subject} le da ${limit}.`,
  milliBytes: 'El sufijo m significa milésimas de byte; los mebibytes son Mi.',
  requestsLimit: ({ container, resource, limit }) =>
    `El contenedor ${container} no fija un request de ${resource}, así que pide su límite: ${limit}.`,
  podLimit: ({ subject, pods }) => `${subject} admite como máximo ${pods} pods (maxPods del kubelet), y está lleno.`,
  fileAsVariable: ({ subject, key, name }) =>
    `${name} es solo una línea de la clave ${key} de ${subject}. Cada variable necesita su propia clave (--from-env-file).`,
  notShared: ({ container, volume, path }) =>
    `El contenedor ${container} también usa ${path}, pero no monta el volumen ${volume}, así que ahí tiene sus propios archivos.`,
  windowsLines: 'El \\r es parte de un fin de línea de Windows (CRLF). Guarda el script con LF.',
  afterEntrypoint: ({ entrypoint }) =>
    `Sus args se añaden al entrypoint de la imagen, ${entrypoint}. Solo command lo sustituye.`,
};
