import { sprintf } from "sprintf-js";
import { ExecutionLimitError } from "../../interpreter/errors.js";
import { getErrorMessage } from "../../interpreter/helpers/errors.js";
import type {
  ExecResult,
  RuntimeCommand,
  RuntimeCommandContext,
} from "../../types.js";
import { hasHelpFlag, showHelp } from "../help.js";
import {
  applyWidth,
  assertFormattingInteger,
  processEscapes,
  utf8ByteLength,
} from "./escapes.js";
import { formatStrftime } from "./strftime.js";

/**
 * Decode a byte array as UTF-8 with error recovery.
 * Valid UTF-8 sequences are decoded to their Unicode characters.
 * Invalid bytes are preserved as Latin-1 characters (byte value = char code).
 */
function decodeUtf8WithRecovery(bytes: number[]): string {
  let result = "";
  let i = 0;

  while (i < bytes.length) {
    const b0 = bytes[i];

    // ASCII (0xxxxxxx)
    if (b0 < 0x80) {
      result += String.fromCharCode(b0);
      i++;
      continue;
    }

    // 2-byte sequence (110xxxxx 10xxxxxx)
    if ((b0 & 0xe0) === 0xc0) {
      if (
        i + 1 < bytes.length &&
        (bytes[i + 1] & 0xc0) === 0x80 &&
        b0 >= 0xc2 // Reject overlong sequences
      ) {
        const codePoint = ((b0 & 0x1f) << 6) | (bytes[i + 1] & 0x3f);
        result += String.fromCharCode(codePoint);
        i += 2;
        continue;
      }
      // Invalid or incomplete - output as Latin-1
      result += String.fromCharCode(b0);
      i++;
      continue;
    }

    // 3-byte sequence (1110xxxx 10xxxxxx 10xxxxxx)
    if ((b0 & 0xf0) === 0xe0) {
      if (
        i + 2 < bytes.length &&
        (bytes[i + 1] & 0xc0) === 0x80 &&
        (bytes[i + 2] & 0xc0) === 0x80
      ) {
        // Check for overlong encoding
        if (b0 === 0xe0 && bytes[i + 1] < 0xa0) {
          // Overlong - output first byte as Latin-1
          result += String.fromCharCode(b0);
          i++;
          continue;
        }
        // Check for surrogate range (U+D800-U+DFFF)
        const codePoint =
          ((b0 & 0x0f) << 12) |
          ((bytes[i + 1] & 0x3f) << 6) |
          (bytes[i + 2] & 0x3f);
        if (codePoint >= 0xd800 && codePoint <= 0xdfff) {
          // Invalid surrogate - output first byte as Latin-1
          result += String.fromCharCode(b0);
          i++;
          continue;
        }
        result += String.fromCharCode(codePoint);
        i += 3;
        continue;
      }
      // Invalid or incomplete - output as Latin-1
      result += String.fromCharCode(b0);
      i++;
      continue;
    }

    // 4-byte sequence (11110xxx 10xxxxxx 10xxxxxx 10xxxxxx)
    if ((b0 & 0xf8) === 0xf0 && b0 <= 0xf4) {
      if (
        i + 3 < bytes.length &&
        (bytes[i + 1] & 0xc0) === 0x80 &&
        (bytes[i + 2] & 0xc0) === 0x80 &&
        (bytes[i + 3] & 0xc0) === 0x80
      ) {
        // Check for overlong encoding
        if (b0 === 0xf0 && bytes[i + 1] < 0x90) {
          // Overlong - output first byte as Latin-1
          result += String.fromCharCode(b0);
          i++;
          continue;
        }
        const codePoint =
          ((b0 & 0x07) << 18) |
          ((bytes[i + 1] & 0x3f) << 12) |
          ((bytes[i + 2] & 0x3f) << 6) |
          (bytes[i + 3] & 0x3f);
        // Check for valid range (U+10000 to U+10FFFF)
        if (codePoint > 0x10ffff) {
          // Invalid - output first byte as Latin-1
          result += String.fromCharCode(b0);
          i++;
          continue;
        }
        result += String.fromCodePoint(codePoint);
        i += 4;
        continue;
      }
      // Invalid or incomplete - output as Latin-1
      result += String.fromCharCode(b0);
      i++;
      continue;
    }

    // Invalid lead byte (10xxxxxx or 11111xxx) - output as Latin-1
    result += String.fromCharCode(b0);
    i++;
  }

  return result;
}

