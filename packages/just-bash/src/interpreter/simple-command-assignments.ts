/**
 * Simple Command Assignment Handling
 *
 * Handles variable assignments in simple commands:
 * - Array assignments: VAR=(a b c)
 * - Subscript assignments: VAR[idx]=value
 * - Scalar assignments with nameref resolution
 */

import type { SimpleCommandNode, WordNode } from "../ast/types.js";
import { boundedJoin } from "../bounded-builder.js";
import { Parser } from "../parser/parser.js";
import type { ExecResult } from "../types.js";
import { calculate, evaluateArithmetic } from "./arithmetic.js";
import { applyCaseTransform, isInteger } from "./builtins/index.js";
import { ExecutionLimitError, ExitError } from "./errors.js";
import { applyAssignmentTildeExpansion } from "./expansion/tilde.js";
import {
  expandWord,
  expandWordWithGlob,
  getArrayElements,
  isArray,
} from "./expansion.js";
import {
  clearArray,
  cloneArray,
  getArray,
  getArrayElement,
  parseKeyedElementFromWord,
  setArrayElement,
  wordToLiteralString,
} from "./helpers/array.js";
import {
  getNamerefTarget,
  isNameref,
  resolveNameref,
  resolveNamerefForAssignment,
} from "./helpers/nameref.js";
import { checkReadonlyError, isReadonly } from "./helpers/readonly.js";
import { result } from "./helpers/result.js";
import { traceAssignment } from "./helpers/xtrace.js";
import type { InterpreterContext } from "./types.js";

function appendAssignmentValue(
  ctx: InterpreterContext,
  existing: string,
  value: string,
): string {
  return boundedJoin(
    [existing, value],
    "",
    ctx.limits.maxStringLength,
    "array assignment",
  );
}

/**
 * Result of processing assignments in a simple command
 */
export interface AssignmentResult {
  /** Whether to continue to the next statement (skip command execution) */
  continueToNext: boolean;
  /** Accumulated xtrace output for assignments */
  xtraceOutput: string;
  /** Temporary assignments for prefix bindings (FOO=bar cmd) */
  tempAssignments: Map<string, string | undefined>;
  /** Error result if assignment failed */
  error?: ExecResult;
}

/**
 * Process all assignments in a simple command.
 * Returns assignment results including temp bindings and any errors.
 */
export async function processAssignments(
  ctx: InterpreterContext,
  node: SimpleCommandNode,
): Promise<AssignmentResult> {
  const tempAssignments = new Map<string, string | undefined>();
  let xtraceOutput = "";

  for (const assignment of node.assignments) {
    const name = assignment.name;

    // Handle array assignment: VAR=(a b c) or VAR+=(a b c)
    if (assignment.array) {
      const arrayResult = await processArrayAssignment(
        ctx,
        node,
        name,
        assignment.array,
        assignment.append,
        tempAssignments,
      );
      if (arrayResult.error) {
        return {
          continueToNext: false,
          xtraceOutput,
          tempAssignments,
          error: arrayResult.error,
        };
      }
      xtraceOutput += arrayResult.xtraceOutput;
      if (arrayResult.continueToNext) {
        continue;
      }
    }

    const value = assignment.value
      ? await expandWord(ctx, assignment.value)
      : "";

    // Check for empty subscript assignment: a[]=value is invalid
    const emptySubscriptMatch = name.match(/^([a-zA-Z_][a-zA-Z0-9_]*)\[\]$/);
    if (emptySubscriptMatch) {
      return {
        continueToNext: false,
        xtraceOutput,
        tempAssignments,
        error: result("", `bash: ${name}: bad array subscript\n`, 1),
      };
    }

    // Check for array subscript assignment: a[subscript]=value
    const subscriptMatch = name.match(/^([a-zA-Z_][a-zA-Z0-9_]*)\[(.+)\]$/);
    if (subscriptMatch) {
      const subscriptResult = await processSubscriptAssignment(
        ctx,
        node,
        subscriptMatch[1],
        subscriptMatch[2],
        value,
        assignment.append,
        tempAssignments,
      );
      if (subscriptResult.error) {
        return {
          continueToNext: false,
          xtraceOutput,
          tempAssignments,
          error: subscriptResult.error,
        };
      }
      if (subscriptResult.continueToNext) {
        continue;
      }
    }

    // Handle scalar assignment
    const scalarResult = await processScalarAssignment(
      ctx,
      node,
      name,
      value,
      assignment.append,
      tempAssignments,
    );
    if (scalarResult.error) {
      return {
        continueToNext: false,
        xtraceOutput,
        tempAssignments,
        error: scalarResult.error,
      };
    }
    xtraceOutput += scalarResult.xtraceOutput;
    if (scalarResult.continueToNext) {
    }
  }

  return {
    continueToNext: false,
    xtraceOutput,
    tempAssignments,
  };
}

