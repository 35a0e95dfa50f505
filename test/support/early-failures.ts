/** A reporter for long runs, because Vitest prints its errors only at the end. It also notes each file's time for `.ci/run`. */
import { appendFileSync } from 'node:fs';
import type { Plugin } from 'vitest/config';
import type { Reporter, TestCase, TestModule, TestSuite } from 'vitest/node';

type Errors = ReturnType<TestSuite['errors']>;

function print(where: string, errors: Readonly<Errors> = []): void {
  for (const { diff, message } of errors) console.log([`FAILED ${where}`, message, diff ?? ''].join('\n'));
}

const nameOf = ({ fullName, module }: TestCase | TestSuite) => `${module.relativeModuleId} > ${fullName}`;

const reporter: Reporter = {
  onTestCaseResult(test: TestCase) {
    const { errors, state } = test.result();
    if (state === 'failed') print(nameOf(test), errors);
  },
  onTestSuiteResult: (suite: TestSuite) => print(nameOf(suite), suite.errors()),
  onTestModuleEnd(file: TestModule) {
    print(file.relativeModuleId, file.errors());
    const times = process.env['K8SD_FILE_TIMES'];
    // Some files boot a cluster while they are imported.
    const { collectDuration, duration } = file.diagnostic();
    if (times)
      appendFileSync(times, `${Math.round((collectDuration + duration) / 1_000)} s ${file.relativeModuleId}\n`);
  },
};

/** A plugin, because the option `reporters` would replace those that Vitest chooses, such as the one for GitHub. */
export function earlyFailures(): Plugin {
  return { name: 'early-failures', configureVitest: ({ vitest }) => void vitest.config.reporters.push(reporter) };
}
