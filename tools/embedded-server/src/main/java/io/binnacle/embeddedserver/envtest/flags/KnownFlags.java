package io.binnacle.embeddedserver.envtest.flags;

import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.settings.upstream.FlagType;
import io.binnacle.settings.upstream.Program;
import io.binnacle.settings.upstream.UpstreamFlag;
import io.binnacle.settings.upstream.UpstreamFlags;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The flags of the original `kube-apiserver` or `etcd`, by name. They are read from
/// [UpstreamFlags] and from text files in this package, whose first lines describe their columns.
/// Immutable.
public record KnownFlags(Map<String, KnownFlag> byName) {
  private static final String ALWAYS = "always=";

  /// A flag of the original program.
  ///
  /// @param effect what Binnacle does with the flag, as the file says: `setting`, `read`,
  ///   `always=VALUE` or `none`
  record KnownFlag(String name, FlagType type, String effect) {
    /// Whether the flag sets the setting of Binnacle with the same name.
    boolean isSetting() {
      return effect.equals("setting");
    }

    /// Whether [ApiServerFlags], [KubernetesFlags] or [EtcdFlags] reads the flag.
    boolean isRead() {
      return effect.equals("read");
    }

    /// Returns why ignoring the flag would change what a test sees; empty if it only tunes the
    /// original.
    Optional<String> whyUnsupported() {
      // Upstream's test servers all set this one, which matters only for APIs that Binnacle then
      // rejects.
      return UpstreamFlags.find(name)
          .filter(_ -> !name.equals("runtime-config-emulation-forward-compatible"))
          .map(UpstreamFlag::answer)
          .filter(UpstreamFlag.Answer.Unsupported.class::isInstance)
          .map(answer -> ((UpstreamFlag.Answer.Unsupported) answer).reason());
    }

    /// Whether Binnacle always behaves as this value asks for, so that the flag changes nothing.
    boolean isFixedTo(String value) {
      return effect.equals(ALWAYS + value);
    }
  }

  public KnownFlags {
    byName = Map.copyOf(byName);
  }

  public static KnownFlags ofApiServer() {
    Map<String, KnownFlag> flags = new HashMap<>();
    for (UpstreamFlag flag : UpstreamFlags.all()) {
      if (flag.programs().contains(Program.API_SERVER)) {
        flags.put(flag.name(), new KnownFlag(flag.name(), flag.type(), effectOf(flag)));
      }
    }
    flags.putAll(read("kube-apiserver-flags.txt").byName());
    return new KnownFlags(flags);
  }

  private static String effectOf(UpstreamFlag flag) {
    return flag.answer() instanceof UpstreamFlag.Answer.InSetting
        ? "setting"
        : flag.accepted().map(value -> ALWAYS + value).orElse("none");
  }

  public static KnownFlags ofEtcd() {
    return read("etcd-flags.txt");
  }

  private static KnownFlags read(String file) {
    Map<String, KnownFlag> flags = new LinkedHashMap<>();
    for (String line : JarResource.text(KnownFlags.class, file).lines().toList()) {
      if (!line.startsWith("#")) {
        String[] columns = line.split(" ", 3);
        flags.put(columns[0], new KnownFlag(columns[0], FlagType.named(columns[1]), columns[2]));
      }
    }
    return new KnownFlags(flags);
  }

  Optional<KnownFlag> find(String name) {
    return Optional.ofNullable(byName.get(name));
  }
}
