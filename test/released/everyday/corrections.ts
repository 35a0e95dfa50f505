/** The lines whose result was wrong in a release. Each says where the right result comes from; a line in the changelog is no source. */
import type { Result } from './play.ts';

interface Correction {
  /** A part of the line. */
  readonly line: string;
  readonly wrongIn: readonly string[];
  /** Today's result, or the release that has it. */
  readonly right: Result | '1.0.0' | '1.1.0';
  readonly source: string;
}

const BOTH = ['1.0.0', '1.1.0'];
const brokenIn110 = (line: string, source: string): Correction => ({
  line,
  wrongIn: ['1.1.0'],
  right: '1.0.0',
  source,
});

export const CORRECTIONS: readonly Correction[] = [
  {
    line: 'change-cause=second',
    wrongIn: BOTH,
    right: { status: 0, output: 'deployment.apps/web annotated\n' },
    source: 'kubectl pkg/cmd/annotate/annotate.go: validateNoAnnotationOverwrites skips the change cause',
  },
  {
    line: 'kubectl rollout history',
    wrongIn: BOTH,
    right: { status: 0, output: 'deployment.apps/web \nREVISION  CHANGE-CAUSE\n1         first\n2         second\n\n' },
    source:
      'kubernetes pkg/controller/deployment/util/deployment_util.go copies the second cause to the new ReplicaSet',
  },
  {
    line: 'chmod +x /tmp/b',
    wrongIn: BOTH,
    right: { status: 127, output: 'sh: /tmp/b: not found\ncommand terminated with exit code 127\n' },
    source: 'linux fs/binfmt_script.c: only a space or a tab ends the name of the interpreter',
  },
  {
    line: './windows.sh',
    wrongIn: BOTH,
    right: { status: 127, output: '' },
    source: 'bash 5.2.15 on Linux: "cannot execute: required file not found"',
  },
  {
    line: 'https://charts.helm.sh/stable',
    wrongIn: BOTH,
    right: { status: 64, output: 'not simulated: the chart repository https://charts.helm.sh/stable.\n' },
    source: 'the host exists: helm.sh/blog/new-location-stable-incubator-charts',
  },
  {
    line: 'https://projectcontour.io',
    wrongIn: BOTH,
    right: {
      status: 64,
      output:
        'not simulated: the Internet. https://projectcontour.io/quickstart/contour.yaml is not built in; write the file yourself\n',
    },
    source: 'the host exists: projectcontour.io/getting-started',
  },
  {
    line: '--since "Jan 1 2020"',
    wrongIn: ['1.0.0'],
    right: '1.1.0',
    source: 'systemd 252 refuses this form: systemd-analyze timestamp "Jan 1 2020"',
  },
  brokenIn110('--since 2020-1-1', 'systemd 252 takes this form: systemd-analyze timestamp 2020-1-1'),
  brokenIn110('pow(1.05; 10)', 'pow of glibc 2.36'),
  brokenIn110('500 | f', 'jq keeps its calls on the heap: src/exec_stack.h'),
  brokenIn110('flatten | length', 'jq defines flatten in jq: src/builtin.jq'),
  brokenIn110('jq -n "$(seq -s + 900)"', 'the sum is 900 × 901 / 2'),
  brokenIn110('print $(seq -s + 1000)', 'the sum is 1,000 × 1,001 / 2'),
  brokenIn110('console.log(f(400))', 'Node 24'),
  brokenIn110('t.map(depth)', 'Node 24'),
  brokenIn110('sum(300)', 'mongosh runs scripts on Node'),
  brokenIn110('include "f" 200', 'helm pkg/engine/engine.go: recursionMaxNums is 1,000'),
  brokenIn110('template "f" 600', 'Go text/template/exec.go: maxExecDepth is 100,000'),
  brokenIn110("' or id = ' 900", 'the table has the ids 1, 2 and 3'),
  brokenIn110("' union all select ' 300", 'each of the 300 queries has one row'),
];