interface SingleAssignmentResult {
  continueToNext: boolean;
  xtraceOutput: string;
  error?: ExecResult;
}

/**
 * Process an array assignment: VAR=(a b c) or VAR+=(a b c)
 */
async function processArrayAssignment(
  ctx: InterpreterContext,
  node: SimpleCommandNode,
  name: string,
  array: WordNode[],
  append: boolean,
  tempAssignments: Map<string, string | undefined>,
): Promise<SingleAssignmentResult> {
  let xtraceOutput = "";

  // Check if trying to assign array to subscripted element: a[0]=(1 2) is invalid
  if (/\[.+\]$/.test(name)) {
    return {
      continueToNext: false,
      xtraceOutput: "",
      error: result(
        "",
        `bash: ${name}: cannot assign list to array member\n`,
        1,
      ),
    };
  }

  // Check if name is a nameref - assigning an array to a nameref is complex
  if (isNameref(ctx, name)) {
    const target = getNamerefTarget(ctx, name);
    if (target === undefined || target === "") {
      throw new ExitError(1, "", "");
    }
    const resolved = resolveNameref(ctx, name);
    if (resolved && /^[a-zA-Z_][a-zA-Z0-9_]*\[@\]$/.test(resolved)) {
      return {
        continueToNext: false,
        xtraceOutput: "",
        error: result(
          "",
          `bash: ${name}: cannot assign list to array member\n`,
          1,
        ),
      };
    }
  }

  // Check if array variable is readonly
  if (isReadonly(ctx, name)) {
    if (node.name) {
      xtraceOutput += `bash: ${name}: readonly variable\n`;
      return { continueToNext: true, xtraceOutput };
    }
    const readonlyError = checkReadonlyError(ctx, name);
    if (readonlyError) {
      return { continueToNext: false, xtraceOutput: "", error: readonlyError };
    }
  }

  // Check if this is an associative array
  const isAssoc = ctx.state.associativeArrays?.has(name);
  const savedArray = getArray(ctx, name);
  const savedArraySnapshot = savedArray ? cloneArray(savedArray) : undefined;
  const savedScalar = ctx.state.env.get(name);
  const restoreTarget = (): void => {
    ctx.state.arrays ??= new Map();
    if (savedArraySnapshot) ctx.state.arrays.set(name, savedArraySnapshot);
    else ctx.state.arrays.delete(name);
    if (savedScalar === undefined) ctx.state.env.delete(name);
    else ctx.state.env.set(name, savedScalar);
  };

  // Check if elements use [key]=value or [key]+=value syntax
  const hasKeyedElements = checkHasKeyedElements(array);

  // Helper to clear existing array elements
  const clearExistingElements = () => {
    clearArray(ctx, name);
    ctx.state.env.delete(name);
  };

  try {
    if (isAssoc && hasKeyedElements) {
      await processAssociativeArrayAssignment(
        ctx,
        node,
        name,
        array,
        append,
        clearExistingElements,
        (msg) => {
          xtraceOutput += msg;
        },
      );
    } else if (hasKeyedElements) {
      await processIndexedArrayWithKeysAssignment(
        ctx,
        name,
        array,
        append,
        clearExistingElements,
      );
    } else {
      await processSimpleArrayAssignment(
        ctx,
        name,
        array,
        append,
        clearExistingElements,
      );
    }
  } catch (error) {
    restoreTarget();
    throw error;
  }

  // For prefix assignments with a command, bash stringifies the array syntax
  if (node.name) {
    tempAssignments.set(name, ctx.state.env.get(name));
    const elements = array.map((el) => wordToLiteralString(el));
    const stringified = `(${elements.join(" ")})`;
    ctx.state.env.set(name, stringified);
  }

  return { continueToNext: true, xtraceOutput };
}

/**
 * Check if array elements use [key]=value syntax
 */
