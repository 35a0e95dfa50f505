/** `exam`: practice for an exam, full screen in a terminal and as plain lines elsewhere. */
import { domainNamed } from '../../../lessons/exam/certificates.ts';
import { EXAMS, type ExamPlan, MAX_TASKS, usualTasksOf } from '../../../lessons/exam/plan.ts';
import { type CommandRun, complain, exitStatus } from '../command.ts';
import { domainWordsOf } from '../exam-domains.ts';
import type { Parsed } from '../flags.ts';
import { wholeNumber } from '../numbers.ts';
import { openTutor, settle } from './tutor.ts';

const MAX_MINUTES = 600;

export const runExam: CommandRun = async (parsed, context) => {
  const plan = planOf(parsed);
  if (typeof plan === 'string') return complain(context, plan, exitStatus.usage);
  const settled = settle(parsed, context);
  if (!settled.ok) return complain(context, settled.message, exitStatus.usage);
  const isJson = parsed.switches.has('json');
  const inTutor = () => openTutor(settled, context, { exam: plan });
  if (settled.hasTerminal && !settled.isPlain && !isJson) return inTutor();
  const { runPlainExam } = await import('../plain-exam.ts');
  return runPlainExam(plan, { ...settled, isJson, review: inTutor }, context);
};

/** @returns what is wrong, if the command line is not valid */
function planOf({ operands, values }: Parsed): ExamPlan | string {
  const [name = 'cka'] = operands;
  const certificate = EXAMS.find((exam) => exam === name.toUpperCase());
  if (certificate === undefined) return `there is practice for cka and ckad, not for ${name}.`;
  const asked = values.get('domain');
  const domain = asked && domainNamed(asked, certificate)?.words[0];
  if (asked !== undefined && !domain)
    return `the ${certificate} has no domain ${JSON.stringify(asked)}: choose one of ${domainWordsOf(certificate).join(', ')}.`;
  const tasks = wholeNumber(values.get('tasks') ?? String(usualTasksOf(domain)), 1, MAX_TASKS);
  if (tasks === undefined) return `--tasks takes a whole number from 1 to ${MAX_TASKS}.`;
  const minutes = wholeNumber(values.get('minutes') ?? '', 1, MAX_MINUTES);
  if (values.has('minutes') && minutes === undefined) return `--minutes takes a whole number from 1 to ${MAX_MINUTES}.`;
  const seed = wholeNumber(values.get('seed') ?? '', 0, Number.MAX_SAFE_INTEGER);
  if (values.has('seed') && seed === undefined) return '--seed takes a whole number.';
  return { certificate, domain, tasks, minutes, seed };
}
