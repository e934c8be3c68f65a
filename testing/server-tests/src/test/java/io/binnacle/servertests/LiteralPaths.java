package io.binnacle.servertests;

import io.binnacle.spi.value.ObjectValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.constant.ConstantDesc;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the literal field paths in compiled classes, where javac has already resolved types and
/// constants. A path is the last argument of a method call, if that parameter is named `path` or
/// `field`, or is the `name` of a member of an [ObjectValue].
final class LiteralPaths {
  /// Stands for a step that is computed at run time.
  static final String ANY_STEP = "*";

  private static final String OBJECT_VALUE = ObjectValue.class.getName().replace('.', '/');

  /// A path and where it is written.
  record LiteralPath(String className, int line, List<String> steps) {
    @Override
    public String toString() {
      return className + ":" + line + " " + String.join(".", steps);
    }
  }

  private record ArrayLiteral(int length, List<String> elements) {}

  private final Set<String> accessors = new HashSet<>();

  /// @param classes the classes whose methods may take paths
  LiteralPaths(List<ClassModel> classes) {
    for (ClassModel type : classes) {
      String owner = type.thisClass().asInternalName();
      for (MethodModel method : type.methods()) {
        if (!method.methodName().equalsString("<init>") && takesPath(owner, method)) {
          accessors.add(owner + "." + method.methodName() + method.methodType());
        }
      }
    }
  }

  private static boolean takesPath(String owner, MethodModel method) {
    String last =
        method
            .findAttribute(Attributes.methodParameters())
            .filter(found -> !found.parameters().isEmpty())
            .flatMap(found -> found.parameters().getLast().name())
            .map(Object::toString)
            .orElse("");
    // A single string named `path` is the path of a URL or a file.
    return last.equals("field")
        || (last.equals("path") && method.methodTypeSymbol().parameterList().getLast().isArray())
        || (last.equals("name") && owner.equals(OBJECT_VALUE));
  }

  List<LiteralPath> in(ClassModel type) {
    String className = type.thisClass().asInternalName().replace('/', '.');
    return type.methods().stream()
        .flatMap(method -> method.code().stream())
        .flatMap(code -> in(className, code).stream())
        .toList();
  }

  /// javac compiles variable arguments to the length, a new array, and a store for each element.
  private List<LiteralPath> in(String className, Iterable<CodeElement> code) {
    List<LiteralPath> paths = new ArrayList<>();
    Deque<ArrayLiteral> unfinished = new ArrayDeque<>();
    // What the previous instruction left on top of the stack, if it is known.
    Optional<ConstantDesc> constant = Optional.empty();
    List<String> steps = List.of();
    int line = 0;
    for (CodeElement element : code) {
      if (element instanceof LineNumber number) {
        line = number.line();
      }
      if (!(element instanceof Instruction instruction)) {
        continue;
      }
      if (instruction instanceof InvokeInstruction call && isAccessor(call) && !steps.isEmpty()) {
        paths.add(new LiteralPath(className, line, steps));
      }
      steps = List.of();
      if (instruction instanceof NewReferenceArrayInstruction
          && constant.orElse(null) instanceof Integer length
          && length > 0) {
        unfinished.push(new ArrayLiteral(length, new ArrayList<>()));
      } else if (instruction.opcode() == Opcode.AASTORE && !unfinished.isEmpty()) {
        ArrayLiteral array = unfinished.element();
        array.elements().add(constant.orElse(null) instanceof String text ? text : ANY_STEP);
        if (array.elements().size() == array.length()) {
          steps = unfinished.pop().elements();
        }
      }
      constant =
          instruction instanceof ConstantInstruction load
              ? Optional.of(load.constantValue())
              : Optional.empty();
      if (constant.orElse(null) instanceof String text) {
        steps = List.of(text);
      }
    }
    return paths;
  }

  private boolean isAccessor(InvokeInstruction call) {
    return accessors.contains(call.owner().asInternalName() + "." + call.name() + call.type());
  }
}