function checkHasKeyedElements(array: WordNode[]): boolean {
  return array.some((element) => {
    if (element.parts.length >= 2) {
      const first = element.parts[0];
      const second = element.parts[1];
      if (first.type !== "Glob" || !first.pattern.startsWith("[")) {
        return false;
      }
      if (
        first.pattern === "[" &&
        (second.type === "DoubleQuoted" || second.type === "SingleQuoted")
      ) {
        if (element.parts.length < 3) return false;
        const third = element.parts[2];
        if (third.type !== "Literal") return false;
        return third.value.startsWith("]=") || third.value.startsWith("]+=");
      }
      if (second.type !== "Literal") {
        return false;
      }
      if (second.value.startsWith("]")) {
        return second.value.startsWith("]=") || second.value.startsWith("]+=");
      }
      if (first.pattern.endsWith("]")) {
        return second.value.startsWith("=") || second.value.startsWith("+=");
      }
      return false;
    }
    return false;
  });
}

/**
 * Process associative array assignment with [key]=value syntax
 */
async function processAssociativeArrayAssignment(
  ctx: InterpreterContext,
  node: SimpleCommandNode,
  name: string,
  array: WordNode[],
  append: boolean,
  clearExistingElements: () => void,
  addXtraceOutput: (msg: string) => void,
): Promise<void> {
  interface PendingAssocElement {
    type: "keyed";
    key: string;
    value: string;
    append: boolean;
  }
  interface PendingAssocInvalid {
    type: "invalid";
    expandedValue: string;
  }
  const pendingElements: (PendingAssocElement | PendingAssocInvalid)[] = [];

  // First pass: Expand all values BEFORE clearing the array
  for (const element of array) {
    if (pendingElements.length >= ctx.limits.maxArrayElements) {
      throw new ExecutionLimitError(
        `array element limit exceeded (${ctx.limits.maxArrayElements})`,
        "array_elements",
      );
    }
    const parsed = parseKeyedElementFromWord(element);
    if (parsed) {
      const { key, valueParts, append: elementAppend } = parsed;
      let value: string;
      if (valueParts.length > 0) {
        const valueWord: WordNode = { type: "Word", parts: valueParts };
        value = await expandWord(ctx, valueWord);
        if (
          valueParts.every(
            (part) => part.type === "Literal" || part.type === "TildeExpansion",
          )
        ) {
          value = applyAssignmentTildeExpansion(ctx, value);
        }
      } else {
        value = "";
      }
      pendingElements.push({
        type: "keyed",
        key,
        value,
        append: elementAppend,
      });
    } else {
      const expandedValue = await expandWord(ctx, element);
      pendingElements.push({ type: "invalid", expandedValue });
    }
  }

  // Clear existing elements AFTER all expansion
  ctx.executionScope.consumeWork(
    pendingElements.length,
    "associative array assignment",
  );
  if (!append) {
    clearExistingElements();
  }

  // Second pass: Perform all assignments
  for (const pending of pendingElements) {
    if (pending.type === "keyed") {
      if (pending.append) {
        const existing = getArrayElement(ctx, name, pending.key) ?? "";
        setArrayElement(
          ctx,
          name,
          pending.key,
          appendAssignmentValue(ctx, existing, pending.value),
          "associative",
        );
      } else {
        setArrayElement(ctx, name, pending.key, pending.value, "associative");
      }
    } else {
      const lineNum = node.line ?? ctx.state.currentLine ?? 1;
      addXtraceOutput(
        `bash: line ${lineNum}: ${name}: ${pending.expandedValue}: must use subscript when assigning associative array\n`,
      );
    }
  }
}

/**
 * Process indexed array assignment with [index]=value syntax (sparse array)
 */
