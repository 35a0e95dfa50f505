import { plural } from '../../sim/lib/language.ts';
import type { FiringAlert, Symptom } from './incident.ts';
import { capital, type IncidentWords } from './words-en.ts';

const seconds = (ms: number) => `${(ms / 1_000).toFixed(1).replace('.', ',')} s`;

function outcome({ kind, status }: Symptom): string {
  const said = status === undefined ? 'falla' : `responde HTTP ${status}`;
  const outcomes: Partial<Record<Symptom['kind'], string>> = {
    'no-answer': 'no responde',
    refused: 'rechaza la conexión',
    'wrong-page': 'muestra otra cosa',
    data: 'no tiene las entradas antiguas',
    slow: 'tarda más de un segundo',
    sometimes: `a veces ${said}`,
  };
  return outcomes[kind] ?? said;
}

function alertTicket({ name, es, prometheus }: FiringAlert): string {
  if (prometheus === undefined) return `Una alerta de la monitorización, \`${name}\`: «${es}»`;
  return `Una alerta de Prometheus, \`${name}\`: «${es}» Consúltalo con \`promtool query instant ${prometheus} ALERTS\`.`;
}

export const spanish: IncidentWords = {
  title: (seed, level) => `Incidente ${seed}, nivel ${level}`,
  shortTitle: (seed) => `Incidente ${seed}`,
  subject: ({ title }) => `De guardia en ${title.es}`,
  released: (names) => `${names}: despliegue rutinario`,

  ticket(symptom, { title, host }) {
    const { kind, status, alert } = symptom;
    if (alert || kind === 'alert') return alert ? alertTicket(alert) : '';
    const [what = '', works] = [symptom.of?.es, symptom.works?.es];
    const from = (who: string, words: string) => `Un ticket ${who}: «${words}»`;
    const visitor = (words: string) =>
      from(`de alguien que visita ${title.es}`, works ? `${capital(works)} va bien, pero ${words}` : capital(words));
    switch (kind) {
      case 'no-answer':
        return visitor(`${what} no carga. Espero y espero, y no llega nada.`);
      case 'refused':
        return visitor(`${what} no se abre. Mi navegador dice que ${host} rechazó la conexión.`);
      case 'not-found':
        return visitor(`${what} ya no está. Solo me sale 404 Not Found.`);
      case 'timeout':
        return visitor(`${what} me hace esperar, y luego dice 504 Gateway Time-out.`);
      case 'gateway':
      case 'error':
        return visitor(`${what} solo muestra el error ${status}. ¿Es cosa mía?`);
      case 'wrong-page':
        return visitor(`${what} no se parece en nada a lo de ayer.`);
      case 'data':
        return visitor(`${what} no tiene nada. ¡Lo que guardé ayer ya no está!`);
      case 'slow':
        return visitor(`${what} tarda muchísimo. Cada clic lleva segundos.`);
      case 'sometimes':
        return visitor(`${what} solo funciona a ratos. Si recargo varias veces, sale.`);
      case 'write':
        return visitor(`${what} falla cada vez que lo envío.`);
      case 'open':
        return from(
          'del equipo de seguridad',
          `Cada hora probamos esta regla en ${title.es}, y ya no se cumple: ${what}.`,
        );
      case 'kubectl':
        return from('de desarrollo', `${capital(title.es)} funciona, pero no puedo cambiar nada con kubectl.`);
      case 'release':
        return from(
          'de desarrollo',
          `Nuestro despliegue en ${title.es} no termina. Los visitantes aún no se han quejado.`,
        );
    }
  },
  headline(symptom) {
    if (symptom.alert) return `alerta ${symptom.alert.name}`;
    const what = symptom.of?.es.replaceAll('`', '') ?? '';
    const headlines: Partial<Record<Symptom['kind'], string>> = {
      'no-answer': `${what} no carga`,
      open: `ya no se cumple: ${what}`,
      kubectl: 'kubectl no puede cambiar nada',
      release: 'el despliegue no termina',
    };
    return headlines[symptom.kind] ?? `${what} ${outcome(symptom)}`;
  },
  recentChanges: 'Cambios recientes',
  where: ({ about, namespace, host }) =>
    `${about.es} Todo está en el namespace \`${namespace}\`, en \`http://${host}\`.`,
  task: (level) =>
    level === 1
      ? 'Encuentra la causa y repárala. Conserva los cambios que no hacen daño.'
      : 'Repara varias causas; una puede ocultar a otra. Conserva los cambios inocuos.',
  goals: {
    served: 'Que vuelva el servicio para todos, sin que nada quede expuesto.',
    holds: 'Que el arreglo aguante hasta mañana, sin deshacer cambios inocuos.',
  },

  found: (symptom) =>
    symptom.kind === 'open'
      ? `Ya no se cumple: ${symptom.of?.es.replaceAll('`', '')}.`
      : `${capital(symptom.of?.es ?? '')} ${outcome(symptom)}.`,
  stillFires: ({ name, es }) => `La alerta ${name} está activa: ${es.replaceAll('`', '')}`,
  undone: (log) => `Se ha deshecho este cambio: «${log.es}».`,
  noApi: 'kubectl no puede cambiar nada.',
  hangs: (name) => `El último despliegue de ${name} no ha terminado.`,
  crowdSentAway: 'A los visitantes reales no se los puede echar: `crowd.service` debe seguir como estaba en la laptop.',
  causesGone: (gone, all) => `${gone} de ${all} causas ya no ${plural(gone, 'está', 'están')}.`,
  noAid: (name) => `${name} está desactivado en un incidente, porque un clúster real no tiene ese comando.`,

  hop(hop) {
    const at = `\`${hop.at}\``;
    switch (hop.kind) {
      case 'call':
        return hop.at === ''
          ? `La petición no llega al proxy de entrada del clúster: ${hop.error}.`
          : `La petición llega hasta ${at}, cuya llamada a \`${hop.to}\` falla: ${hop.error}.`;
      case 'answer':
        return `La petición termina en ${at}, que responde con un error propio: ${hop.error}.`;
      case 'slow':
        return `La respuesta tarda ${seconds(hop.totalMs)}, de los que ${seconds(hop.ownMs)} se van en ${at}. \`kubectl top\` muestra la carga de pods y nodos.`;
      case 'content':
        return `La petición se completa, y ${at} da la respuesta equivocada.`;
      case 'pods': {
        const states = { missing: 'no se crean', pending: 'no reciben nodo', unready: 'no llegan a estar listos' };
        return `El despliegue se detiene en ${at}: sus pods nuevos ${states[hop.state]}.`;
      }
      case 'api':
        return 'El API server no acepta ningún cambio. Se ejecuta con etcd en `cp-1`, donde `ssh` sigue funcionando.';
      case 'alert':
        return `Aún no falla ninguna petición. Mide dos veces lo que vigila la alerta, y mira a qué ritmo sube: \`${hop.measure}\``;
      case 'fence':
        return `Pasan peticiones, en contra de esta regla: ${hop.fence.es}.`;
    }
  },
  object: (kind, name, namespace) => `el objeto ${kind} \`${name}\`${namespace === '' ? '' : ` de \`${namespace}\``}`,
  links: { hop: 'dónde falla', object: 'el objeto', evidence: 'qué está mal' },
};
