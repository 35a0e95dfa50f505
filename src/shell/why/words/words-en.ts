/** The words of `why` that are no findings. */
import type { Language } from '../../../sim/lib/language.ts';

export const whyEnglish = {
  language: 'en' as Language,
  root: 'this is where it began',
  version: (version: string) => version,
  retired: {
    removed: (name: string, since: string, now: string) => `${name} was removed in ${since}: ${now}.`,
    deprecated: (name: string, since: string, now: string) => `${name} has been deprecated since ${since}: ${now}.`,
    ignored: (name: string, since: string, now: string) => `${name} has had no effect since ${since}: ${now}.`,
    replaced: (name: string, since: string, now: string) => `${name} was replaced in ${since}: ${now}.`,
    retired: (name: string, since: string, now: string) => `${name} was retired in ${since}: ${now}.`,
    abandoned: (name: string, _since: string, now: string) => `${name} was given up: ${now}.`,
    misspelt: (name: string, _since: string, now: string) => `${name} never existed: ${now}.`,
  },
  badUrl: (url: string) =>
    `why: “${url}” is no URL that it can follow. Write it like http://web:8080/path or tcp://db:5432.`,
  badHeader: (header: string) => `why: “${header}” is no header. Write it like -H 'Host: shop.example'.`,
  needsUrl: 'why: --from and -H need a URL, for example: why --from pod/web http://api',
  needsValue: (flag: string) => `why: ${flag} needs a value.`,
  unknownFlag: (flag: string) => `why: ${flag} is unknown and has no effect.`,
  noClient: (name: string) => `why: no running pod or machine is called ${name}. “kubectl get pods -A” lists the pods.`,
};

export type WhyWords = typeof whyEnglish;