async function processIndexedArrayWithKeysAssignment(
  ctx: InterpreterContext,
  name: string,
  array: WordNode[],
  append: boolean,
  clearExistingElements: () => void,
): Promise<void> {
  interface PendingElement {
    type: "keyed";
    indexExpr: string;
    value: string;
    append: boolean;
  }
  interface PendingNonKeyed {
    type: "non-keyed";
    values: string[];
  }
  const pendingElements: (PendingElement | PendingNonKeyed)[] = [];
  let pendingValueCount = 0;

  // First pass: Expand all RHS values
  for (const element of array) {
    const parsed = parseKeyedElementFromWord(element);
    if (parsed) {
      if (pendingValueCount >= ctx.limits.maxArrayElements) {
        throw new ExecutionLimitError(
          `array element limit exceeded (${ctx.limits.maxArrayElements})`,
          "array_elements",
        );
      }
      const { key: indexExpr, valueParts, append: elementAppend } = parsed;
      let value: string;
      if (valueParts.length > 0) {
        const valueWord: WordNode = { type: "Word", parts: valueParts };
        value = await expandWord(ctx, valueWord);
        if (
          valueParts.every(
            (part) => part.type === "Literal" || part.type === "TildeExpansion",
          )
        ) {
          value = applyAssignmentTildeExpansion(ctx, value);
        }
      } else {
        value = "";
      }
      pendingElements.push({
        type: "keyed",
        indexExpr,
        value,
        append: elementAppend,
      });
      pendingValueCount++;
    } else {
      const expanded = await expandWordWithGlob(ctx, element);
      if (
        expanded.values.length >
        ctx.limits.maxArrayElements - pendingValueCount
      ) {
        throw new ExecutionLimitError(
          `array element limit exceeded (${ctx.limits.maxArrayElements})`,
          "array_elements",
        );
      }
      pendingElements.push({ type: "non-keyed", values: expanded.values });
      pendingValueCount += expanded.values.length;
    }
  }

  // Clear existing elements AFTER all RHS expansion
  ctx.executionScope.consumeWork(pendingValueCount, "indexed array assignment");
  if (!append) {
    clearExistingElements();
  }

  // Second pass: Evaluate all indices and perform assignments
  let currentIndex = 0;
  for (const pending of pendingElements) {
    if (pending.type === "keyed") {
      let index: number;
      index = await evaluateArithmetic(ctx, pending.indexExpr);
      if (pending.append) {
        const existing = getArrayElement(ctx, name, index) ?? "";
        setArrayElement(
          ctx,
          name,
          index,
          appendAssignmentValue(ctx, existing, pending.value),
        );
      } else {
        setArrayElement(ctx, name, index, pending.value);
      }
      currentIndex = index + 1;
    } else {
      for (const val of pending.values) {
        setArrayElement(ctx, name, currentIndex++, val);
      }
    }
  }
}

/**
 * Process simple array assignment without keyed elements
 */
async function processSimpleArrayAssignment(
  ctx: InterpreterContext,
  name: string,
  array: WordNode[],
  append: boolean,
  clearExistingElements: () => void,
): Promise<void> {
  const allElements: string[] = [];
  for (const element of array) {
    const expanded = await expandWordWithGlob(ctx, element);
    for (const value of expanded.values) {
      if (allElements.length >= ctx.limits.maxArrayElements) {
        throw new ExecutionLimitError(
          `array element limit exceeded (${ctx.limits.maxArrayElements})`,
          "array_elements",
        );
      }
      allElements.push(value);
    }
  }

  let startIndex = 0;
  ctx.executionScope.consumeWork(
    allElements.length,
    "indexed array assignment",
  );
  if (append) {
    const elements = getArrayElements(ctx, name);
    if (elements.length > 0) {
      const maxIndex = Math.max(
        ...elements.map(([idx]) => (typeof idx === "number" ? idx : 0)),
      );
      startIndex = maxIndex + 1;
    } else {
      const scalarValue = ctx.state.env.get(name);
      if (scalarValue !== undefined) {
        setArrayElement(ctx, name, 0, scalarValue);
        ctx.state.env.delete(name);
        startIndex = 1;
      }
    }
  } else {
    clearExistingElements();
  }

  for (let i = 0; i < allElements.length; i++) {
    setArrayElement(ctx, name, startIndex + i, allElements[i]);
  }
}

/**
 * Process a subscript assignment: VAR[idx]=value
 */
