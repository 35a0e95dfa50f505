/**
 * AWK Statement Execution
 *
 * Async statement executor supporting file I/O operations.
 */

import {
  assertDefenseContext,
  awaitWithDefenseContext,
} from "../../../security/defense-context.js";
import type {
  AwkArrayAccess,
  AwkExpr,
  AwkRedirection,
  AwkStmt,
  AwkVariable,
} from "../ast.js";
import { formatPrintf } from "../format.js";
import { writeOutput, writeTo } from "./channels.js";
import type { AwkRuntimeContext } from "./context.js";
import { evalExpr, setBlockExecutor } from "./expressions.js";
import { fromInput, isTruthy, toAwkString, toNumber } from "./type-coercion.js";
import type { AwkValue } from "./types.js";
import { deleteArray, deleteArrayElement, getArray } from "./variables.js";

// Register the block executor with expressions module (for user function calls)
setBlockExecutor(executeBlock);

function assertAwkDefenseContext(ctx: AwkRuntimeContext, phase: string): void {
  assertDefenseContext(ctx.requireDefenseContext, "awk", phase);
}

function withDefenseContext<T>(
  ctx: AwkRuntimeContext,
  phase: string,
  op: () => Promise<T>,
): Promise<T> {
  return awaitWithDefenseContext(ctx.requireDefenseContext, "awk", phase, op);
}

/**
 * Execute a block of statements.
 */
export async function executeBlock(
  ctx: AwkRuntimeContext,
  statements: AwkStmt[],
): Promise<void> {
  assertAwkDefenseContext(ctx, "block execution");
  for (const stmt of statements) {
    await withDefenseContext(ctx, "statement execution", () =>
      executeStmt(ctx, stmt),
    );
    if (shouldBreakExecution(ctx)) {
      break;
    }
  }
}

/**
 * Check if execution should break out of current block.
 */
function shouldBreakExecution(ctx: AwkRuntimeContext): boolean {
  return (
    ctx.shouldExit ||
    ctx.shouldNext ||
    ctx.shouldNextFile ||
    ctx.loopBreak ||
    ctx.loopContinue ||
    ctx.hasReturn
  );
}

/**
 * Execute a single statement.
 */
async function executeStmt(
  ctx: AwkRuntimeContext,
  stmt: AwkStmt,
): Promise<void> {
  assertAwkDefenseContext(ctx, "single statement execution");
  const turn = ctx.takeTurn?.();
  if (turn) await turn;
  ctx.coverage?.hit(`awk:stmt:${stmt.type}`);
  switch (stmt.type) {
    case "block":
      await withDefenseContext(ctx, "nested block statement", () =>
        executeBlock(ctx, stmt.statements),
      );
      break;

    case "expr_stmt":
      await withDefenseContext(ctx, "expression statement", () =>
        evalExpr(ctx, stmt.expression),
      );
      break;

    case "print":
      await withDefenseContext(ctx, "print statement", () =>
        executePrint(ctx, stmt.args, stmt.output),
      );
      break;

    case "printf":
      await withDefenseContext(ctx, "printf statement", () =>
        executePrintf(ctx, stmt.format, stmt.args, stmt.output),
      );
      break;

    case "if":
      await withDefenseContext(ctx, "if statement", () => executeIf(ctx, stmt));
      break;

    case "while":
      await withDefenseContext(ctx, "while statement", () =>
        executeWhile(ctx, stmt),
      );
      break;

    case "do_while":
      await withDefenseContext(ctx, "do-while statement", () =>
        executeDoWhile(ctx, stmt),
      );
      break;

    case "for":
      await withDefenseContext(ctx, "for statement", () =>
        executeFor(ctx, stmt),
      );
      break;

    case "for_in":
      await withDefenseContext(ctx, "for-in statement", () =>
        executeForIn(ctx, stmt),
      );
      break;

    case "break":
      ctx.loopBreak = true;
      break;

    case "continue":
      ctx.loopContinue = true;
      break;

    case "next":
      ctx.shouldNext = true;
      break;

    case "nextfile":
      ctx.shouldNextFile = true;
      break;

    case "exit":
      ctx.shouldExit = true;
      {
        const codeExpr = stmt.code;
        ctx.exitCode = codeExpr
          ? Math.floor(
              toNumber(
                await withDefenseContext(ctx, "exit code expression", () =>
                  evalExpr(ctx, codeExpr),
                ),
              ),
            )
          : ctx.exitCode;
      }
      break;

    case "return":
      ctx.hasReturn = true;
      {
        const returnExpr = stmt.value;
        ctx.returnValue = returnExpr
          ? await withDefenseContext(ctx, "return expression", () =>
              evalExpr(ctx, returnExpr),
            )
          : "";
      }
      break;

    case "delete":
      await withDefenseContext(ctx, "delete statement", () =>
        executeDelete(ctx, stmt.target),
      );
      break;
  }
}

/**
 * Execute print statement with optional file redirection.
 * Numbers are formatted using OFMT (default "%.6g").
 */
async function executePrint(
  ctx: AwkRuntimeContext,
  args: AwkExpr[],
  output?: AwkRedirection,
): Promise<void> {
  assertAwkDefenseContext(ctx, "print execution");
  const values: string[] = [];
  for (const arg of args) {
    const val = await withDefenseContext(ctx, "print argument evaluation", () =>
      evalExpr(ctx, arg),
    );
    values.push(toAwkString(val, ctx.OFMT));
  }
  await write(ctx, values.join(ctx.OFS) + ctx.ORS, output);
}

/**
 * Execute printf statement with optional file redirection.
 */
