/** `--help` of the commands that exist only in the simulator. */
import type { Language } from '../../../../sim/lib/language.ts';
import type { ShellCommand } from '../../context/command.ts';

const HELP = {
  advance: {
    usage: 'advance DURATION',
    en: 'Lets simulated time pass at full speed, for example: advance 30s',
    es: 'Deja pasar tiempo simulado a toda velocidad, por ejemplo: advance 30s',
  },
  clock: {
    usage: 'clock',
    en: "Shows this machine's time, the age of the cluster, and any clock offsets.",
    es: 'Muestra la hora de esta máquina, la edad del clúster y los relojes desfasados.',
  },
  explain: {
    usage: 'explain pod NAME [-n NAMESPACE] | explain KIND | explain SUBJECT',
    en: "Explains a pod's scheduling, a kind's fields, a component or a retired feature.\nWithout arguments, it lists the subjects.",
    es: 'Explica el nodo de un pod, los campos de un tipo, un componente o algo retirado.\nSin argumentos, lista los temas.',
  },
  fault: {
    usage: 'fault list | fault inject KIND ARGUMENTS… | fault heal [NUMBER|all]',
    en: 'Lists, injects or heals faults, for example: fault inject power node-1',
    es: 'Lista, inyecta o repara fallos, por ejemplo: fault inject power node-1',
  },
  fork: {
    usage: 'fork COMMAND…',
    en: "Runs the command in a temporary copy of the cluster, for example:\nfork 'kubectl delete node node-1; sleep 60; kubectl get pods'",
    es: "Ejecuta el comando en una copia temporal del clúster, por ejemplo:\nfork 'kubectl delete node node-1; sleep 60; kubectl get pods'",
  },
  rewind: {
    usage: 'rewind DURATION',
    en: 'Returns the whole cluster to an earlier time, for example: rewind 30s',
    es: 'Devuelve el clúster entero a un momento anterior, por ejemplo: rewind 30s',
  },
  share: {
    usage: 'share [--with-secrets]',
    en: 'Prints this session as one line of text, which --state opens from a file.\nOf your folder, it has only the files that commands have read.\nIt asks first if one is private, or if the cluster is a copy of a real one.\n--with-secrets answers yes; a script needs it.',
    es: 'Imprime esta sesión en una línea de texto, que --state abre desde un archivo.\nDe tu carpeta, solo lleva los archivos que leyó algún comando.\nPregunta antes si uno es privado, o si el clúster es copia de uno real.\n--with-secrets responde que sí; un script lo necesita.',
  },
  trace: {
    usage: 'trace [-n ROWS] [TEXT] | trace packet IP PORT [tcp|udp]',
    en: 'Shows the latest messages between components, or only those that contain TEXT.\ntrace packet shows each hop of a packet, with the rules that match it.',
    es: 'Muestra los últimos mensajes entre componentes, o solo los que contienen TEXT.\ntrace packet muestra cada salto de un paquete, con las reglas que se le aplican.',
  },
  why: {
    usage: 'why [OBJECT | [--from POD] [-H HEADER] URL] [-n NAMESPACE] [--json]',
    en: 'Traces a symptom back to its root cause, for example: why deployment/web\nWith a URL, it follows that request hop by hop, in a copy of the cluster:\n  why --from pod/web http://api:8080/orders\nAlone, it begins with your last failed request and examines the whole cluster.\nIt tries things in copies: it lets time pass, leaves out your changes, and makes\nsmall edits. Your cluster does not change. Lines appear as they are known, for\nabout 5 s; Ctrl-C stops it. --json prints them all at the end.',
    es: 'Sigue un síntoma hasta su causa raíz, por ejemplo: why deployment/web\nCon una URL, sigue esa petición paso a paso, en una copia del clúster:\n  why --from pod/web http://api:8080/orders\nA solas, empieza por tu última petición fallida y examina el clúster entero.\nHace pruebas en copias: deja pasar el tiempo, omite tus cambios y hace retoques.\nTu clúster no cambia. Las líneas salen según se conocen, durante unos 5 s;\nCtrl-C lo detiene. --json las imprime todas al final.',
  },
} satisfies Record<string, Record<'usage' | Language, string>>;

type OwnCommand = keyof typeof HELP;

export function usageLine(name: OwnCommand): string {
  return `usage: ${HELP[name].usage}`;
}

export function helpText(name: OwnCommand, language: Language): string {
  return `${usageLine(name)}\n${HELP[name][language]}`;
}

/** Makes one of these commands answer `--help` and `-h`. Other commands are returned unchanged. */
export function withOwnHelp(command: ShellCommand): ShellCommand {
  const { name } = command;
  if (!isOwnCommand(name)) return command;
  return {
    ...command,
    run(args, io) {
      if (args[0] !== '--help' && args[0] !== '-h') return command.run(args, io);
      io.stdout(`${helpText(name, io.memory.language())}\n`);
      return 0;
    },
  };
}

function isOwnCommand(name: string): name is OwnCommand {
  return Object.hasOwn(HELP, name);
}
