/** Parses `print` and `printf` with their redirection. */

import type { AwkExpr, AwkRedirection, AwkStmt } from "./ast.js";
import { TokenType } from "./lexer.js";
import type { AwkParser } from "./parser2.js";

const REDIRECTIONS = [TokenType.GT, TokenType.APPEND, TokenType.PIPE];

export function parsePrintStatement(p: AwkParser): AwkStmt {
  const isFormatted = p.advance().type === TokenType.PRINTF;
  let args: AwkExpr[] = [
    { type: "field", index: { type: "number", value: 0 } },
  ];
  if (
    !p.match(
      TokenType.NEWLINE,
      TokenType.SEMICOLON,
      TokenType.RBRACE,
      ...REDIRECTIONS,
    )
  ) {
    args = [p.parseExpression(true)];
    while (p.check(TokenType.COMMA)) {
      p.advance();
      args.push(p.parseExpression(true));
    }
  }
  if (args.length === 1 && args[0].type === "tuple") args = args[0].elements;
  const output = p.match(...REDIRECTIONS)
    ? {
        redirect: p.advance().value as AwkRedirection["redirect"],
        file: p.parseConcatenation(),
      }
    : undefined;
  return isFormatted
    ? { type: "printf", format: args[0], args: args.slice(1), output }
    : { type: "print", args, output };
}
