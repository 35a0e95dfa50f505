/** A line `{{explain COMPONENT PART}}` in a lesson's text stands for that part of what the command `explain` says. */

import { ACCOUNT_PARTS, COMPONENTS, componentCalled } from '../../../shell/laptop/text/accounts/accounts.ts';
import { accountsIn } from '../../../shell/laptop/text/accounts/words.ts';
import type { Language } from '../../../sim/lib/language.ts';

export function withIncludedText(markdown: string, language: Language, complain: (message: string) => void): string {
  return markdown.replace(/^\{\{explain (\S+) (\S+)\}\}$/gm, (line, name: string, wanted: string) => {
    const component = componentCalled(name);
    const part = ACCOUNT_PARTS.find((each) => each === wanted);
    if (component && part) return accountsIn[language][component][part];
    complain(`${line} needs one of ${COMPONENTS.join(', ')}, and then one of ${ACCOUNT_PARTS.join(', ')}`);
    return line;
  });
}
