package io.binnacle.apimachinery.regex;

import io.binnacle.apimachinery.regex.RegexNode.Alternation;
import io.binnacle.apimachinery.regex.RegexNode.Capture;
import io.binnacle.apimachinery.regex.RegexNode.Leaf;
import io.binnacle.apimachinery.regex.RegexNode.Repeat;
import io.binnacle.apimachinery.regex.RegexNode.Sequence;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// The instructions of a pattern, starting at address 0. Immutable after construction.
///
/// The size of each expression is known in advance, so each one is written directly to its own
/// range of addresses. Addresses that Go would use to record captures stay unused.
final class Program {
  private static final Opcode[] OPS = Opcode.values();
  private static final int OP_BITS = 4;

  /// The operand and the operation of each instruction, packed because there can be millions.
  private final int[] code;

  private final int[] next;
  private final List<CharClass> classes;

  /// An expression to write at an address, and the address at which to continue after it.
  private record Placement(RegexNode expression, int address, int exit) {}

  Program(RegexNode root, List<CharClass> classes) {
    int match = (int) root.size();
    this.code = new int[match + 1];
    this.next = new int[match + 1];
    this.classes = List.copyOf(classes);
    write(match, Opcode.MATCH, 0, match);
    Deque<Placement> pending = new ArrayDeque<>();
    pending.push(new Placement(root, 0, match));
    while (!pending.isEmpty()) {
      Placement placement = pending.pop();
      place(placement.expression(), placement.address(), placement.exit(), pending);
    }
  }

  int size() {
    return code.length;
  }

  Opcode op(int address) {
    return OPS[code[address] & ((1 << OP_BITS) - 1)];
  }

  int operand(int address) {
    return code[address] >> OP_BITS;
  }

  int next(int address) {
    return next[address];
  }

  /// Returns whether the instruction consumes the code point.
  boolean accepts(int address, int c) {
    return switch (op(address)) {
      case CHAR -> c == operand(address);
      case FOLDED_CHAR -> CaseFolding.fold(c) == operand(address);
      case CLASS -> classes.get(operand(address)).contains(c);
      case ANY -> true;
      case ANY_BUT_NEWLINE -> c != '\n';
      default -> false;
    };
  }

  private void place(RegexNode expression, int address, int exit, Deque<Placement> pending) {
    switch (expression.shape()) {
      case Leaf(Opcode op, int operand) -> write(address, op, operand, exit);
      case Capture(RegexNode body) -> schedule(body, address, exit, pending);
      case Sequence(List<RegexNode> items) -> placeSequence(items, address, exit, pending);
      case Alternation(List<RegexNode> items) -> placeAlternation(items, address, exit, pending);
      case Repeat repeat when repeat.max() == RegexNode.UNBOUNDED ->
          placeLoop(repeat, address, exit, pending);
      case Repeat repeat -> placeCounted(repeat, address, exit, pending);
    }
  }

  /// Most expressions are leaves, which are written immediately to save the allocation.
  private void schedule(RegexNode expression, int address, int exit, Deque<Placement> pending) {
    if (expression.shape() instanceof Leaf(Opcode op, int operand)) {
      write(address, op, operand, exit);
    } else {
      pending.push(new Placement(expression, address, exit));
    }
  }

  private void placeSequence(
      List<RegexNode> items, int address, int exit, Deque<Placement> pending) {
    for (int i = 0; i < items.size(); i++) {
      int end = address + (int) items.get(i).size();
      schedule(items.get(i), address, i == items.size() - 1 ? exit : end, pending);
      address = end;
    }
  }

  private void placeAlternation(
      List<RegexNode> items, int address, int exit, Deque<Placement> pending) {
    for (int i = 0; i < items.size() - 1; i++) {
      int end = address + 1 + (int) items.get(i).size();
      split(address, address + 1, end, true);
      schedule(items.get(i), address + 1, exit, pending);
      address = end;
    }
    schedule(items.getLast(), address, exit, pending);
  }

  /// Writes `x{2,4}` as `xx(x(x)?)?`.
  private void placeCounted(Repeat repeat, int address, int exit, Deque<Placement> pending) {
    for (int i = 0; i < repeat.max(); i++) {
      if (i >= repeat.min()) {
        split(address, address + 1, exit, repeat.greedy());
        address++;
      }
      int end = address + (int) repeat.body().size();
      schedule(repeat.body(), address, i == repeat.max() - 1 ? exit : end, pending);
      address = end;
    }
  }

  /// Writes `x{3,}` as `xxx+`. Like Go, writes `x*` as `(x+)?` only if `x` can be empty; the form
  /// determines which match has priority.
  private void placeLoop(Repeat repeat, int address, int exit, Deque<Placement> pending) {
    RegexNode body = repeat.body();
    int size = (int) body.size();
    if (repeat.min() == 0) {
      split(address, address + 1, exit, repeat.greedy());
      if (!body.nullable()) {
        schedule(body, address + 1, address, pending);
        return;
      }
      address++;
    }
    for (int i = 0; i < Math.max(1, repeat.min()); i++) {
      schedule(body, address, address + size, pending);
      address += size;
    }
    split(address, address - size, exit, repeat.greedy());
  }

  private void split(int address, int body, int exit, boolean preferBody) {
    write(address, Opcode.SPLIT, preferBody ? exit : body, preferBody ? body : exit);
  }

  @SuppressWarnings("EnumOrdinal") // The packed form never leaves this class.
  private void write(int address, Opcode op, int operand, int following) {
    code[address] = (operand << OP_BITS) | op.ordinal();
    next[address] = following;
  }
}
