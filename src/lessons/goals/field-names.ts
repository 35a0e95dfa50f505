/** Names the field of an object as a command or a person would, and never by its path: "the label app" for `metadata.labels.app`. */
import type { Sentence } from './lack.ts';

/** The end of a path, and its name in English and in Spanish. The first that matches counts. `$R` is `$1` as the name of a resource. */
const NAMES: readonly (readonly [end: RegExp, en: string, es: string])[] = [
  [/template\.metadata\.labels\.(.+)$/, "the pods' label $1", 'la etiqueta $1 de los pods'],
  [/template\.metadata\.annotations\.(.+)$/, "the pods' annotation $1", 'la anotación $1 de los pods'],
  [/template\.metadata\.(labels|annotations)$/, "the pods' field $1", 'el campo $1 de los pods'],
  [/(?:^spec\.template|\.jobTemplate)(?:\.spec|\.metadata)?$/, 'the pod template', 'la plantilla de los pods'],
  [/^metadata\.labels\.(.+)$/, 'the label $1', 'la etiqueta $1'],
  [/^metadata\.annotations\.deployment\.kubernetes\.io\/revision$/, 'the revision', 'la revisión'],
  [/^metadata\.annotations\.(.+)$/, 'the annotation $1', 'la anotación $1'],
  [/^metadata\.ownerReferences.*$/, 'the owner', 'el dueño'],
  [/^(?:data|stringData)\.(.+)$/, 'the key $1', 'la clave $1'],
  [/^status\.conditions\.(.+)\.status$/, 'the condition $1', 'la condición $1'],
  [/^status\.conditions(?:\.\w+)?$/, 'the condition', 'la condición'],
  [/^status\.phase$/, 'the status', 'el estado'],
  [/^status\.replicas$/, 'the number of pods', 'el número de pods'],
  [/^status\.(?:readyReplicas|numberReady)$/, 'the number of ready pods', 'el número de pods listos'],
  [/^status\.updatedReplicas$/, 'the number of up-to-date pods', 'el número de pods actualizados'],
  [/^status\.desired\w+$|^spec\.replicas$/, 'the number of wanted pods', 'el número de pods pedidos'],
  [/^status\.succeeded$/, 'the number of completed pods', 'el número de pods completados'],
  [/^status\.podIP$/, 'the IP address', 'la dirección IP'],
  [/^status\.loadBalancer\b/, 'the external address', 'la dirección externa'],
  [/\bkubeletVersion$/, "the kubelet's version", 'la versión del kubelet'],
  [/\bdeletionTimestamp$/, 'the mark for deletion', 'la marca de borrado'],
  [/^stringData$/, 'the field data', 'el campo data'],
  [/(?:^|\.)image$/, 'the image', 'la imagen'],
  [/^spec\.type$|^type$/, 'the type', 'el tipo'],
  [/^spec\.schedule$/, 'the schedule', 'el horario'],
  [/^spec\.selector$/, 'the selector', 'el selector'],
  [/\bserviceAccountName$/, 'the ServiceAccount', 'la ServiceAccount'],
  [/^rules\.(verbs|resources|apiGroups|resourceNames)$/, "the rule's list of $1", 'la lista de $1 de la regla'],
  [/^roleRef\.name$/, 'the role', 'el rol'],
  [/^roleRef\.kind$/, 'the kind of role', 'el tipo de rol'],
  [/\benv\.(.+)\.value$/, 'the variable $1', 'la variable $1'],
  [/\benv\.value$/, "a variable's value", 'el valor de una variable'],
  [/\benv\.name$/, "a variable's name", 'el nombre de una variable'],
  [/\b(?:secretKeyRef|secretRef)(?:\.name)?$/, 'the Secret of a variable', 'el Secret de una variable'],
  [/\b(?:configMapKeyRef|configMapRef)(?:\.name)?$/, 'the ConfigMap of a variable', 'el ConfigMap de una variable'],
  [/KeyRef\.key$/, 'the key of a variable', 'la clave de una variable'],
  [/\benv\.(?!valueFrom)([^.]+)$/, 'the variable $1', 'la variable $1'],
  [/\b(readiness|liveness|startup)Probe$/, 'the $1 probe', 'la sonda de $1'],
  [/\b(readiness|liveness|startup)Probe\.httpGet$/, 'the HTTP $1 probe', 'la sonda HTTP de $1'],
  [/\b(readiness|liveness|startup)Probe\.\w+\.path$/, "the $1 probe's path", 'la ruta de la sonda de $1'],
  [/\b(readiness|liveness|startup)Probe\.\w+\.port$/, "the $1 probe's port", 'el puerto de la sonda de $1'],
  [/\b(readiness|liveness|startup)Probe\.exec.*$/, "the $1 probe's command", 'el comando de la sonda de $1'],
  [/\b(readiness|liveness|startup)Probe\.(\w+)$/, "the $1 probe's $2", 'el campo $2 de la sonda de $1'],
  [/\bresources\.requests\.storage$|\bcapacity\.storage$/, 'the size', 'el tamaño'],
  [/\bhard\.requests\.(.+)$/, 'the quota of $R requests', 'la cuota de requests de $R'],
  [/\bhard\.limits\.(.+)$/, 'the quota of $R limits', 'la cuota de límites de $R'],
  [/\bhard\.(.+)$/, 'the quota of $R', 'la cuota de $R'],
  [/\blimits\.defaultRequest\.(\w+)$/, 'the default $R request', 'el request predeterminado de $R'],
  [/\blimits\.default\.(\w+)$/, 'the default $R limit', 'el límite predeterminado de $R'],
  [/\bresources\.requests\.(.+)$/, 'the $R request', 'el request de $R'],
  [/\bresources\.limits\.(.+)$/, 'the $R limit', 'el límite de $R'],
  [/\baverageUtilization$/, 'the target percentage', 'el porcentaje de uso'],
  [/\baverageValue$/, 'the target as a fixed amount', 'el valor fijo de uso'],
  [/\bmetrics\.resource\.target\.type$/, 'the kind of target', 'el tipo de target'],
  [/\bmetrics\.resource\.name$/, 'the measured resource', 'el recurso medido'],
  [/\bscaleTargetRef\.name$/, 'the workload to scale', 'el workload que escala'],
  [/\bscaleTargetRef\.kind$/, 'the kind of workload to scale', 'el tipo de workload que escala'],
  [/\bminReplicas$/, 'the minimum of pods', 'el mínimo de pods'],
  [/\bmaxReplicas$/, 'the maximum of pods', 'el máximo de pods'],
  [
    /\bfrom\.podSelector\.matchLabels\.(.+)$/,
    'the label $1 of the admitted pods',
    'la etiqueta $1 de los pods admitidos',
  ],
  [
    /^spec\.podSelector\.matchLabels\.(.+)$/,
    'the label $1 of the selected pods',
    'la etiqueta $1 de los pods elegidos',
  ],
  [/\bnodeSelector\.(.+)$/, "the nodeSelector's label $1", 'la etiqueta $1 del nodeSelector'],
  [/^spec\.selector\.(?:matchLabels\.)?(?!match)(.+)$/, "the selector's label $1", 'la etiqueta $1 del selector'],
  [/\b(?:backend\.service|backendRefs)\.name$/, 'the Service of a rule', 'el Service de una regla'],
  [/\bbackend\.service\.port\.number$|\bbackendRefs\.port$/, "the Service's port", 'el puerto del Service'],
  [/\bpaths\.path$|\bmatches\.path\.value$/, 'the path', 'la ruta'],
  [/\bparentRefs?\.name$/, 'the Gateway', 'el Gateway'],
  [/\brules\.host$/, 'the host', 'el host'],
  [/\bports\.port$/, 'the port', 'el puerto'],
  [/\bports\.(targetPort|nodePort|containerPort)$/, 'the $1', 'el $1'],
  [/\b(?:claimName|persistentVolumeClaimName)$/, 'the claim', 'el claim'],
  [/\bvolumeMounts\.mountPath$/, 'the mount path', 'la ruta de montaje'],
  [/\bvolumeMounts\.name$/, 'the mounted volume', 'el volumen montado'],
  [/\bstrategy\.type$/, 'the strategy', 'la estrategia'],
  [/\btaints\.(key|value|effect)$/, "the taint's $1", 'el campo $1 del taint'],
  [/\btolerations\.(key|value|effect|operator)$/, "the toleration's $1", 'el campo $1 de la toleration'],
];

