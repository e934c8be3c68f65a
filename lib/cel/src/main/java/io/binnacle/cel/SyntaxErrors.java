package io.binnacle.cel;

import cel.parser.internal.CELLexer;
import cel.parser.internal.CELParser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.BaseErrorListener;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.DefaultErrorStrategy;
import org.antlr.v4.runtime.InputMismatchException;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.Recognizer;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.ParseCancellationException;
import org.antlr.v4.runtime.tree.ErrorNode;
import org.antlr.v4.runtime.tree.ParseTreeListener;
import org.antlr.v4.runtime.tree.TerminalNode;

/// Finds the syntax errors of an expression. The grammar is that of cel-java, but the recovery
/// after an error, the messages and the limits are those of cel-go. Each instance parses one
/// expression.
final class SyntaxErrors {
  private static final int MAX_ERRORS = 100;
  private static final int MAX_RECOVERIES = 30;
  private static final int MAX_DEPTH = 250;

  /// cel-java's message for a keyword in the place of a name, which cel-go words differently.
  private static final Pattern KEYWORD_AS_NAME =
      Pattern.compile("no viable alternative at input '.(true|false|null)'");

  private final List<ErrorListing.LocatedError> errors = new ArrayList<>();

  private SyntaxErrors() {}

  static List<ErrorListing.LocatedError> of(String text) {
    SyntaxErrors finder = new SyntaxErrors();
    finder.parse(text);
    return finder.errors;
  }

  private void parse(String text) {
    CELLexer lexer = new CELLexer(CharStreams.fromString(text, "<input>"));
    CELParser parser = new CELParser(new CommonTokenStream(lexer));
    lexer.removeErrorListeners();
    lexer.addErrorListener(new ErrorListener());
    parser.removeErrorListeners();
    parser.addErrorListener(new ErrorListener());
    parser.addParseListener(new DepthLimit());
    parser.setErrorHandler(new LimitedRecovery());
    try {
      parser.start();
    } catch (ParseCancellationException cancelled) {
      // The error that ended parsing was already reported.
    }
  }

  private static ParseCancellationException cancellation() {
    return new ParseCancellationException("given up");
  }

  /// Collects errors, and ends parsing when there are too many.
  private final class ErrorListener extends BaseErrorListener {
    @Override
    public void syntaxError(
        Recognizer<?, ?> recognizer,
        Object symbol,
        int line,
        int column,
        String message,
        RecognitionException cause) {
      String text =
          errors.size() < MAX_ERRORS
              ? KEYWORD_AS_NAME
                  .matcher(message)
                  .replaceAll("mismatched input '$1' expecting IDENTIFIER")
              : "More than " + MAX_ERRORS + " syntax errors";
      errors.add(new ErrorListing.LocatedError(line, column, "Syntax error: " + text));
      if (errors.size() > MAX_ERRORS) {
        throw cancellation();
      }
    }
  }

  /// Recovers from errors as cel-go does, and ends parsing after too many recoveries.
  private static final class LimitedRecovery extends DefaultErrorStrategy {
    private int recoveries;

    @Override
    public void recover(Parser parser, RecognitionException cause) {
      countRecovery(parser);
      super.recover(parser, cause);
    }

    @Override
    public Token recoverInline(Parser parser) {
      countRecovery(parser);
      Token deleted = singleTokenDeletion(parser);
      if (deleted != null) {
        parser.consume();
        return deleted;
      }
      if (singleTokenInsertion(parser)) {
        return getMissingSymbol(parser);
      }
      throw new InputMismatchException(parser);
    }

    private void countRecovery(Parser parser) {
      if (recoveries++ == MAX_RECOVERIES) {
        parser.notifyErrorListeners("error recovery attempt limit exceeded: " + MAX_RECOVERIES);
        throw cancellation();
      }
    }
  }

  /// Ends parsing when rules are nested too deeply.
  private final class DepthLimit implements ParseTreeListener {
    private final Map<Integer, Integer> depths = new HashMap<>();

    @Override
    public void enterEveryRule(ParserRuleContext context) {
      if (depths.merge(context.getRuleIndex(), 1, Integer::sum) > MAX_DEPTH) {
        errors.add(
            ErrorListing.LocatedError.withoutPosition(
                "expression recursion limit exceeded: " + MAX_DEPTH));
        throw cancellation();
      }
    }

    @Override
    public void exitEveryRule(ParserRuleContext context) {
      depths.merge(context.getRuleIndex(), -1, Integer::sum);
    }

    @Override
    public void visitErrorNode(ErrorNode node) {}

    @Override
    public void visitTerminal(TerminalNode node) {}
  }
}
