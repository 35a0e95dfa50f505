/**
 * AWK Interpreter
 *
 * Main interpreter class that orchestrates AWK program execution.
 */

import { ExecutionLimitError } from "../../../interpreter/errors.js";
import {
  assertDefenseContext as assertDefenseContextInvariant,
  awaitWithDefenseContext,
} from "../../../security/defense-context.js";
import type { AwkPattern, AwkProgram, AwkRule } from "../ast.js";
import type { AwkRuntimeContext } from "./context.js";
import { evalExpr } from "./expressions.js";
import { setCurrentLine } from "./fields.js";
import { executeBlock } from "./statements.js";
import { isTruthy, matchRegex } from "./type-coercion.js";

export class AwkInterpreter {
  private ctx: AwkRuntimeContext;
  private program: AwkProgram | null = null;
  private rangeStates: boolean[] = [];

  constructor(ctx: AwkRuntimeContext) {
    this.ctx = ctx;
  }

  private assertDefenseContext(phase: string): void {
    assertDefenseContextInvariant(this.ctx.requireDefenseContext, "awk", phase);
  }

  private withDefenseContext<T>(
    phase: string,
    op: () => Promise<T>,
  ): Promise<T> {
    return awaitWithDefenseContext(
      this.ctx.requireDefenseContext,
      "awk",
      phase,
      op,
    );
  }

  /**
   * Initialize the interpreter with a program.
   * Must be called before executeBegin/executeLine/executeEnd.
   */
  execute(program: AwkProgram): void {
    this.assertDefenseContext("program initialization");
    this.program = program;
    this.ctx.output = "";

    // Register user-defined functions
    for (const func of program.functions) {
      this.ctx.functions.set(func.name, func);
    }

    // Initialize range states
    this.rangeStates = program.rules.map(() => false);
  }

  /**
   * Execute all BEGIN blocks.
   */
  async executeBegin(): Promise<void> {
    this.assertDefenseContext("BEGIN execution entry");
    if (!this.program) return;

    for (const rule of this.program.rules) {
      if (rule.pattern?.type === "begin") {
        await this.withDefenseContext("BEGIN block execution", () =>
          executeBlock(this.ctx, rule.action.statements),
        );
        if (this.ctx.shouldExit) break;
      }
    }
  }

  /**
   * Execute rules for a single input line.
   */
  async executeLine(line: string): Promise<void> {
    this.assertDefenseContext("line execution entry");
    if (!this.program || this.ctx.shouldExit) return;

    this.ctx.recordsProcessed++;
    if (this.ctx.recordsProcessed > this.ctx.maxIterations) {
      throw new ExecutionLimitError(
        `record limit exceeded (${this.ctx.maxIterations})`,
        "iterations",
      );
    }

    // Update context with new line
    setCurrentLine(this.ctx, line);
    this.ctx.NR++;
    this.ctx.FNR++;
    this.ctx.shouldNext = false;

    for (let i = 0; i < this.program.rules.length; i++) {
      if (this.ctx.shouldExit || this.ctx.shouldNext || this.ctx.shouldNextFile)
        break;

      const rule = this.program.rules[i];

      // Skip BEGIN/END rules
      if (rule.pattern?.type === "begin" || rule.pattern?.type === "end") {
        continue;
      }

      if (
        await this.withDefenseContext("rule match", () =>
          this.matchesRule(rule, i),
        )
      ) {
        await this.withDefenseContext("rule block execution", () =>
          executeBlock(this.ctx, rule.action.statements),
        );
      }
    }
  }

  /**
   * Execute all END blocks.
   * END blocks run even after exit is called, but exit from within
   * an END block stops further END block execution.
   */
  async executeEnd(): Promise<void> {
    this.assertDefenseContext("END execution entry");
    if (!this.program) return;
    // If we're already in END blocks (exit called from END), don't recurse
    if (this.ctx.inEndBlock) return;

    this.ctx.inEndBlock = true;
    // Reset shouldExit so END blocks can execute, but preserve exitCode
    this.ctx.shouldExit = false;
    this.ctx.shouldNext = false;
    this.ctx.shouldNextFile = false;

    for (const rule of this.program.rules) {
      if (rule.pattern?.type === "end") {
        await this.withDefenseContext("END block execution", () =>
          executeBlock(this.ctx, rule.action.statements),
        );
        if (this.ctx.shouldExit) break; // exit from END block stops further END blocks
      }
    }

    this.ctx.inEndBlock = false;
  }

  /**
   * Get the accumulated output.
   */
  getOutput(): string {
    return this.ctx.output;
  }

  /**
   * Get the exit code.
   */
  getExitCode(): number {
    return this.ctx.exitCode;
  }

  /**
   * Get the runtime context (for access to control flow flags, etc.)
   */
  getContext(): AwkRuntimeContext {
    return this.ctx;
  }

  /**
   * Check if a rule matches the current line.
   */
  private async matchesRule(
    rule: AwkRule,
    ruleIndex: number,
  ): Promise<boolean> {
    this.assertDefenseContext("rule matching");
    const pattern = rule.pattern;

    // No pattern - always matches
    if (!pattern) return true;

    switch (pattern.type) {
      case "begin":
      case "end":
        return false;

      case "regex_pattern":
        return matchRegex(this.ctx, pattern.pattern, this.ctx.line);

      case "expr_pattern":
        return isTruthy(
          await this.withDefenseContext("expression pattern evaluation", () =>
            evalExpr(this.ctx, pattern.expression),
          ),
        );

      case "range": {
        const startMatches = await this.withDefenseContext(
          "range start pattern",
          () => this.matchPattern(pattern.start),
        );
        const endMatches = await this.withDefenseContext(
          "range end pattern",
          () => this.matchPattern(pattern.end),
        );

        if (!this.rangeStates[ruleIndex]) {
          if (startMatches) {
            this.rangeStates[ruleIndex] = true;
            // Check if end also matches (single line range)
            if (endMatches) {
              this.rangeStates[ruleIndex] = false;
            }
            return true;
          }
          return false;
        } else {
          // In range
          if (endMatches) {
            this.rangeStates[ruleIndex] = false;
          }
          return true;
        }
      }

      default:
        return false;
    }
  }

  /**
   * Check if a pattern matches.
   */
  private async matchPattern(pattern: AwkPattern): Promise<boolean> {
    this.assertDefenseContext("pattern matching");
    switch (pattern.type) {
      case "regex_pattern":
        return matchRegex(this.ctx, pattern.pattern, this.ctx.line);
      case "expr_pattern":
        return isTruthy(
          await this.withDefenseContext("nested expression pattern", () =>
            evalExpr(this.ctx, pattern.expression),
          ),
        );
      default:
        return false;
    }
  }
}