/** These only lead to other fields. */
const WRAPPERS = ['spec', 'status', 'metadata', 'template', 'jobTemplate', 'containers'];
/** So many blocks of a manifest have these keys that the key alone names no field. */
const COMMON_KEYS = /^(name|namespace|kind|type|key|values?|operator|path|ports?|protocol|status|add|drop|match\w+)$/;

/**
 * A field without a name of its own is called by its key, as the learner sees it in a manifest: "the field maxSkew".
 * @param path  from the object, or from the container that has the field
 */
export function fieldName(path: readonly string[]): Sentence {
  const whole = path.join('.');
  for (const [end, en, es] of NAMES) {
    const groups = end.exec(whole);
    if (groups === null) continue;
    const [, first = '', second = ''] = groups;
    return (words) =>
      words.ofLanguage(en, es).replace(/\$[12R]/g, (mark) => {
        if (mark === '$R') return resourceName(first)(words);
        return mark === '$1' ? first : second;
      });
  }
  const key = path.at(-1) ?? 'spec';
  const block = path.slice(0, -1).findLast((name) => !WRAPPERS.includes(name));
  return (words) => words.field(key, COMMON_KEYS.test(key) ? block : undefined);
}

export function resourceName(resource: string): Sentence {
  if (resource === 'cpu') return () => 'CPU';
  return (words) => (resource === 'memory' ? words.ofLanguage('memory', 'memoria') : resource);
}