const printfHelp = {
  name: "printf",
  summary: "format and print data",
  usage: "printf [-v var] FORMAT [ARGUMENT...]",
  options: [
    "    -v var     assign the output to shell variable VAR rather than display it",
    "    --help     display this help and exit",
  ],
  notes: [
    "FORMAT controls the output like in C printf.",
    "Escape sequences: \\n (newline), \\t (tab), \\\\ (backslash)",
    "Format specifiers: %s (string), %d (integer), %f (float), %x (hex), %o (octal), %% (literal %)",
    "Width and precision: %10s (width 10), %.2f (2 decimal places), %010d (zero-padded)",
    "Flags: %- (left-justify), %+ (show sign), %0 (zero-pad)",
  ],
};

export const printfCommand: RuntimeCommand = {
  name: "printf",

  async execute(
    args: string[],
    ctx: RuntimeCommandContext,
  ): Promise<ExecResult> {
    if (hasHelpFlag(args)) {
      return showHelp(printfHelp);
    }

    if (args.length === 0) {
      return {
        stdout: "",
        stderr: "printf: usage: printf format [arguments]\n",
        exitCode: 2,
        internalStdinConsumed: 0,
      };
    }

    // Parse options
    let targetVar: string | null = null;
    let argIndex = 0;

    while (argIndex < args.length) {
      const arg = args[argIndex];
      if (arg === "--") {
        // End of options
        argIndex++;
        break;
      }
      if (arg === "-v") {
        // Store result in variable
        if (argIndex + 1 >= args.length) {
          return {
            stdout: "",
            stderr: "printf: -v: option requires an argument\n",
            exitCode: 1,
            internalStdinConsumed: 0,
          };
        }
        targetVar = args[argIndex + 1];
        // Validate variable name
        if (
          !/^[a-zA-Z_][a-zA-Z0-9_]*(?:\[[^\]\n]+\])?$/.test(targetVar) ||
          /[;\r\\]/.test(targetVar) ||
          targetVar.includes("..")
        ) {
          return {
            stdout: "",
            stderr: `printf: \`${targetVar}': not a valid identifier\n`,
            exitCode: 2,
            internalStdinConsumed: 0,
          };
        }
        argIndex += 2;
      } else if (arg.startsWith("-") && arg !== "-") {
        // Unknown option - treat as format string (bash behavior)
        break;
      } else {
        break;
      }
    }

    if (argIndex >= args.length) {
      return {
        stdout: "",
        stderr: "printf: usage: printf format [arguments]\n",
        exitCode: 1,
        internalStdinConsumed: 0,
      };
    }

    const format = args[argIndex];
    const formatArgs = args.slice(argIndex + 1);

    try {
      const maxOutputBytes = Math.min(
        ctx.limits.maxStringLength,
        ctx.limits.maxOutputSize,
      );

      // First, process escape sequences in the format string.
      const processedFormat = processEscapes(format, maxOutputBytes);

      // Format and handle argument reuse (bash loops through format until all args consumed)
      let output = "";
      let outputBytes = 0;
      let argPos = 0;
      let hadError = false;
      let errorMessage = "";

      // Get TZ from shell environment for strftime formatting
      const tz = ctx.env.get("TZ") || "UTC";

      do {
        const { result, argsConsumed, error, errMsg, stopped } = formatOnce(
          processedFormat,
          formatArgs,
          argPos,
          tz,
          ctx.now(),
          maxOutputBytes - outputBytes,
        );
        const resultBytes = utf8ByteLength(result);
        if (resultBytes > maxOutputBytes - outputBytes) {
          throw new ExecutionLimitError(
            `printf: output size limit exceeded (${maxOutputBytes} bytes)`,
            "string_length",
          );
        }
        output += result;
        outputBytes += resultBytes;
        argPos += argsConsumed;
        if (error) {
          hadError = true;
          if (errMsg) errorMessage = errMsg;
        }
        // If %b with \c was encountered, stop all output immediately
        if (stopped) {
          break;
        }
      } while (argPos < formatArgs.length && argPos > 0);

      // If no args were consumed but format had no specifiers, just output format
      if (argPos === 0 && formatArgs.length > 0) {
        // Format had no specifiers - output once
      }

      // If -v was specified, store in variable instead of printing
      if (targetVar) {
        // Check for array subscript syntax: name[key] or name["key"] or name['key']
        const arrayMatch = targetVar.match(
          /^([a-zA-Z_][a-zA-Z0-9_]*)\[(['"]?)(.+?)\2\]$/,
        );
        if (arrayMatch) {
          const arrayName = arrayMatch[1];
          let key = arrayMatch[3];
          // Expand variables in the subscript (e.g., $key -> value)
          key = key.replace(/\$([a-zA-Z_][a-zA-Z0-9_]*)/g, (_, varName) => {
            return ctx.env.get(varName) ?? "";
          });
          if (ctx.assignShellVariable) {
            await ctx.assignShellVariable(arrayName, output, key);
          } else {
            throw new Error(
              "printf -v array assignment requires an interpreter assignment gateway",
            );
          }
        } else {
          if (ctx.assignShellVariable) {
            await ctx.assignShellVariable(targetVar, output);
          } else {
            if (!/^[a-zA-Z_][a-zA-Z0-9_]*$/.test(targetVar)) {
              throw new Error(`${targetVar}: not a valid identifier`);
            }
            ctx.env.set(targetVar, output);
          }
        }
        return {
          stdout: "",
          stderr: errorMessage,
          exitCode: hadError ? 1 : 0,
          internalStdinConsumed: 0,
        };
      }

      return {
        stdout: output,
        stderr: errorMessage,
        exitCode: hadError ? 1 : 0,
        internalStdinConsumed: 0,
      };
    } catch (error) {
      if (
        error instanceof ExecutionLimitError ||
        (typeof error === "object" &&
          error !== null &&
          "name" in error &&
          error.name === "ExitError")
      ) {
        throw error;
      }
      return {
        stdout: "",
        stderr: `printf: ${getErrorMessage(error)}\n`,
        exitCode: 1,
        internalStdinConsumed: 0,
      };
    }
  },
};

/**
 * Format the string once, consuming args starting at argPos.
 * Returns the formatted result and number of args consumed.
 */
function formatOnce(
  format: string,
  args: string[],
  argPos: number,
  tz: string,
  nowMs: number,
  maxOutputBytes = 10 * 1024 * 1024,
): {
  result: string;
  argsConsumed: number;
  error: boolean;
  errMsg: string;
  stopped: boolean;
} {
  let result = "";
  let i = 0;
  let argsConsumed = 0;
  let error = false;
  let errMsg = "";
  let resultBytes = 0;

  const append = (value: string): void => {
    const valueBytes = utf8ByteLength(value);
    if (valueBytes > maxOutputBytes - resultBytes) {
      throw new ExecutionLimitError(
        `printf: output size limit exceeded (${maxOutputBytes} bytes)`,
        "string_length",
      );
    }
    result += value;
    resultBytes += valueBytes;
  };

  while (i < format.length) {
    if (format[i] === "%" && i + 1 < format.length) {
      // Parse the format specifier
      const specStart = i;
      i++; // skip %

      // Check for %%
      if (format[i] === "%") {
        append("%");
        i++;
        continue;
      }

      // Check for %(strftime)T format
      // Format: %[flags][width][.precision](strftime-format)T
      const strftimeMatch = format
        .slice(specStart)
        .match(/^%(-?\d*)(?:\.(\d+))?\(([^)]*)\)T/);
      if (strftimeMatch) {
        const width = strftimeMatch[1] ? parseInt(strftimeMatch[1], 10) : 0;
        const precision = strftimeMatch[2]
          ? parseInt(strftimeMatch[2], 10)
          : -1;
        assertFormattingInteger(width, maxOutputBytes, "width");
        if (precision !== -1) {
          assertFormattingInteger(precision, maxOutputBytes, "precision");
        }
        const strftimeFmt = strftimeMatch[3];
        const fullMatch = strftimeMatch[0];

        // Get the timestamp argument
        const arg = args[argPos + argsConsumed] || "";
        argsConsumed++;

        // Parse timestamp - empty or -1 means current time, -2 means shell start time
        let timestamp: number;
        if (arg === "" || arg === "-1") {
          timestamp = Math.floor(nowMs / 1000);
        } else if (arg === "-2") {
          // Shell start time - use current time as approximation
          timestamp = Math.floor(nowMs / 1000);
        } else {
          timestamp = parseInt(arg, 10) || 0;
        }

        // Format using strftime
        let formatted = formatStrftime(strftimeFmt, timestamp, tz, {
          maxOperations: maxOutputBytes - resultBytes,
          maxOutputBytes: maxOutputBytes - resultBytes,
        });

        formatted = applyWidth(
          formatted,
          width,
          precision,
          maxOutputBytes - resultBytes,
        );

        append(formatted);
        i = specStart + fullMatch.length;
        continue;
      }

      // Parse flags
      while (i < format.length && "+-0 #'".includes(format[i])) {
        i++;
      }

      // Parse width (can be * to read from args)
      let widthFromArg = false;
      if (format[i] === "*") {
        widthFromArg = true;
        i++;
      } else {
        while (i < format.length && /\d/.test(format[i])) {
          i++;
        }
      }

      // Parse precision
      let precisionFromArg = false;
      if (format[i] === ".") {
        i++;
        if (format[i] === "*") {
          precisionFromArg = true;
          i++;
        } else {
          while (i < format.length && /\d/.test(format[i])) {
            i++;
          }
        }
      }

      // Parse length modifier
      if (i < format.length && "hlL".includes(format[i])) {
        i++;
      }

      // Get specifier
      const specifier = format[i] || "";
      i++;

      const fullSpec = format.slice(specStart, i);

      // Handle width/precision from args
      let adjustedSpec = fullSpec;
      if (widthFromArg) {
        const w = parseInt(args[argPos + argsConsumed] || "0", 10);
        assertFormattingInteger(w, maxOutputBytes - resultBytes, "width");
        argsConsumed++;
        adjustedSpec = adjustedSpec.replace("*", String(w));
      }
      if (precisionFromArg) {
        const p = parseInt(args[argPos + argsConsumed] || "0", 10);
        if (p >= 0) {
          assertFormattingInteger(p, maxOutputBytes - resultBytes, "precision");
        } else if (!Number.isSafeInteger(p)) {
          assertFormattingInteger(p, maxOutputBytes - resultBytes, "precision");
        }
        argsConsumed++;
        adjustedSpec = adjustedSpec.replace(".*", `.${p}`);
      }

      assertFormatSpecBounds(adjustedSpec, maxOutputBytes - resultBytes);

      // Get the argument
      const arg = args[argPos + argsConsumed] || "";
      argsConsumed++;

      // Format based on specifier
      const { value, parseError, parseErrMsg, stopped } = formatValue(
        adjustedSpec,
        specifier,
        arg,
        maxOutputBytes - resultBytes,
      );
      append(value);
      if (parseError) {
        error = true;
        if (parseErrMsg) errMsg = parseErrMsg;
      }
      // If %b with \c was encountered, stop all output immediately
      if (stopped) {
        return { result, argsConsumed, error, errMsg, stopped: true };
      }
    } else {
      append(format[i]);
      i++;
    }
  }

  return { result, argsConsumed, error, errMsg, stopped: false };
}

/**
 * Format a single value with the given specifier
 */
function formatValue(
  spec: string,
  specifier: string,
  arg: string,
  maxOutputBytes: number,
): {
  value: string;
  parseError: boolean;
  parseErrMsg: string;
  stopped?: boolean;
} {
  let parseError = false;
  let parseErrMsg = "";

  switch (specifier) {
    case "d":
    case "i": {
      const num = parseIntArg(arg);
      parseError = lastParseError;
      if (parseError) parseErrMsg = `printf: ${arg}: invalid number\n`;
      return { value: formatInteger(spec, num), parseError, parseErrMsg };
    }
    case "o": {
      const num = parseIntArg(arg);
      parseError = lastParseError;
      if (parseError) parseErrMsg = `printf: ${arg}: invalid number\n`;
      return { value: formatOctal(spec, num), parseError, parseErrMsg };
    }
    case "u": {
      const num = parseIntArg(arg);
      parseError = lastParseError;
      if (parseError) parseErrMsg = `printf: ${arg}: invalid number\n`;
      // For unsigned with negative, convert to unsigned representation
      const unsignedNum = num < 0 ? num >>> 0 : num;
      return {
        value: formatInteger(spec.replace("u", "d"), unsignedNum),
        parseError,
        parseErrMsg,
      };
    }
    case "x":
    case "X": {
      const num = parseIntArg(arg);
      parseError = lastParseError;
      if (parseError) parseErrMsg = `printf: ${arg}: invalid number\n`;
      return { value: formatHex(spec, num), parseError, parseErrMsg };
    }
    case "e":
    case "E":
    case "f":
    case "F":
    case "g":
    case "G": {
      const num = parseFloat(arg) || 0;
      return {
        value: formatFloat(spec, specifier, num),
        parseError: false,
        parseErrMsg: "",
      };
    }
    case "c": {
      // Character - take first BYTE of UTF-8 encoding (not first Unicode character)
      // This matches bash behavior where %c outputs a single byte, not a full character
      if (arg === "") {
        return { value: "", parseError: false, parseErrMsg: "" };
      }
      // Encode the string to UTF-8 and take just the first byte
      const encoder = new TextEncoder();
      const bytes = encoder.encode(arg);
      const firstByte = bytes[0];
      // Convert byte back to a character (as Latin-1 / ISO-8859-1)
      return {
        value: String.fromCharCode(firstByte),
        parseError: false,
        parseErrMsg: "",
      };
    }
    case "s":
      return {
        value: formatString(spec, arg, maxOutputBytes),
        parseError: false,
        parseErrMsg: "",
      };
    case "q":
      // Shell quoting with width support
      return {
        value: formatQuoted(spec, arg, maxOutputBytes),
        parseError: false,
        parseErrMsg: "",
      };
    case "b": {
      // Interpret escape sequences in arg
      // Returns {value, stopped} - if stopped is true, \c was encountered
      const bResult = processBEscapes(arg, maxOutputBytes);
      return {
        value: bResult.value,
        parseError: false,
        parseErrMsg: "",
        stopped: bResult.stopped,
      };
    }
    default:
      try {
        return {
          value: sprintf(spec, arg),
          parseError: false,
          parseErrMsg: "",
        };
      } catch {
        return {
          value: "",
          parseError: true,
          parseErrMsg: `printf: [sprintf] unexpected placeholder\n`,
        };
      }
  }
}

function assertFormatSpecBounds(spec: string, maxOutputBytes: number): void {
  const match = spec.match(/^%[-+0 #' ]*(\d*)(?:\.(\d*))?/);
  if (!match) return;
  const width = match[1] ? Number(match[1]) : 0;
  const precision = match[2] !== undefined ? Number(match[2]) : -1;
  assertFormattingInteger(width, maxOutputBytes, "width");
  if (precision !== -1) {
    assertFormattingInteger(precision, maxOutputBytes, "precision");
  }
}

/**
 * Error flag for invalid integer parsing - set by parseIntArg
 */
let lastParseError = false;

/**
 * Parse an integer argument, handling bash-style character notation ('a' = 97)
 */
function parseIntArg(arg: string): number {
  lastParseError = false;

  // Only trim leading whitespace - trailing whitespace triggers error but we still parse
  const trimmed = arg.trimStart();
  const hasTrailingWhitespace = trimmed !== trimmed.trimEnd();

  // Continue parsing with trimmed value - but set error flag later if there's trailing whitespace
  arg = trimmed.trimEnd();

  // Handle character notation: 'x' or "x" gives ASCII value
  // Also handle \'x and \"x (escaped quotes, which shell may pass through)
  if (arg.startsWith("'") && arg.length >= 2) {
    return arg.charCodeAt(1);
  }
  if (arg.startsWith('"') && arg.length >= 2) {
    return arg.charCodeAt(1);
  }
  if (arg.startsWith("\\'") && arg.length >= 3) {
    return arg.charCodeAt(2);
  }
  if (arg.startsWith('\\"') && arg.length >= 3) {
    return arg.charCodeAt(2);
  }

  // Handle + prefix (e.g., +42)
  if (arg.startsWith("+")) {
    arg = arg.slice(1);
  }

  // Handle hex
  if (arg.startsWith("0x") || arg.startsWith("0X")) {
    const num = parseInt(arg, 16);
    if (Number.isNaN(num)) {
      lastParseError = true;
      return 0;
    }
    if (hasTrailingWhitespace) lastParseError = true;
    return num;
  }

  // Handle octal
  if (arg.startsWith("0") && arg.length > 1 && /^-?0[0-7]+$/.test(arg)) {
    if (hasTrailingWhitespace) lastParseError = true;
    return parseInt(arg, 8) || 0;
  }

  // Reject arbitrary base notation like 64#a (valid in arithmetic but not printf)
  // Bash parses the number before # and returns that with error status
  if (/^\d+#/.test(arg)) {
    lastParseError = true;
    const match = arg.match(/^(\d+)#/);
    return match ? parseInt(match[1], 10) : 0;
  }

  // Check for invalid characters
  if (arg !== "" && !/^-?\d+$/.test(arg)) {
    lastParseError = true;
    // Try to parse what we can (bash behavior: 3abc -> 3, but sets error)
    const num = parseInt(arg, 10);
    return Number.isNaN(num) ? 0 : num;
  }

  // Set error flag if there was trailing whitespace
  if (hasTrailingWhitespace) lastParseError = true;

  return parseInt(arg, 10) || 0;
}

/**
 * Format an integer with precision support (bash-style: precision means min digits)
 */
function formatInteger(spec: string, num: number): string {
  // Parse the spec: %[flags][width][.precision]d
  // Note: %6.d means precision 0 (dot with no digits)
  const match = spec.match(/^%([- +#0']*)(\d*)(\.(\d*))?[diu]$/);
  if (!match) {
    return sprintf(spec.replace(/\.\d*/, ""), num);
  }

  const flags = match[1] || "";
  const width = match[2] ? parseInt(match[2], 10) : 0;
  // If there's a dot (match[3]), precision is match[4] or 0 if empty
  const precision =
    match[3] !== undefined ? (match[4] ? parseInt(match[4], 10) : 0) : -1;

  const negative = num < 0;
  const absNum = Math.abs(num);
  let numStr = String(absNum);

  // Apply precision (minimum digits with zero-padding)
  if (precision >= 0) {
    numStr = numStr.padStart(precision, "0");
  }

  // Add sign
  let sign = "";
  if (negative) {
    sign = "-";
  } else if (flags.includes("+")) {
    sign = "+";
  } else if (flags.includes(" ")) {
    sign = " ";
  }

  let result = sign + numStr;

  // Apply width
  if (width > result.length) {
    if (flags.includes("-")) {
      result = result.padEnd(width, " ");
    } else if (flags.includes("0") && precision < 0) {
      // Zero-pad only if no precision specified
      result = sign + numStr.padStart(width - sign.length, "0");
    } else {
      result = result.padStart(width, " ");
    }
  }

  return result;
}

/**
 * Format octal with precision support
 */
function formatOctal(spec: string, num: number): string {
  const match = spec.match(/^%([- +#0']*)(\d*)(\.(\d*))?o$/);
  if (!match) {
    return sprintf(spec, num);
  }

  const flags = match[1] || "";
  const width = match[2] ? parseInt(match[2], 10) : 0;
  const precision =
    match[3] !== undefined ? (match[4] ? parseInt(match[4], 10) : 0) : -1;

  let numStr = Math.abs(num).toString(8);

  if (precision >= 0) {
    numStr = numStr.padStart(precision, "0");
  }

  if (flags.includes("#") && !numStr.startsWith("0")) {
    numStr = `0${numStr}`;
  }

  let result = numStr;
  if (width > result.length) {
    if (flags.includes("-")) {
      result = result.padEnd(width, " ");
    } else if (flags.includes("0") && precision < 0) {
      result = result.padStart(width, "0");
    } else {
      result = result.padStart(width, " ");
    }
  }

  return result;
}

/**
 * Format hex with precision support
 */
function formatHex(spec: string, num: number): string {
  const isUpper = spec.includes("X");
  const match = spec.match(/^%([- +#0']*)(\d*)(\.(\d*))?[xX]$/);
  if (!match) {
    return sprintf(spec, num);
  }

  const flags = match[1] || "";
  const width = match[2] ? parseInt(match[2], 10) : 0;
  const precision =
    match[3] !== undefined ? (match[4] ? parseInt(match[4], 10) : 0) : -1;

  let numStr = Math.abs(num).toString(16);
  if (isUpper) numStr = numStr.toUpperCase();

  if (precision >= 0) {
    numStr = numStr.padStart(precision, "0");
  }

  let prefix = "";
  if (flags.includes("#") && num !== 0) {
    prefix = isUpper ? "0X" : "0x";
  }

  let result = prefix + numStr;
  if (width > result.length) {
    if (flags.includes("-")) {
      result = result.padEnd(width, " ");
    } else if (flags.includes("0") && precision < 0) {
      result = prefix + numStr.padStart(width - prefix.length, "0");
    } else {
      result = result.padStart(width, " ");
    }
  }

  return result;
}

/**
 * Shell-quote a string (for %q)
 * Bash uses backslash escaping for printable chars, $'...' only for control chars
 */
function shellQuote(str: string, maxOutputBytes: number): string {
  if (str === "") {
    if (maxOutputBytes < 2) {
      throw new ExecutionLimitError(
        `printf: output size limit exceeded (${maxOutputBytes} bytes)`,
        "string_length",
      );
    }
    return "''";
  }
  // If string contains only safe characters, return as-is
  if (/^[a-zA-Z0-9_./-]+$/.test(str)) {
    if (utf8ByteLength(str) > maxOutputBytes) {
      throw new ExecutionLimitError(
        `printf: output size limit exceeded (${maxOutputBytes} bytes)`,
        "string_length",
      );
    }
    return str;
  }

  // Check if we need $'...' syntax (for control chars, newlines, high bytes, etc.)
  // High bytes (0x80-0xff) need escaping as they are not printable ASCII
  const needsDollarQuote = /[\x00-\x1f\x7f-\xff]/.test(str);

  let prospectiveBytes = needsDollarQuote ? 3 : 0; // $' plus closing quote
  for (const char of str) {
    const code = char.charCodeAt(0);
    if (needsDollarQuote) {
      if (
        char === "'" ||
        char === "\\" ||
        char === "\n" ||
        char === "\t" ||
        char === "\r" ||
        char === "\x07" ||
        char === "\b" ||
        char === "\f" ||
        char === "\v" ||
        char === "\x1b" ||
        char === '"'
      ) {
        prospectiveBytes += 2;
      } else if (code < 32 || (code >= 127 && code <= 255)) {
        prospectiveBytes += 4;
      } else {
        prospectiveBytes += utf8ByteLength(char);
      }
    } else {
      prospectiveBytes +=
        utf8ByteLength(char) +
        (" \t|&;<>()$`\\\"'*?[#~=%!{}".includes(char) ? 1 : 0);
    }
    if (prospectiveBytes > maxOutputBytes) {
      throw new ExecutionLimitError(
        `printf: output size limit exceeded (${maxOutputBytes} bytes)`,
        "string_length",
      );
    }
  }

  if (needsDollarQuote) {
    // Use $'...' format with escape sequences for control characters
    let result = "$'";
    for (const char of str) {
      const code = char.charCodeAt(0);
      if (char === "'") {
        result += "\\'";
      } else if (char === "\\") {
        result += "\\\\";
      } else if (char === "\n") {
        result += "\\n";
      } else if (char === "\t") {
        result += "\\t";
      } else if (char === "\r") {
        result += "\\r";
      } else if (char === "\x07") {
        result += "\\a";
      } else if (char === "\b") {
        result += "\\b";
      } else if (char === "\f") {
        result += "\\f";
      } else if (char === "\v") {
        result += "\\v";
      } else if (char === "\x1b") {
        result += "\\E";
      } else if (code < 32 || (code >= 127 && code <= 255)) {
        // Use octal escapes like bash does for control chars and high bytes (0x80-0xFF)
        // Valid Unicode chars (code > 255) are left unescaped
        result += `\\${code.toString(8).padStart(3, "0")}`;
      } else if (char === '"') {
        result += '\\"';
      } else {
        result += char;
      }
    }
    result += "'";
    return result;
  }

  // Use backslash escaping for printable special characters
  let result = "";
  for (const char of str) {
    // Characters that need backslash escaping
    if (" \t|&;<>()$`\\\"'*?[#~=%!{}".includes(char)) {
      result += `\\${char}`;
    } else {
      result += char;
    }
  }
  return result;
}

/**
 * Format a string with %s, respecting width and precision
 * Note: %06s should NOT zero-pad (0 flag is ignored for strings)
 */
function formatString(
  spec: string,
  str: string,
  maxOutputBytes: number,
): string {
  const match = spec.match(/^%(-?)(\d*)(\.(\d*))?s$/);
  if (!match) {
    return sprintf(spec.replace(/0+(?=\d)/, ""), str);
  }

  const leftJustify = match[1] === "-";
  const widthVal = match[2] ? parseInt(match[2], 10) : 0;
  // Precision for strings means max length (truncate)
  // %.s or %0.s means precision 0 (empty string)
  const precision =
    match[3] !== undefined ? (match[4] ? parseInt(match[4], 10) : 0) : -1;

  // Use shared width/alignment utility
  const width = leftJustify ? -widthVal : widthVal;
  return applyWidth(str, width, precision, maxOutputBytes);
}

/**
 * Format a quoted string with %q, respecting width
 */
function formatQuoted(
  spec: string,
  str: string,
  maxOutputBytes: number,
): string {
  const quoted = shellQuote(str, maxOutputBytes);

  const match = spec.match(/^%(-?)(\d*)q$/);
  if (!match) {
    return quoted;
  }

  const leftJustify = match[1] === "-";
  const width = match[2] ? parseInt(match[2], 10) : 0;

  return applyWidth(quoted, leftJustify ? -width : width, -1, maxOutputBytes);
}

/**
 * Format floating point with default precision and # flag support
 */
function formatFloat(spec: string, specifier: string, num: number): string {
  // Parse spec to extract flags, width, precision
  const match = spec.match(/^%([- +#0']*)(\d*)(\.(\d*))?[eEfFgG]$/);
  if (!match) {
    return sprintf(spec, num);
  }

  const flags = match[1] || "";
  const width = match[2] ? parseInt(match[2], 10) : 0;
  // Default precision is 6 for f/e, but %.f means precision 0
  const precision =
    match[3] !== undefined ? (match[4] ? parseInt(match[4], 10) : 0) : 6;

  let result: string;
  const lowerSpec = specifier.toLowerCase();

  if (lowerSpec === "e") {
    result = num.toExponential(precision);
    // Ensure exponent has at least 2 digits (e+0 -> e+00)
    result = result.replace(/e([+-])(\d)$/, "e$10$2");
    if (specifier === "E") result = result.toUpperCase();
  } else if (lowerSpec === "f") {
    result = num.toFixed(precision);
    // # flag for %f: always show decimal point even if precision is 0
    if (flags.includes("#") && precision === 0 && !result.includes(".")) {
      result += ".";
    }
  } else if (lowerSpec === "g") {
    // %g: use shortest representation between %e and %f
    result = num.toPrecision(precision || 1);
    // # flag: keep trailing zeros (do not omit zeros in fraction)
    // Without #: remove trailing zeros and unnecessary decimal point
    if (!flags.includes("#")) {
      result = result.replace(/\.?0+$/, "");
      result = result.replace(/\.?0+e/, "e");
    }
    // Ensure exponent has at least 2 digits if present
    result = result.replace(/e([+-])(\d)$/, "e$10$2");
    if (specifier === "G") result = result.toUpperCase();
  } else {
    result = num.toString();
  }

  // Handle sign
  if (num >= 0) {
    if (flags.includes("+")) {
      result = `+${result}`;
    } else if (flags.includes(" ")) {
      result = ` ${result}`;
    }
  }

  // Handle width
  if (width > result.length) {
    if (flags.includes("-")) {
      result = result.padEnd(width, " ");
    } else if (flags.includes("0")) {
      const signPrefix = result.match(/^[+ -]/)?.[0] || "";
      const numPart = signPrefix ? result.slice(1) : result;
      result = signPrefix + numPart.padStart(width - signPrefix.length, "0");
    } else {
      result = result.padStart(width, " ");
    }
  }

  return result;
}

/**
 * Process escape sequences in %b argument
 * Similar to processEscapes but with additional features:
 * - \c stops output (discards rest of string and rest of format)
 * - \uHHHH unicode escapes
 * - Octal can be \NNN or \0NNN
 * Returns {value, stopped} - stopped is true if \c was encountered
 */
function processBEscapes(
  str: string,
  maxOutputBytes: number,
): { value: string; stopped: boolean } {
  if (utf8ByteLength(str) > maxOutputBytes) {
    throw new ExecutionLimitError(
      `printf: output size limit exceeded (${maxOutputBytes} bytes)`,
      "string_length",
    );
  }
  let result = "";
  let i = 0;

  while (i < str.length) {
    if (str[i] === "\\" && i + 1 < str.length) {
      const next = str[i + 1];
      switch (next) {
        case "n":
          result += "\n";
          i += 2;
          break;
        case "t":
          result += "\t";
          i += 2;
          break;
        case "r":
          result += "\r";
          i += 2;
          break;
        case "\\":
          result += "\\";
          i += 2;
          break;
        case "a":
          result += "\x07";
          i += 2;
          break;
        case "b":
          result += "\b";
          i += 2;
          break;
        case "f":
          result += "\f";
          i += 2;
          break;
        case "v":
          result += "\v";
          i += 2;
          break;
        case "c":
          // \c stops all output - return immediately with stopped flag
          return { value: result, stopped: true };
        case "x": {
          // \xHH - hex escape (1-2 hex digits)
          // Collect consecutive \xHH escapes and decode as UTF-8 with error recovery
          const bytes: number[] = [];
          let j = i;
          while (j + 1 < str.length && str[j] === "\\" && str[j + 1] === "x") {
            let hex = "";
            let k = j + 2;
            while (k < str.length && k < j + 4 && /[0-9a-fA-F]/.test(str[k])) {
              hex += str[k];
              k++;
            }
            if (hex) {
              bytes.push(parseInt(hex, 16));
              j = k;
            } else {
              break;
            }
          }

          if (bytes.length > 0) {
            // Decode bytes as UTF-8 with error recovery
            result += decodeUtf8WithRecovery(bytes);
            i = j;
          } else {
            result += "\\x";
            i += 2;
          }
          break;
        }
        case "u": {
          // \uHHHH - unicode escape (1-4 hex digits)
          let hex = "";
          let j = i + 2;
          while (j < str.length && j < i + 6 && /[0-9a-fA-F]/.test(str[j])) {
            hex += str[j];
            j++;
          }
          if (hex) {
            result += String.fromCodePoint(parseInt(hex, 16));
            i = j;
          } else {
            result += "\\u";
            i += 2;
          }
          break;
        }
        case "0": {
          // \0NNN - octal escape (0-3 digits after the 0)
          let octal = "";
          let j = i + 2;
          while (j < str.length && j < i + 5 && /[0-7]/.test(str[j])) {
            octal += str[j];
            j++;
          }
          if (octal) {
            result += String.fromCharCode(parseInt(octal, 8));
          } else {
            result += "\0"; // Just \0 is NUL
          }
          i = j;
          break;
        }
        case "1":
        case "2":
        case "3":
        case "4":
        case "5":
        case "6":
        case "7": {
          // \NNN - octal escape (1-3 digits, no leading 0)
          let octal = "";
          let j = i + 1;
          while (j < str.length && j < i + 4 && /[0-7]/.test(str[j])) {
            octal += str[j];
            j++;
          }
          result += String.fromCharCode(parseInt(octal, 8));
          i = j;
          break;
        }
        default:
          // Unknown escape, keep as-is
          result += str[i];
          i++;
      }
    } else {
      result += str[i];
      i++;
    }
  }

  return { value: result, stopped: false };
}
