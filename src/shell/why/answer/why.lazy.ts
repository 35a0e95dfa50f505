/** `why` for the tutor and for incidents, which start before they need these rules and those of all add-ons. */

export { sentenceOf } from '../print/sentence.ts';
export { requestOfUrl } from '../rules/requests/url.ts';
export { worldWithout } from '../steps/origins/other-history.ts';
export { deepestReason, reasonOfLastRequest, reasonOfRequest } from './deepest-reason.ts';
export { obstaclesIn } from './obstacles.ts';
export { originsOf } from './proven-origins.ts';
export { firstTroubled, why, whyAnything } from './why.ts';
