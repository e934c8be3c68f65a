package io.binnacle.cel;

import cel.parser.internal.CELLexer;
import cel.parser.internal.CELParser;
import io.binnacle.cel.ErrorListing.LocatedError;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.BaseErrorListener;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.DefaultErrorStrategy;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.Recognizer;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.ParseCancellationException;

/// Parses an expression that cel-java has rejected once more, to list the syntax errors that
/// kube-apiserver reports. Those are ANTLR's, and the list ends with a notice as soon as the
/// expression exceeds a [Limit]. Each instance parses one expression.
final class DiagnosticParser extends CELParser {
  /// The grammar gives this message for a keyword in the place of a name.
  private static final Pattern KEYWORD_AS_NAME =
      Pattern.compile("no viable alternative at input '.(true|false|null)'");

  private static final String PREFIX = "Syntax error: ";
  private static final int NO_POSITION = -1;

  private final List<LocatedError> errors = new ArrayList<>();

  /// For each rule of the grammar, how many of its calls have not returned.
  private final int[] openCalls = new int[ruleNames.length];

  private int repairs;

  private enum Limit {
    ERRORS(100, PREFIX + "More than %s syntax errors"),
    /// The attempts to continue by skipping or inventing tokens.
    REPAIRS(30, PREFIX + "error recovery attempt limit exceeded: %s"),
    /// The open calls of any one rule.
    NESTING(250, "expression recursion limit exceeded: %s");

    private final int max;
    private final String notice;

    Limit(int max, String notice) {
      this.max = max;
      this.notice = notice.formatted(max);
    }
  }

  private DiagnosticParser(CELLexer lexer) {
    super(new CommonTokenStream(lexer));
    setErrorHandler(new Repairs());
    for (Recognizer<?, ?> source : List.<Recognizer<?, ?>>of(lexer, this)) {
      source.removeErrorListeners();
      source.addErrorListener(new Reports());
    }
  }

  static List<LocatedError> errorsOf(String text) {
    var parser = new DiagnosticParser(new CELLexer(CharStreams.fromString(text)));
    try {
      parser.start();
    } catch (ParseCancellationException limitExceeded) {
      // The last error is the notice.
    }
    return parser.errors;
  }

  private void require(Limit limit, int count, int line, int column) {
    if (count > limit.max) {
      errors.add(new LocatedError(line, column, limit.notice));
      throw new ParseCancellationException();
    }
  }

  @Override
  public void enterRule(ParserRuleContext call, int state, int rule) {
    require(Limit.NESTING, ++openCalls[rule], NO_POSITION, NO_POSITION);
    super.enterRule(call, state, rule);
  }

  @Override
  public void exitRule() {
    openCalls[getContext().getRuleIndex()]--;
    super.exitRule();
  }

  @Override
  public void enterRecursionRule(ParserRuleContext call, int state, int rule, int precedence) {
    require(Limit.NESTING, ++openCalls[rule], NO_POSITION, NO_POSITION);
    super.enterRecursionRule(call, state, rule, precedence);
  }

  @Override
  public void unrollRecursionContexts(ParserRuleContext caller) {
    openCalls[getContext().getRuleIndex()]--;
    super.unrollRecursionContexts(caller);
  }

  private final class Reports extends BaseErrorListener {
    @Override
    public void syntaxError(
        Recognizer<?, ?> source,
        Object token,
        int line,
        int column,
        String message,
        RecognitionException cause) {
      require(Limit.ERRORS, errors.size() + 1, line, column);
      String reworded =
          KEYWORD_AS_NAME.matcher(message).replaceAll("mismatched input '$1' expecting IDENTIFIER");
      errors.add(new LocatedError(line, column, PREFIX + reworded));
    }
  }

  /// ANTLR shows its two kinds of repair only to its error strategy.
  private final class Repairs extends DefaultErrorStrategy {
    @Override
    public void recover(Parser parser, RecognitionException cause) {
      countAt(getCurrentToken());
      super.recover(parser, cause);
    }

    @Override
    public Token recoverInline(Parser parser) {
      countAt(getCurrentToken());
      // A message lists what is expected here, without the optional parts that came before.
      nextTokensContext = null;
      return super.recoverInline(parser);
    }

    private void countAt(Token token) {
      require(Limit.REPAIRS, ++repairs, token.getLine(), token.getCharPositionInLine());
    }
  }
}
