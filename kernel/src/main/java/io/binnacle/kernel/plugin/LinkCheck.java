package io.binnacle.kernel.plugin;

import io.binnacle.apimachinery.jar.JarResource;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds what a plugin for an earlier major version of the SPI uses, and this version lacks. The
/// JVM would notice only when a request reaches that code. Only the classes that the plugin's entry
/// points lead to count, since a bundled library can have others. Confined to one thread.
final class LinkCheck {
  private static final String SPI = "io/binnacle/spi/";
  private static final Pattern SPI_TYPE = Pattern.compile(SPI + "[\\w/$]+");

  /// What replaces a type, or a method by its name or signature.
  private static final Map<String, String> REPLACEMENTS = readReplacements();

  private final PluginClassLoader loader;
  private final Set<String> seen = new HashSet<>();
  private final Deque<String> pending = new ArrayDeque<>();
  private final Set<String> problems = new TreeSet<>();

  private LinkCheck(PluginClassLoader loader) {
    this.loader = loader;
  }

  /// Returns the problems, each with its remedy.
  ///
  /// @param entryPoints the implementations of `Plugin`
  static List<String> of(PluginClassLoader loader, List<? extends Class<?>> entryPoints)
      throws IOException {
    LinkCheck check = new LinkCheck(loader);
    entryPoints.forEach(type -> check.visit(type.getName().replace('.', '/')));
    while (!check.pending.isEmpty()) {
      Optional<byte[]> code = loader.read(check.pending.remove() + ".class");
      if (code.isPresent()) {
        check.check(ClassFile.of().parse(code.get()));
      }
    }
    return List.copyOf(check.problems);
  }

  private void visit(String className) {
    if (!className.startsWith(SPI) && seen.add(className)) {
      pending.add(className);
    }
  }

  private void check(ClassModel code) {
    boolean usesSpi = false;
    for (PoolEntry entry : code.constantPool()) {
      switch (entry) {
        case ClassEntry type -> visit(type.asInternalName());
        case MemberRefEntry member when member.owner().asInternalName().startsWith(SPI) ->
            checkUse(member);
        case InvokeDynamicEntry lambda -> checkLambda(lambda);
        case Utf8Entry text -> {
          for (String type :
              SPI_TYPE.matcher(text.stringValue()).results().map(MatchResult::group).toList()) {
            usesSpi = true;
            if (load(type).isEmpty()) {
              report("uses", simpleName(type));
            }
          }
        }
        default -> {}
      }
    }
    if (usesSpi) {
      load(code.thisClass().asInternalName()).ifPresent(type -> checkImplementation(type, code));
    }
  }

  private void checkUse(MemberRefEntry member) {
    String name = member.name().stringValue();
    String descriptor = member.type().stringValue();
    load(member.owner().asInternalName())
        .filter(owner -> membersOf(owner).noneMatch((name + descriptor)::equals))
        .ifPresent(owner -> report("uses", signature(owner, name, descriptor)));
  }

  private void checkLambda(InvokeDynamicEntry lambda) {
    String type = lambda.typeSymbol().returnType().descriptorString();
    if (type.startsWith("L" + SPI)) {
      load(type.substring(1, type.length() - 1)).stream()
          .flatMap(implemented -> Arrays.stream(implemented.getMethods()))
          .filter(
              method ->
                  Modifier.isAbstract(method.getModifiers())
                      && !lambda.name().equalsString(method.getName()))
          .forEach(this::reportMissing);
    }
  }

  private void reportMissing(Method method) {
    report(
        "does not implement",
        signature(method.getDeclaringClass(), method.getName(), descriptorOf(method)));
  }

  private static Stream<String> membersOf(Class<?> type) {
    return Stream.of(
            Stream.of(type.getMethods(), Object.class.getMethods())
                .flatMap(Arrays::stream)
                .map(method -> method.getName() + descriptorOf(method)),
            Arrays.stream(type.getDeclaredConstructors())
                .map(
                    constructor ->
                        "<init>"
                            + MethodType.methodType(void.class, constructor.getParameterTypes())
                                .descriptorString()),
            Arrays.stream(type.getFields())
                .map(field -> field.getName() + field.getType().descriptorString()))
        .flatMap(members -> members);
  }

  /// Finds the methods that a class lacks, and those that it overrides although nobody calls them.
  private void checkImplementation(Class<?> type, ClassModel code) {
    List<Method> methods;
    try {
      methods = List.of(type.getMethods());
    } catch (NoClassDefFoundError e) {
      // A missing type of the SPI has been reported, and an optional library is no problem.
      return;
    }
    for (Method method : methods) {
      Class<?> declaring = method.getDeclaringClass();
      if (!declaring.getName().replace('.', '/').startsWith(SPI)) {
        continue;
      }
      if (Modifier.isAbstract(method.getModifiers()) && !Modifier.isAbstract(type.getModifiers())) {
        reportMissing(method);
      }
      code.methods().stream()
          .map(
              own ->
                  signature(
                      declaring, own.methodName().stringValue(), own.methodType().stringValue()))
          .filter(REPLACEMENTS::containsKey)
          .forEach(removed -> report("overrides", removed));
    }
  }

  private Optional<Class<?>> load(String className) {
    try {
      return Optional.of(Class.forName(className.replace('/', '.'), false, loader));
    } catch (ClassNotFoundException | NoClassDefFoundError missing) {
      return Optional.empty();
    }
  }

  private void report(String verb, String subject) {
    String member = subject.replaceFirst("\\(.*", "");
    String remedy =
        Stream.of(subject, member, member.replaceFirst("\\..*", ""))
            .flatMap(key -> Stream.ofNullable(REPLACEMENTS.get(key)))
            .findFirst()
            .orElse("see the changelog");
    problems.add("it " + verb + " " + subject + ": " + remedy);
  }

  private static String descriptorOf(Method method) {
    return MethodType.methodType(method.getReturnType(), method.getParameterTypes())
        .descriptorString();
  }

  private static String signature(Class<?> owner, String name, String descriptor) {
    String member = simpleName(owner.getName().replace('.', '/')) + "." + name;
    return descriptor.startsWith("(")
        ? MethodTypeDesc.ofDescriptor(descriptor).parameterList().stream()
            .map(ClassDesc::displayName)
            .collect(Collectors.joining(", ", member + "(", ")"))
        : member;
  }

  private static String simpleName(String className) {
    return className.substring(className.lastIndexOf('/') + 1).replace('$', '.');
  }

  private static Map<String, String> readReplacements() {
    return JarResource.text(LinkCheck.class, "spi-changes.txt")
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split(": ", 2))
        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
  }
}
