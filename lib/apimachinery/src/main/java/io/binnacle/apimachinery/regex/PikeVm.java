package io.binnacle.apimachinery.regex;

import java.util.Arrays;

/// Runs a program on a text by advancing all possible paths together (a Pike VM). A search visits
/// each instruction at most once per code point. Confined to one thread.
final class PikeVm {
  private final Program program;
  private final String text;

  /// The last step in which each instruction was visited.
  private final int[] visited;

  private int step;

  /// The paths that wait for a code point, by priority: pairs of an address and a match start.
  private IntList paths = new IntList();

  private IntList nextPaths = new IntList();
  private final IntList branches = new IntList();
  private int start;
  private int end;

  private static final class IntList {
    int[] values = new int[16];
    int size;

    void add(int value) {
      if (size == values.length) {
        values = Arrays.copyOf(values, 2 * size);
      }
      values[size++] = value;
    }
  }

  PikeVm(Program program, String text) {
    this.program = program;
    this.text = text;
    this.visited = new int[program.size()];
  }

  /// Finds the leftmost match at or after an index, for [#start] and [#end].
  boolean find(int from) {
    return run(from, false);
  }

  /// Returns whether there is a match, without determining its extent.
  boolean hasMatch() {
    return run(0, true);
  }

  int start() {
    return start;
  }

  int end() {
    return end;
  }

  private boolean run(int from, boolean stopAtAnyMatch) {
    boolean found = false;
    int position = from;
    paths.size = 0;
    while (!found || paths.size > 0) {
      if (paths.size == 0) {
        position = firstPossibleStart(position);
        if (position < 0) {
          return false;
        }
        nextStep();
      }
      if (!found) {
        follow(0, position, position, paths);
      }
      boolean atEnd = position == text.length();
      int c = atEnd ? -1 : text.codePointAt(position);
      found |= advance(position, c);
      if (atEnd || (found && stopAtAnyMatch)) {
        break;
      }
      position += Character.charCount(c);
    }
    return found;
  }

  /// Skips text at which the first instruction would fail. Returns -1 if no match can start.
  private int firstPossibleStart(int position) {
    if (program.op(0) == Opcode.BEGIN_TEXT) {
      return position == 0 ? 0 : -1;
    }
    return program.op(0) == Opcode.CHAR && program.operand(0) < Character.MIN_SURROGATE
        ? text.indexOf(program.operand(0), position)
        : position;
  }

  /// Moves the paths past a code point, which is -1 at the end of the text. Returns whether a path
  /// has matched; paths with lower priority are then dropped.
  private boolean advance(int position, int c) {
    nextStep();
    nextPaths.size = 0;
    boolean matched = false;
    for (int i = 0; i < paths.size && !matched; i += 2) {
      int address = paths.values[i];
      int matchStart = paths.values[i + 1];
      if (program.op(address) == Opcode.MATCH) {
        start = matchStart;
        end = position;
        matched = true;
      } else if (c >= 0 && program.accepts(address, c)) {
        follow(program.next(address), position + Character.charCount(c), matchStart, nextPaths);
      }
    }
    IntList previous = paths;
    paths = nextPaths;
    nextPaths = previous;
    return matched;
  }

  private void nextStep() {
    if (++step == Integer.MAX_VALUE) {
      Arrays.fill(visited, 0);
      step = 1;
    }
  }

  /// Adds the paths that are reachable from an address without consuming text, in priority order.
  private void follow(int first, int position, int matchStart, IntList into) {
    branches.add(first);
    while (branches.size > 0) {
      int address = branches.values[--branches.size];
      while (visited[address] != step) {
        visited[address] = step;
        Opcode op = program.op(address);
        if (op == Opcode.SPLIT) {
          branches.add(program.operand(address));
        } else if (op == Opcode.MATCH || op.consumes()) {
          into.add(address);
          into.add(matchStart);
          break;
        } else if (!holds(op, position)) {
          break;
        }
        address = program.next(address);
      }
    }
  }

  private boolean holds(Opcode assertion, int position) {
    return switch (assertion) {
      case BEGIN_TEXT -> position == 0;
      case END_TEXT -> position == text.length();
      case BEGIN_LINE -> position == 0 || text.charAt(position - 1) == '\n';
      case END_LINE -> position == text.length() || text.charAt(position) == '\n';
      case WORD_BOUNDARY -> isWordChar(position - 1) != isWordChar(position);
      case NO_WORD_BOUNDARY -> isWordChar(position - 1) == isWordChar(position);
      default -> true;
    };
  }

  private boolean isWordChar(int index) {
    return index >= 0 && index < text.length() && NamedClasses.WORD.test(text.charAt(index));
  }
}