async function processSubscriptAssignment(
  ctx: InterpreterContext,
  node: SimpleCommandNode,
  arrayName: string,
  subscriptExpr: string,
  value: string,
  append: boolean,
  _tempAssignments: Map<string, string | undefined>,
): Promise<SingleAssignmentResult> {
  let resolvedArrayName = arrayName;

  // Check if arrayName is a nameref
  if (isNameref(ctx, arrayName)) {
    const resolved = resolveNameref(ctx, arrayName);
    if (resolved && resolved !== arrayName) {
      if (resolved.includes("[")) {
        return {
          continueToNext: false,
          xtraceOutput: "",
          error: result(
            "",
            `bash: \`${resolved}': not a valid identifier\n`,
            1,
          ),
        };
      }
      resolvedArrayName = resolved;
    }
  }

  // Check if array variable is readonly
  if (isReadonly(ctx, resolvedArrayName)) {
    if (node.name) {
      return { continueToNext: true, xtraceOutput: "" };
    }
    const readonlyError = checkReadonlyError(ctx, resolvedArrayName);
    if (readonlyError) {
      return { continueToNext: false, xtraceOutput: "", error: readonlyError };
    }
  }

  const isAssoc = ctx.state.associativeArrays?.has(resolvedArrayName);
  let elementKey: string;

  if (isAssoc) {
    elementKey = await computeAssocArrayKey(ctx, subscriptExpr);
  } else {
    const indexResult = await computeIndexedArrayIndex(
      ctx,
      resolvedArrayName,
      subscriptExpr,
    );
    if (indexResult.error) {
      return {
        continueToNext: false,
        xtraceOutput: "",
        error: indexResult.error,
      };
    }
    elementKey = String(indexResult.index);
  }

  const finalValue = append
    ? appendAssignmentValue(
        ctx,
        getArrayElement(ctx, resolvedArrayName, elementKey) || "",
        value,
      )
    : value;

  if (node.name) {
    // Array-element prefix assignments are command-temporary in bash. They are
    // not representable in an exported environment, so leave shell array state
    // untouched rather than leaking the write into the caller.
  } else {
    setArrayElement(
      ctx,
      resolvedArrayName,
      elementKey,
      finalValue,
      isAssoc ? "associative" : "indexed",
    );
  }

  return { continueToNext: true, xtraceOutput: "" };
}

/**
 * Compute the env key for an associative array subscript
 */
async function computeAssocArrayKey(
  ctx: InterpreterContext,
  subscriptExpr: string,
): Promise<string> {
  let key: string;
  if (subscriptExpr.startsWith("'") && subscriptExpr.endsWith("'")) {
    key = subscriptExpr.slice(1, -1);
  } else if (subscriptExpr.startsWith('"') && subscriptExpr.endsWith('"')) {
    const inner = subscriptExpr.slice(1, -1);
    const parser = new Parser();
    const wordNode = parser.parseWordFromString(inner, true, false);
    key = await expandWord(ctx, wordNode);
  } else if (subscriptExpr.includes("$")) {
    const parser = new Parser();
    const wordNode = parser.parseWordFromString(subscriptExpr, false, false);
    key = await expandWord(ctx, wordNode);
  } else {
    key = subscriptExpr;
  }
  return key;
}

/**
 * Compute the index for an indexed array subscript
 */
export async function computeIndexedArrayIndex(
  ctx: InterpreterContext,
  arrayName: string,
  subscriptExpr: string,
): Promise<{ index: number; error?: ExecResult }> {
  let evalExpr = subscriptExpr;
  if (
    subscriptExpr.startsWith('"') &&
    subscriptExpr.endsWith('"') &&
    subscriptExpr.length >= 2
  ) {
    evalExpr = subscriptExpr.slice(1, -1);
  }

  let index: number;
  if (/^-?\d+$/.test(evalExpr)) {
    index = Number.parseInt(evalExpr, 10);
  } else {
    index = await evaluateArithmetic(ctx, evalExpr);
    if (Number.isNaN(index)) index = 0;
  }

  // Handle negative indices
  if (index < 0) {
    const elements = getArrayElements(ctx, arrayName);
    if (elements.length === 0) {
      const lineNum = ctx.state.currentLine;
      return {
        index: 0,
        error: result(
          "",
          `bash: line ${lineNum}: ${arrayName}[${subscriptExpr}]: bad array subscript\n`,
          1,
        ),
      };
    }
    const maxIndex = Math.max(
      ...elements.map(([idx]) => (typeof idx === "number" ? idx : 0)),
    );
    index = maxIndex + 1 + index;
    if (index < 0) {
      const lineNum = ctx.state.currentLine;
      return {
        index: 0,
        error: result(
          "",
          `bash: line ${lineNum}: ${arrayName}[${subscriptExpr}]: bad array subscript\n`,
          1,
        ),
      };
    }
  }

  return { index };
}

/**
 * Process a scalar assignment
 */
