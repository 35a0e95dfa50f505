/** The screen of a lesson, the sandbox and an exam's task. Each place selects its own content, so a typed letter draws only the prompt again. */
import { Box } from 'ink';
import { Lines } from '../components/lines.tsx';
import { NextAction, Picture, Prompt, Shell, Words, WorkHeader } from '../components/work.tsx';
import { useTheme, useTutor } from '../hooks/use-model.ts';
import { dividerWidth } from '../work/layout.ts';
import { workLayout } from '../work/work-layout.ts';

export function WorkScreen() {
  const { action, away, picture, prompt, shell, words } = useTutor(workLayout);
  const divider = ` ${useTheme().paint('border', '│')}`;
  const hasColumns = shell.left > 0;
  const height = prompt.top + prompt.height - 1;
  return (
    <Box flexDirection="column" paddingX={1}>
      <WorkHeader />
      <Box flexDirection={hasColumns ? 'row' : 'column'}>
        <Box flexDirection="column" flexShrink={0} width={words.width} height={hasColumns ? height : shell.top - 1}>
          <Box flexShrink={0} height={words.top - 1} flexDirection="column">
            <Picture {...picture} />
          </Box>
          <Words {...words} />
        </Box>
        {hasColumns && (
          <Box flexShrink={0} width={dividerWidth}>
            <Lines lines={Array(height).fill(divider)} />
          </Box>
        )}
        <Box flexDirection="column" flexShrink={0} width={shell.width}>
          <Shell {...shell} />
          <NextAction {...action} away={away} />
          <Prompt {...prompt} />
        </Box>
      </Box>
    </Box>
  );
}
