/** The debrief of an incident, as Markdown. Its first page stands beside the scene and tells the results, and its second page the causes. */

import { VERSION } from '../../../platform/version.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { code, literal } from '../../texts/inline-markdown.ts';
import { timeOfChange } from '../../texts/logged-change.ts';
import { solutionOf } from '../draft.ts';
import type { Cause, Incident } from '../incident.ts';
import { flagsOf } from '../plan.ts';
import { LINKS, type LinkKind, linkNumber, partsOfSubject, type Trail, type TrailEnd } from '../trail.ts';
import { incidentWords } from '../words.ts';
import { minutesOf, stripOf } from './strip.ts';
import { postMortemWords } from './words.ts';

/** The second page on a screen of 80×24, less the indent of a list. */
const PAGE = { rows: 17, columns: 75 };

export interface PostMortem {
  readonly text: string;
  /** The details that do not fit on the two pages. */
  readonly appendix: string;
}

export function postMortemOf(incident: Incident, trail: Trail, end: TrailEnd, language: Language): PostMortem {
  const words = postMortemWords[language];
  const byImportance = [
    ...sourcesOf(incident, language),
    lessonsOf(incident, language),
    `${words.share}\n\`\`\`\n${resultLine(incident, trail, end, language)}\n\`\`\``,
    changeLogOf(incident, language),
    shortestWay(incident, language),
  ];
  const causesWith = (brief: readonly Cause[]) => causesOf(incident, trail, end, language, brief);
  const brief: Cause[] = [];
  for (const cause of incident.causes.toSorted((a, b) => b[language].length - a[language].length))
    if (rowsOf(causesWith(brief)) > PAGE.rows) brief.push(cause);
  const [page, appendix] = [[causesWith(brief)], brief.map((cause) => `${words.cause} ${cause[language]}`)];
  for (const part of byImportance) (rowsOf([...page, part].join('\n\n')) <= PAGE.rows ? page : appendix).push(part);
  return {
    text: [...resultsOf(incident, trail, end, language), ...page].join('\n\n'),
    appendix: appendix.join('\n\n'),
  };
}

/** The rows that Markdown takes when it is wrapped between words. */
function rowsOf(markdown: string): number {
  const lines = markdown.split('\n').filter((line) => line !== '```');
  let rows = lines.length;
  for (const line of lines) {
    let filled = -1;
    for (const { length } of line
      .replace(/`|\*\*|^\d\. /g, '')
      .trim()
      .split(' ')) {
      const isWrapped = filled >= 0 && filled + 1 + length > PAGE.columns;
      filled = isWrapped ? length : filled + 1 + length;
      rows += Number(isWrapped);
      for (; filled > PAGE.columns; filled -= PAGE.columns) rows++;
    }
  }
  return rows;
}

function resultsOf({ symptom }: Incident, trail: Trail, end: TrailEnd, language: Language): string[] {
  const words = postMortemWords[language];
  const { atUs, course, requestsLost } = end;
  const headline = literal(incidentWords[language].headline(symptom));
  const earlier = trail.morning ? ` ${words.earlierTry(literal(trail.morning[language]))}` : '';
  const restored = words.restored(minutesOf(atUs - trail.beganAtUs), requestsLost, course?.requestsSlow ?? 0);
  if (course === undefined) return [words.symptom(headline, undefined), restored];
  return [
    words.symptom(headline, minutesOf(course.untilUs - trail.beganAtUs)),
    stripOf(trail, atUs, course, language),
    `${restored}  \n${words.holds}${earlier}`,
  ];
}

/** Each cause with its fix and its place in the change log. @param brief  causes that get only the few words of the scene */
function causesOf(
  incident: Incident,
  { gone }: Trail,
  { course }: TrailEnd,
  language: Language,
  brief: readonly Cause[],
): string {
  const words = postMortemWords[language];
  const items = incident.causes.map((cause) => {
    const change = course?.fixes.find(({ id }) => id === cause.id)?.[language] ?? '';
    const fix = gone.includes(cause.id) ? words.fix(literal(change)) : words.workedAround;
    const logged = incident.changeLog[lineOf(incident, cause)];
    const time = logged && timeOfChange(logged, language);
    const origin = time ? words.logged(time) : cause.develops ? words.noChange : words.unlogged;
    const marks = cause.marks?.map((mark) => literal(mark[language])).join('; ') || code(cause.subject);
    const told = brief.includes(cause) ? words.inBrief(marks) : cause[language].trim().replaceAll('\n', ' ');
    return [`${words.cause} ${told}`, `${fix} ${origin}`];
  });
  if (items.length === 1) return items.flat().join('  \n');
  return items.map((lines, index) => `${index + 1}. ${lines.join('  \n   ')}`).join('\n');
}

/** @returns the index of its line in the change log, or -1. A harmless change may have the same words */
function lineOf({ changes }: Incident, { breaks, log }: Cause): number {
  const logged = changes.filter((change) => change.log !== undefined);
  return logged.findIndex((change) => change.log?.en === log?.en && change.script.includes(breaks));
}

function changeLogOf(incident: Incident, language: Language): string {
  const { causes, changeLog } = incident;
  const words = postMortemWords[language];
  const items = changeLog.map((entry, line) => {
    const index = causes.findIndex((cause) => lineOf(incident, cause) === line);
    return `- ${literal(entry[language])} (${index < 0 ? words.innocent : `**${words.guilty(index + 1, causes.length)}**`})`;
  });
  return [words.log, ...items].join('\n');
}

function sourcesOf({ causes }: Incident, language: Language): string[] {
  return causes.flatMap(({ source }, index) =>
    source ? postMortemWords[language].source(index + 1, causes.length, literal(source.title), source.url) : [],
  );
}

function lessonsOf({ causes }: Incident, language: Language): string {
  return postMortemWords[language].lessons([...new Set(causes.map(({ lesson }) => lesson))]);
}

/** One look at each cause, and its cure. */
function shortestWay(incident: Incident, language: Language): string {
  const lines = [...incident.causes.map(({ look }) => look), ...solutionOf(incident)];
  return [postMortemWords[language].shortest, ...lines.map((line) => `- ${code(line)}`)].join('\n');
}

/** For a room's projector. @param markOf  says how many have found a link */
export function roomPostMortem(incident: Incident, language: Language, markOf: (link: number) => string): string {
  const words = postMortemWords[language];
  const chains = incident.causes.map((cause, index) => {
    const { kind, name, namespace } = partsOfSubject(cause);
    const links: Record<LinkKind, string> = {
      hop: words.whereItFails,
      object: words.ledTo(incidentWords[language].object(kind, name, namespace)),
      evidence: cause[language],
    };
    const items = LINKS.map((link, at) => `${at + 1}. ${links[link]} *(${markOf(linkNumber(index, link))})*`);
    return [`**${words.chain(index + 1, incident.causes.length)}**`, ...items].join('\n');
  });
  const rest = [changeLogOf, shortestWay, sourcesOf, lessonsOf].flatMap((part) => part(incident, language));
  return [...chains, ...rest].join('\n\n');
}

/** The line names the version and the catalogue, because another catalogue may give another incident. */
export function resultLine({ catalogueMark, plan }: Incident, trail: Trail, end: TrailEnd, language: Language): string {
  const result = postMortemWords[language].result(minutesOf(end.atUs - trail.beganAtUs), trail.commands, end.help);
  return `npx k8s-descompuesto@${VERSION} incident ${flagsOf(plan, catalogueMark)} # ${result}`;
}
