/** `why` for the tutor and for incidents, which start before they need these rules and those of all add-ons. */

export { obstaclesIn } from './ahead/obstacles.ts';
export { deepestReason, reasonOfLastRequest, reasonOfRequest } from './deepest-reason.ts';
export { worldWithout } from './origins/other-history.ts';
export { sentenceOf } from './print/sentence.ts';
export { originsOf } from './proven-origins.ts';
export { requestOfUrl } from './requests/url.ts';
export { firstTroubled, why, whyAnything } from './why.ts';
