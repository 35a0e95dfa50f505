/**
 * Arithmetic Text Expansion
 *
 * Functions for expanding variables within arithmetic expression text.
 * This handles the bash behavior where $(( $x * 3 )) with x='1 + 2' should
 * expand to $(( 1 + 2 * 3 )) = 7, not $(( (1+2) * 3 )) = 9.
 */

import type { InterpreterContext } from "../types.js";
import { getVariable } from "./variable.js";

/**
 * Expand variable references and command substitutions in an array subscript.
 * e.g., "${array[@]}" -> "1 2 3", "$(echo 1)" -> "1"
 * This is needed for associative array subscripts like assoc["${array[@]}"]
 * where the subscript may contain variable or array expansions.
 */
export async function expandSubscriptForAssocArray(
  ctx: InterpreterContext,
  subscript: string,
): Promise<string> {
  // Remove surrounding quotes if present
  let inner = subscript;
  const hasDoubleQuotes = subscript.startsWith('"') && subscript.endsWith('"');
  const hasSingleQuotes = subscript.startsWith("'") && subscript.endsWith("'");

  if (hasDoubleQuotes || hasSingleQuotes) {
    inner = subscript.slice(1, -1);
  }

  // For single-quoted strings, no expansion
  if (hasSingleQuotes) {
    return inner;
  }

  // Expand $(...), ${...}, and $var references in the string
  let result = "";
  let i = 0;
  while (i < inner.length) {
    if (inner[i] === "$") {
      // Check for $(...) command substitution
      if (inner[i + 1] === "(") {
        // Find matching closing paren
        let depth = 1;
        let j = i + 2;
        while (j < inner.length && depth > 0) {
          if (inner[j] === "(" && inner[j - 1] === "$") {
            depth++;
          } else if (inner[j] === "(") {
            depth++;
          } else if (inner[j] === ")") {
            depth--;
          }
          j++;
        }
        // Extract and execute the command
        const cmdStr = inner.slice(i + 2, j - 1);
        if (ctx.execFn) {
          const cmdResult = await ctx.execFn(cmdStr, {
            signal: ctx.state.signal,
          });
          // Strip trailing newlines like command substitution does
          result += cmdResult.stdout.replace(/(?<!\n)\n+$/, "");
          // Forward stderr to expansion stderr
          if (cmdResult.stderr) {
            ctx.state.expansionStderr =
              (ctx.state.expansionStderr || "") + cmdResult.stderr;
          }
        }
        i = j;
      } else if (inner[i + 1] === "{") {
        // Check for ${...} - find matching }
        let depth = 1;
        let j = i + 2;
        while (j < inner.length && depth > 0) {
          if (inner[j] === "{") depth++;
          else if (inner[j] === "}") depth--;
          j++;
        }
        const varExpr = inner.slice(i + 2, j - 1);
        // Use getVariable to properly handle array expansions like array[@] and array[*]
        const value = await getVariable(ctx, varExpr);
        result += value;
        i = j;
      } else if (/[a-zA-Z_]/.test(inner[i + 1] || "")) {
        // $name - find end of name
        let j = i + 1;
        while (j < inner.length && /[a-zA-Z0-9_]/.test(inner[j])) {
          j++;
        }
        const varName = inner.slice(i + 1, j);
        // Use getVariable for consistency
        const value = await getVariable(ctx, varName);
        result += value;
        i = j;
      } else {
        result += inner[i];
        i++;
      }
    } else if (inner[i] === "`") {
      // Legacy backtick command substitution
      let j = i + 1;
      while (j < inner.length && inner[j] !== "`") {
        j++;
      }
      const cmdStr = inner.slice(i + 1, j);
      if (ctx.execFn) {
        const cmdResult = await ctx.execFn(cmdStr, {
          signal: ctx.state.signal,
        });
        result += cmdResult.stdout.replace(/(?<!\n)\n+$/, "");
        if (cmdResult.stderr) {
          ctx.state.expansionStderr =
            (ctx.state.expansionStderr || "") + cmdResult.stderr;
        }
      }
      i = j + 1;
    } else {
      result += inner[i];
      i++;
    }
  }
  return result;
}
