import { plural } from '../../sim/lib/language.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import type { FiringAlert, Hop, Symptom, System } from './incident.ts';

export const capital = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);
const seconds = (ms: number) => `${(ms / 1_000).toFixed(1)} s`;

/** How a journey fails, as the end of a sentence. */
function outcome({ kind, status }: Symptom): string {
  const said = status === undefined ? 'fails' : `answers HTTP ${status}`;
  const outcomes: Partial<Record<Symptom['kind'], string>> = {
    'no-answer': 'gets no answer',
    refused: 'is refused',
    'wrong-page': 'shows something else',
    data: 'lacks the old entries',
    slow: 'takes more than a second',
    sometimes: `sometimes ${said}`,
  };
  return outcomes[kind] ?? said;
}

function alertTicket({ name, en, prometheus }: FiringAlert): string {
  if (prometheus === undefined) return `An alert from the monitoring, \`${name}\`: "${en}"`;
  return `An alert from Prometheus, \`${name}\`: "${en}" Query it with \`promtool query instant ${prometheus} ALERTS\`.`;
}

export const english = {
  title: (seed: number, level: number) => `Incident ${seed}, level ${level}`,
  shortTitle: (seed: number) => `Incident ${seed}`,
  subject: ({ title }: System) => `On call for ${title.en}`,
  released: (names: string) => `${names}: routine release`,

  ticket(symptom: Symptom, { title, host }: System): string {
    const { kind, status, alert } = symptom;
    if (alert || kind === 'alert') return alert ? alertTicket(alert) : '';
    const [what = '', works] = [symptom.of?.en, symptom.works?.en];
    const from = (who: string, words: string) => `A ticket from ${who}: "${words}"`;
    const visitor = (words: string) =>
      from(`a visitor of ${title.en}`, works ? `${capital(works)} is fine, but ${words}` : capital(words));
    switch (kind) {
      case 'no-answer':
        return visitor(`${what} does not load. I wait and wait, and nothing comes.`);
      case 'refused':
        return visitor(`${what} does not open. My browser says that ${host} refused to connect.`);
      case 'not-found':
        return visitor(`${what} is gone. I only get 404 Not Found.`);
      case 'timeout':
        return visitor(`${what} keeps me waiting, and then says 504 Gateway Time-out.`);
      case 'gateway':
      case 'error':
        return visitor(`${what} only shows the error ${status}. Is it me?`);
      case 'wrong-page':
        return visitor(`${what} looks nothing like it did yesterday.`);
      case 'data':
        return visitor(`${what} is empty. What I entered yesterday is gone!`);
      case 'slow':
        return visitor(`${what} is terribly slow. Every click takes seconds.`);
      case 'sometimes':
        return visitor(`${what} works only now and then. If I reload often enough, it comes.`);
      case 'write':
        return visitor(`${what} fails every time that I send it.`);
      case 'open':
        return from(
          'the security team',
          `We test this rule of ${title.en} every hour, and it no longer holds: ${what}.`,
        );
      case 'kubectl':
        return from('a developer', `The site of ${title.en} is up, but I cannot change anything with kubectl.`);
      case 'release':
        return from('a developer', `Our release of ${title.en} does not finish. Visitors have not complained yet.`);
    }
  },
  /** The ticket in a few words. */
  headline(symptom: Symptom): string {
    if (symptom.alert) return `alert ${symptom.alert.name}`;
    const what = symptom.of?.en.replaceAll('`', '') ?? '';
    const headlines: Partial<Record<Symptom['kind'], string>> = {
      'no-answer': `${what} does not load`,
      open: `no longer true: ${what}`,
      kubectl: 'kubectl cannot change anything',
      release: 'the release does not finish',
    };
    return headlines[symptom.kind] ?? `${what} ${outcome(symptom)}`;
  },
  recentChanges: 'Recent changes',
  where: ({ about, namespace, host }: System) =>
    `${about.en} All are in the namespace \`${namespace}\`, at \`http://${host}\`.`,
  task: (level: number): string =>
    level === 1
      ? 'Find the cause and fix it. Keep the changes that do no harm.'
      : 'Find and fix several causes; one may hide another. Keep the harmless changes.',
  goals: {
    served: 'Service is back: visitors are served, and nothing is exposed.',
    holds: 'The fix holds until the next morning, and the harmless changes stay.',
  },

  found: (symptom: Symptom) =>
    symptom.kind === 'open'
      ? `This no longer holds: ${symptom.of?.en.replaceAll('`', '')}.`
      : `${capital(symptom.of?.en ?? '')} ${outcome(symptom)}.`,
  stillFires: ({ name, en }: FiringAlert) => `The alert ${name} fires: ${en.replaceAll('`', '')}`,
  undone: (log: LocalizedText) => `This change is undone: "${log.en}".`,
  noApi: 'kubectl cannot change anything.',
  hangs: (name: string) => `The last release of ${name} has not finished.`,
  crowdSentAway: 'Real visitors cannot be sent away: `crowd.service` on the laptop must run as it did.',
  causesGone: (gone: number, all: number) => `${gone} of ${all} causes ${plural(gone, 'is', 'are')} gone.`,
  noAid: (name: string) => `${name} is off in an incident, because a real cluster has no such command.`,

  hop(hop: Hop): string {
    const at = `\`${hop.at}\``;
    switch (hop.kind) {
      case 'call':
        return hop.at === ''
          ? `The request does not reach the proxy at the cluster's entrance: ${hop.error}.`
          : `The request gets as far as ${at}, whose call to \`${hop.to}\` fails: ${hop.error}.`;
      case 'answer':
        return `The request ends at ${at}, which itself answers: ${hop.error}.`;
      case 'slow':
        return `The answer takes ${seconds(hop.totalMs)}, and ${seconds(hop.ownMs)} of that pass at ${at}. \`kubectl top\` shows how busy pods and nodes are.`;
      case 'content':
        return `The request succeeds, and ${at} gives the wrong answer.`;
      case 'pods': {
        const states = { missing: 'are not created', pending: 'get no node', unready: 'do not become Ready' };
        return `The release stops at ${at}: its new pods ${states[hop.state]}.`;
      }
      case 'api':
        return 'The API server accepts no change. It and etcd run on `cp-1`, where `ssh` still works.';
      case 'alert':
        return `No request fails yet. Measure twice what the alert watches, and see how fast it rises: \`${hop.measure}\``;
      case 'fence':
        return `Requests get through, against this rule: ${hop.fence.en}.`;
    }
  },
  object: (kind: string, name: string, namespace: string) =>
    `the ${kind} \`${name}\`${namespace === '' ? '' : ` in \`${namespace}\``}`,
  links: { hop: 'where it fails', object: 'the object', evidence: 'what is wrong' },
};

export type IncidentWords = typeof english;
