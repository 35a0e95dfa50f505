import type { WhyWords } from './words-en.ts';

export const whySpanish: WhyWords = {
  language: 'es',
  root: 'aquí empezó todo',
  version: (version) => `la ${version}`,
  retired: {
    removed: (name, since, now) => `${name} se eliminó en ${since}: ${now}.`,
    deprecated: (name, since, now) => `${name} está en desuso desde ${since}: ${now}.`,
    ignored: (name, since, now) => `${name} no tiene ningún efecto desde ${since}: ${now}.`,
    replaced: (name, since, now) => `${name} tiene sustituto desde ${since}: ${now}.`,
    retired: (name, since, now) => `${name} se retiró en ${since}: ${now}.`,
    abandoned: (name, _since, now) => `${name} se abandonó: ${now}.`,
    misspelt: (name, _since, now) => `${name} nunca existió: ${now}.`,
  },
  badUrl: (url) => `why: «${url}» no es una URL que pueda seguir. Escríbela como http://web:8080/ruta o tcp://db:5432.`,
  badHeader: (header) => `why: «${header}» no es una cabecera. Escríbela como -H 'Host: shop.example'.`,
  needsUrl: 'why: --from y -H necesitan una URL, por ejemplo: why --from pod/web http://api',
  needsValue: (flag) => `why: ${flag} necesita un valor.`,
  unknownFlag: (flag) => `why: ${flag} no existe y no tiene efecto.`,
  noClient: (name) => `why: ningún pod o máquina en marcha se llama ${name}. «kubectl get pods -A» lista los pods.`,
};