async function processScalarAssignment(
  ctx: InterpreterContext,
  node: SimpleCommandNode,
  name: string,
  value: string,
  append: boolean,
  tempAssignments: Map<string, string | undefined>,
): Promise<SingleAssignmentResult> {
  let xtraceOutput = "";

  // Resolve nameref
  let targetName = name;
  let namerefArrayRef: { arrayName: string; subscriptExpr: string } | null =
    null;

  if (isNameref(ctx, name)) {
    const resolved = resolveNamerefForAssignment(ctx, name, value);
    if (resolved === undefined) {
      return {
        continueToNext: false,
        xtraceOutput: "",
        error: result("", `bash: ${name}: circular name reference\n`, 1),
      };
    }
    if (resolved === null) {
      return { continueToNext: true, xtraceOutput: "" };
    }
    targetName = resolved;

    const arrayRefMatch = targetName.match(
      /^([a-zA-Z_][a-zA-Z0-9_]*)\[(.+)\]$/,
    );
    if (arrayRefMatch) {
      namerefArrayRef = {
        arrayName: arrayRefMatch[1],
        subscriptExpr: arrayRefMatch[2],
      };
      targetName = arrayRefMatch[1];
    }
  }

  // Check if variable is readonly
  if (isReadonly(ctx, targetName)) {
    if (node.name) {
      xtraceOutput += `bash: ${targetName}: readonly variable\n`;
      return { continueToNext: true, xtraceOutput };
    }
    const readonlyError = checkReadonlyError(ctx, targetName);
    if (readonlyError) {
      return { continueToNext: false, xtraceOutput: "", error: readonlyError };
    }
  }

  // Handle append mode and integer attribute
  let finalValue: string;
  if (isInteger(ctx, targetName)) {
      if (append) {
        const currentVal = ctx.state.env.get(targetName) || "0";
        const expr = `(${currentVal}) + (${value})`;
        finalValue = String(await calculate(ctx, expr));
      } else {
        finalValue = String(await calculate(ctx, value));
      }
  } else {
    const current = isArray(ctx, targetName)
      ? getArrayElement(ctx, targetName, 0)
      : ctx.state.env.get(targetName);
    finalValue = append
      ? appendAssignmentValue(ctx, current || "", value)
      : value;
  }

  finalValue = applyCaseTransform(ctx, targetName, finalValue);

  xtraceOutput += await traceAssignment(ctx, targetName, finalValue);

  // Compute actual env key
  let arrayElementKey: string | undefined;
  if (namerefArrayRef) {
    arrayElementKey = await computeNamerefArrayKey(ctx, namerefArrayRef);
  } else if (isArray(ctx, targetName)) {
    arrayElementKey = "0";
  }

  if (node.name) {
    if (arrayElementKey === undefined) {
      tempAssignments.set(targetName, ctx.state.env.get(targetName));
      ctx.state.env.set(targetName, finalValue);
    } else {
      // See processSubscriptAssignment: do not leak array-element prefix writes.
    }
  } else {
    if (targetName === "SECONDS") {
      ctx.state.startTime = ctx.now() - (Number(finalValue) || 0) * 1000;
    }
    if (arrayElementKey === undefined)
      ctx.state.env.set(targetName, finalValue);
    else setArrayElement(ctx, targetName, arrayElementKey, finalValue);
    if (ctx.state.options.allexport) {
      ctx.state.exportedVars = ctx.state.exportedVars || new Set();
      ctx.state.exportedVars.add(targetName);
    }
    if (ctx.state.tempEnvBindings?.some((b) => b.has(targetName))) {
      ctx.state.mutatedTempEnvVars = ctx.state.mutatedTempEnvVars || new Set();
      ctx.state.mutatedTempEnvVars.add(targetName);
    }
  }

  return { continueToNext: false, xtraceOutput };
}

/**
 * Compute the env key for a nameref pointing to an array element
 */
async function computeNamerefArrayKey(
  ctx: InterpreterContext,
  namerefArrayRef: { arrayName: string; subscriptExpr: string },
): Promise<string> {
  const { arrayName, subscriptExpr } = namerefArrayRef;
  const isAssoc = ctx.state.associativeArrays?.has(arrayName);

  if (isAssoc) {
    return computeAssocArrayKey(ctx, subscriptExpr);
  }

  let index: number;
  if (/^-?\d+$/.test(subscriptExpr)) {
    index = Number.parseInt(subscriptExpr, 10);
  } else {
    index = await evaluateArithmetic(ctx, subscriptExpr);
    if (Number.isNaN(index)) index = 0;
  }

  if (index < 0) {
    const elements = getArrayElements(ctx, arrayName);
    if (elements.length > 0) {
      const maxIdx = elements.reduce((most, e) => Math.max(most, e[0] as number), -1);
      index = maxIdx + 1 + index;
    }
  }

  return String(index);
}
