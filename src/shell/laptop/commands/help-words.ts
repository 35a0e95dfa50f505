/** Commands that `help` lists, with their descriptions. */
import type { Bilingual } from '../../../sim/lib/language.ts';

type Rows = ReadonlyArray<readonly [commands: string, about: string]>;

const english: Rows = [
  ['kubectl', 'the cluster: get, describe, apply, logs, exec, …'],
  ['helm', 'charts and their releases: create, template, install, upgrade, rollback, test, …'],
  ['ssh NODE', 'log in to a machine, until exit; ssh NODE COMMAND runs one command there'],
  ['etcdctl', 'the database of the cluster, on a control plane: ssh cp-1'],
  ['systemctl, journalctl, crictl', 'services, logs and containers of a machine'],
  ['iptables-save, nft, conntrack, ip, ss', 'the network of a machine'],
  ['curl, nslookup, dig, ping', 'test HTTP, DNS and connectivity'],
  ['openssl x509, kubeadm certs', 'certificates'],
  ['cat, grep, sed, awk, jq, …', 'the usual text tools, with pipes, loops and redirection'],
  ['why [OBJECT]', 'trace a symptom back to its root cause'],
  ['explain pod NAME', 'why the scheduler chose that node, or none'],
  ['explain [SUBJECT]', 'what a component does; what replaced an old flag, field or API'],
  ['trace [WORD]', "the latest messages between the cluster's components"],
  ['sleep 30, advance 30s, clock', "let simulated time pass; show the cluster's time"],
  ['rewind 30s', 'return the whole cluster to an earlier time'],
  ["fork 'COMMANDS'", 'try something in a copy of the cluster'],
  ['fault list|inject|heal', 'break things, and repair them'],
];

const spanish: Rows = [
  ['kubectl', 'el clúster: get, describe, apply, logs, exec, …'],
  ['helm', 'charts y sus releases: create, template, install, upgrade, rollback, test, …'],
  ['ssh NODO', 'entrar en una máquina, hasta exit; ssh NODO COMANDO ejecuta un comando allí'],
  ['etcdctl', 'la base de datos del clúster, en un control plane: ssh cp-1'],
  ['systemctl, journalctl, crictl', 'servicios, logs y contenedores de una máquina'],
  ['iptables-save, nft, conntrack, ip, ss', 'la red de una máquina'],
  ['curl, nslookup, dig, ping', 'probar HTTP, DNS y la conectividad'],
  ['openssl x509, kubeadm certs', 'certificados'],
  ['cat, grep, sed, awk, jq, …', 'las herramientas de texto de siempre, con tuberías, bucles y redirección'],
  ['why [OBJETO]', 'seguir un síntoma hasta su causa raíz'],
  ['explain pod NOMBRE', 'por qué el scheduler eligió ese nodo, o ninguno'],
  ['explain [TEMA]', 'qué hace un componente; qué sustituyó a un flag, campo o API de antes'],
  ['trace [PALABRA]', 'los últimos mensajes entre los componentes del clúster'],
  ['sleep 30, advance 30s, clock', 'dejar pasar tiempo simulado; ver la hora del clúster'],
  ['rewind 30s', 'devolver el clúster entero a un momento anterior'],
  ["fork 'COMANDOS'", 'probar algo en una copia del clúster'],
  ['fault list|inject|heal', 'romper cosas, y repararlas'],
];

export const helpRows: Bilingual<Rows> = { en: english, es: spanish };
