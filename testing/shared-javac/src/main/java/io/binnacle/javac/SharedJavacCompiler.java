package io.binnacle.javac;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.inject.Named;
import javax.inject.Singleton;
import org.codehaus.plexus.compiler.CompilerConfiguration;
import org.codehaus.plexus.compiler.CompilerException;
import org.codehaus.plexus.compiler.CompilerResult;
import org.codehaus.plexus.compiler.javac.JavacCompiler;
import org.eclipse.sisu.Priority;

/**
 * Maven's javac, except that all forked compilations share a process. It overrides the standard
 * component under the same name, because Maven looks for the toolchain's program by that name.
 * Thread-safe.
 */
@Named("javac")
@Priority(1)
@Singleton
public final class SharedJavacCompiler extends JavacCompiler {
  private final Map<String, JavacProcess> processes = new HashMap<>();

  @Override
  protected CompilerResult compileOutOfProcess(
      CompilerConfiguration configuration, String executable, String[] arguments)
      throws CompilerException {
    try {
      return processOf(executable).compile(List.of(arguments));
    } catch (IOException e) {
      throw new CompilerException(
          "The shared javac process failed. To build without it, set JAVA_HOME to JDK 25.", e);
    }
  }

  private synchronized JavacProcess processOf(String javac) throws IOException {
    JavacProcess process = processes.get(javac);
    if (process == null || !process.isAlive()) {
      process = JavacProcess.start(Path.of(javac).resolveSibling("java"));
      processes.put(javac, process);
    }
    return process;
  }
}
