import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Gives picocli's classes in a jar the class file version of Java 8, and the stack maps that it
/// requires. An AOT cache omits classes of Java 5, so every command would load and verify them.
final class UpgradeOldClasses {
  private UpgradeOldClasses() {}

  /// @param arguments the jar, which is changed in place
  public static void main(String[] arguments) throws IOException {
    Path jar = Path.of(arguments[0]);
    try (FileSystem entries = FileSystems.newFileSystem(jar);
        URLClassLoader originals = new URLClassLoader(new URL[] {jar.toUri().toURL()});
        Stream<Path> files = Files.walk(entries.getPath("picocli"))) {
      ClassFile format =
          ClassFile.of(
              ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
              ClassFile.ClassHierarchyResolverOption.of(
                  ClassHierarchyResolver.ofResourceParsing(originals)));
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        ClassModel model = format.parse(file);
        if (model.majorVersion() < ClassFile.JAVA_6_VERSION) {
          Files.write(file, format.transformClass(model, upgrade()));
        }
      }
    }
  }

  private static ClassTransform upgrade() {
    ClassTransform version =
        (builder, element) ->
            builder.with(
                element instanceof ClassFileVersion
                    ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0)
                    : element);
    // A body that is written again gets a stack map.
    return version.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL));
  }
}