async function executePrintf(
  ctx: AwkRuntimeContext,
  format: AwkExpr,
  args: AwkExpr[],
  output?: AwkRedirection,
): Promise<void> {
  assertAwkDefenseContext(ctx, "printf execution");
  const formatStr = toAwkString(
    await withDefenseContext(ctx, "printf format evaluation", () =>
      evalExpr(ctx, format),
    ),
  );
  const values: AwkValue[] = [];
  for (const arg of args) {
    values.push(
      await withDefenseContext(ctx, "printf argument evaluation", () =>
        evalExpr(ctx, arg),
      ),
    );
  }
  await write(ctx, formatPrintf(formatStr, values), output);
}

async function write(
  ctx: AwkRuntimeContext,
  text: string,
  output?: AwkRedirection,
): Promise<void> {
  if (!output) return writeOutput(ctx, text);
  await writeTo(
    ctx,
    output.redirect,
    toAwkString(await evalExpr(ctx, output.file)),
    text,
  );
}

/**
 * Execute if statement.
 */
async function executeIf(
  ctx: AwkRuntimeContext,
  stmt: { condition: AwkExpr; consequent: AwkStmt; alternate?: AwkStmt },
): Promise<void> {
  assertAwkDefenseContext(ctx, "if execution");
  if (
    isTruthy(
      await withDefenseContext(ctx, "if condition evaluation", () =>
        evalExpr(ctx, stmt.condition),
      ),
    )
  ) {
    await withDefenseContext(ctx, "if consequent execution", () =>
      executeStmt(ctx, stmt.consequent),
    );
  } else if (stmt.alternate) {
    const alternate = stmt.alternate;
    await withDefenseContext(ctx, "if alternate execution", () =>
      executeStmt(ctx, alternate),
    );
  }
}

/**
 * Execute while loop.
 */
async function executeWhile(
  ctx: AwkRuntimeContext,
  stmt: { condition: AwkExpr; body: AwkStmt },
): Promise<void> {
  assertAwkDefenseContext(ctx, "while execution");
  while (
    isTruthy(
      await withDefenseContext(ctx, "while condition evaluation", () =>
        evalExpr(ctx, stmt.condition),
      ),
    )
  ) {
    await withDefenseContext(ctx, "while body execution", () =>
      executeStmt(ctx, stmt.body),
    );
    ctx.loopContinue = false;

    if (ctx.loopBreak) {
      ctx.loopBreak = false;
      break;
    }
    if (shouldBreakExecution(ctx)) {
      break;
    }
  }
}

/**
 * Execute do-while loop.
 */
async function executeDoWhile(
  ctx: AwkRuntimeContext,
  stmt: { body: AwkStmt; condition: AwkExpr },
): Promise<void> {
  assertAwkDefenseContext(ctx, "do-while execution");
  do {
    await withDefenseContext(ctx, "do-while body execution", () =>
      executeStmt(ctx, stmt.body),
    );
    ctx.loopContinue = false;

    if (ctx.loopBreak) {
      ctx.loopBreak = false;
      break;
    }
    if (shouldBreakExecution(ctx)) {
      break;
    }
  } while (
    isTruthy(
      await withDefenseContext(ctx, "do-while condition evaluation", () =>
        evalExpr(ctx, stmt.condition),
      ),
    )
  );
}

/**
 * Execute for loop.
 */
async function executeFor(
  ctx: AwkRuntimeContext,
  stmt: {
    init?: AwkExpr;
    condition?: AwkExpr;
    update?: AwkExpr;
    body: AwkStmt;
  },
): Promise<void> {
  assertAwkDefenseContext(ctx, "for execution");
  const initExpr = stmt.init;
  const conditionExpr = stmt.condition;
  const updateExpr = stmt.update;

  if (initExpr) {
    await withDefenseContext(ctx, "for init evaluation", () =>
      evalExpr(ctx, initExpr),
    );
  }

  while (
    !conditionExpr ||
    isTruthy(
      await withDefenseContext(ctx, "for condition evaluation", () =>
        evalExpr(ctx, conditionExpr),
      ),
    )
  ) {
    await withDefenseContext(ctx, "for body execution", () =>
      executeStmt(ctx, stmt.body),
    );
    ctx.loopContinue = false;

    if (ctx.loopBreak) {
      ctx.loopBreak = false;
      break;
    }
    if (shouldBreakExecution(ctx)) {
      break;
    }

    if (updateExpr) {
      await withDefenseContext(ctx, "for update evaluation", () =>
        evalExpr(ctx, updateExpr),
      );
    }
  }
}

/**
 * Execute for-in loop (iterate over array keys).
 */
async function executeForIn(
  ctx: AwkRuntimeContext,
  stmt: { variable: string; array: string; body: AwkStmt },
): Promise<void> {
  assertAwkDefenseContext(ctx, "for-in execution");
  const array = getArray(ctx, stmt.array);
  if (!array) return;

  for (const key of Object.keys(array)) {
    ctx.vars[stmt.variable] = fromInput(key);

    await withDefenseContext(ctx, "for-in body execution", () =>
      executeStmt(ctx, stmt.body),
    );
    ctx.loopContinue = false;

    if (ctx.loopBreak) {
      ctx.loopBreak = false;
      break;
    }
    if (shouldBreakExecution(ctx)) {
      break;
    }
  }
}

/**
 * Execute delete statement.
 */
async function executeDelete(
  ctx: AwkRuntimeContext,
  target: AwkArrayAccess | AwkVariable,
): Promise<void> {
  assertAwkDefenseContext(ctx, "delete execution");
  if (target.type === "array_access") {
    const key = toAwkString(
      await withDefenseContext(ctx, "delete key evaluation", () =>
        evalExpr(ctx, target.key),
      ),
    );
    deleteArrayElement(ctx, target.array, key);
  } else if (target.type === "variable") {
    deleteArray(ctx, target.name);
  }
}
