package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Binnacle is built on these libraries. Replacing one is a decision, and must not be a side
/// effect.
class RequiredLibrariesIT {
  @ParameterizedTest
  @CsvSource({
    "io/javalin/Javalin, io/binnacle/httpserver",
    "org/h2/, io/binnacle/backend/h2",
    "org/mapdb/, io/binnacle/backend/raft/snapshot",
    "org/bouncycastle/cert/, io/binnacle/tls",
    "tools/jackson/databind/json/JsonMapper, io/binnacle/json",
    "io/binnacle/json/Json, io/binnacle/cluster",
    "io/binnacle/json/Json, io/binnacle/cli/"
  })
  void theJarContainsAndUses(String library, String user) throws IOException {
    try (ZipFile jar = new ZipFile(JarServer.jar().toFile())) {
      assertThat(classes(jar, library)).as(library).isNotEmpty();
      boolean isUsed = false;
      for (ZipEntry entry : classes(jar, user)) {
        isUsed = isUsed || uses(jar, entry, library);
      }
      assertThat(isUsed).as("%s uses %s", user, library).isTrue();
    }
  }

  /// Java 26 warns about a write to a final field, and later versions deny it.
  @Test
  void theFieldOfJettyThatTheServerReplacesIsNotFinal() throws IOException {
    try (ZipFile jar = new ZipFile(JarServer.jar().toFile());
        InputStream decoder =
            jar.getInputStream(jar.getEntry("org/eclipse/jetty/http2/hpack/HpackDecoder.class"))) {
      assertThat(ClassFile.of().parse(decoder.readAllBytes()).fields())
          .filteredOn(field -> field.fieldName().equalsString("_builder"))
          .singleElement()
          .matches(field -> !field.flags().has(AccessFlag.FINAL));
    }
  }

  private static List<? extends ZipEntry> classes(ZipFile jar, String prefix) {
    return jar.stream()
        .filter(entry -> entry.getName().startsWith(prefix) && entry.getName().endsWith(".class"))
        .toList();
  }

  private static boolean uses(ZipFile jar, ZipEntry entry, String library) throws IOException {
    try (InputStream in = jar.getInputStream(entry)) {
      for (PoolEntry constant : ClassFile.of().parse(in.readAllBytes()).constantPool()) {
        if (constant instanceof MemberRefEntry member
            && member.owner().asInternalName().startsWith(library)) {
          return true;
        }
      }
      return false;
    }
  }
}
