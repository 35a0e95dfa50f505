/** Names the field of an object as a command or a person would, and never by its path: "the label app" for `metadata.labels.app`. */
import type { Sentence } from './lack.ts';

/** The end of a path, and its name in English and in Spanish. The first that matches counts. */
const NAMES: readonly (readonly [end: RegExp, en: string, es: string])[] = [
  [/template\.metadata\.labels\.(.+)$/, "the pods' label $1", 'el label $1 de los pods'],
  [/template\.metadata\.annotations\.(.+)$/, "the pods' annotation $1", 'la anotación $1 de los pods'],
  [/template\.metadata\.(labels|annotations)$/, '$1 of the pods', '$1 de los pods'],
  [/^metadata\.labels\.(.+)$/, 'the label $1', 'el label $1'],
  [/^metadata\.annotations\.(.+)$/, 'the annotation $1', 'la anotación $1'],
  [/^metadata\.ownerReferences.*$/, 'the owner', 'el dueño'],
  [/^(?:data|stringData)\.(.+)$/, 'the key $1', 'la clave $1'],
  [/^status\.conditions\.(.+)\.status$/, 'the condition $1', 'la condición $1'],
  [/^status\.phase$/, 'the phase', 'la fase'],
  [/^stringData$/, 'data', 'data'],
  [/\benv\.(.+)\.value$/, 'the variable $1', 'la variable $1'],
  [/\benv\.value$/, "a variable's value", 'el valor de una variable'],
  [/\benv\.name$/, "a variable's name", 'el nombre de una variable'],
  [/\b(?:secretKeyRef|secretRef)(?:\.name)?$/, 'the Secret to read from', 'el Secret del que lee'],
  [/\b(?:configMapKeyRef|configMapRef)(?:\.name)?$/, 'the ConfigMap to read from', 'el ConfigMap del que lee'],
  [/KeyRef\.key$/, 'the key to read', 'la clave que lee'],
  [/\benv\.(?!valueFrom)([^.]+)$/, 'the variable $1', 'la variable $1'],
  [/\b(readiness|liveness|startup)Probe$/, 'the $1 probe', 'la $1 probe'],
  [/\b(readiness|liveness|startup)Probe\.httpGet$/, 'the HTTP $1 probe', 'la $1 probe por HTTP'],
  [/\b(readiness|liveness|startup)Probe\.\w+\.path$/, "the $1 probe's path", 'la ruta de la $1 probe'],
  [/\b(readiness|liveness|startup)Probe\.\w+\.port$/, "the $1 probe's port", 'el puerto de la $1 probe'],
  [/\b(readiness|liveness|startup)Probe\.exec.*$/, "the $1 probe's command", 'el comando de la $1 probe'],
  [/\bresources\.requests\.storage$|\bcapacity\.storage$/, 'the size', 'el tamaño'],
  [/\bhard\.(.+)$/, 'the quota of $1', 'la cuota de $1'],
  [/\blimits\.defaultRequest\.(\w+)$/, 'the default $1 request', 'el request predeterminado de $1'],
  [/\blimits\.default\.(\w+)$/, 'the default $1 limit', 'el límite predeterminado de $1'],
  [/\bresources\.requests\.(.+)$/, 'the $1 request', 'el request de $1'],
  [/\bresources\.limits\.(.+)$/, 'the $1 limit', 'el límite de $1'],
  [/\bresources\.(requests|limits)$/, '$1', '$1'],
  [/\baverageUtilization$/, 'the target in percent', 'el objetivo en porcentaje'],
  [/\baverageValue$/, 'the target as a fixed amount', 'el objetivo como cantidad fija'],
  [/\bmetrics\.resource\.target\.type$/, 'the kind of target', 'el tipo de objetivo'],
  [/\bmetrics\.resource\.name$/, 'the measured resource', 'el recurso medido'],
  [/\bscaleTargetRef\.\w+$/, 'the workload to scale', 'lo que escala'],
  [/\bminReplicas$/, 'the minimum of pods', 'el mínimo de pods'],
  [/\bmaxReplicas$/, 'the maximum of pods', 'el máximo de pods'],
  [/\bfrom\.podSelector\.matchLabels\.(.+)$/, 'the label $1 of the admitted pods', 'el label $1 de los pods admitidos'],
  [/^spec\.podSelector\.matchLabels\.(.+)$/, 'the label $1 of the selected pods', 'el label $1 de los pods elegidos'],
  [/\bnodeSelector\.(.+)$/, 'the node label $1 to select', 'el label de nodo $1 que pide'],
  [/^spec\.selector\.(?:matchLabels\.)?(?!match)(.+)$/, "the selector's label $1", 'el label $1 del selector'],
  [/\b(?:backend\.service|backendRefs)\.name$/, 'the Service of a rule', 'el Service de una regla'],
  [/\brules\.host$/, 'the host', 'el host'],
  [/\bports\.(port|targetPort|nodePort)$/, 'the $1', 'el $1'],
  [/\b(?:claimName|persistentVolumeClaimName)$/, 'the claim', 'el claim'],
  [/\bvolumeMounts\.mountPath$/, 'the mount path', 'la ruta de montaje'],
  [/\bvolumeMounts\.name$/, 'the mounted volume', 'el volumen montado'],
  [/\bstrategy\.type$/, 'the strategy', 'la estrategia'],
  [/\btaints\.(key|value|effect)$/, "the taint's $1", 'el campo $1 del taint'],
  [/\btolerations\.(key|value|effect|operator)$/, "the toleration's $1", 'el campo $1 de la toleration'],
];

/** These only lead to other fields. */
const WRAPPERS = ['spec', 'metadata', 'template', 'jobTemplate'];

/**
 * A field without a name of its own is called by its key, and by the block of the manifest that has it: "maxSkew of topologySpreadConstraints".
 * @param path  from the object, or from the container that has the field
 */
export function fieldName(path: readonly string[]): Sentence {
  const whole = path.join('.');
  for (const [end, en, es] of NAMES) {
    const [match, key = ''] = end.exec(whole) ?? [];
    if (match !== undefined) return (words) => words.ofLanguage(en, es).replace('$1', () => key);
  }
  const [key = 'spec', block] = [path.at(-1), path.slice(0, -1).find((name) => !WRAPPERS.includes(name))];
  return (words) => (block === undefined ? key : words.fieldOf(key, block));
}
