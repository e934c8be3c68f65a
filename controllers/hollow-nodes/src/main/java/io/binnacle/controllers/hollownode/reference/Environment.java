package io.binnacle.controllers.hollownode.reference;

import io.binnacle.controllers.hollownode.reference.Reference.Use;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.EnvFromSource;
import io.binnacle.views.core.v1.EnvVar;
import io.binnacle.views.core.v1.EnvVarSource;
import io.binnacle.views.core.v1.Pod;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The environment variables of a container, as in the kubelet's `makeEnvironmentVariables`.
/// Confined to one thread.
public final class Environment {
  /// The maximum total length of the values that replace `$(NAME)`; later references stay as they
  /// are. Without it, a few variables that each repeat the one before could take all memory.
  private static final long MAX_EXPANDED = 1 << 21;

  private final Pod pod;
  private final Container container;
  private final PodData data;
  private final IdentityHashMap<byte[], String> decoded = new IdentityHashMap<>();
  private final Map<String, String> configured = new LinkedHashMap<>();
  private final List<String> errors = new ArrayList<>();
  private long expanded;

  /// Omits the variables whose objects or keys are missing.
  ///
  /// @param container the container in the `spec` of the pod
  /// @throws PodDataLimit.Exceeded if the variables are too many or too large
  public Environment(Pod pod, Container container, PodData data) {
    this.pod = pod;
    this.container = container;
    this.data = data;
    container.envFrom().forEach(this::addAll);
    for (EnvVar variable : container.env()) {
      variable
          .valueFrom()
          .toOptional()
          .map(this::valueFrom)
          .orElseGet(() -> Optional.of(expand(variable.value())))
          .ifPresent(value -> put("", variable.name(), value));
    }
  }

  /// Returns the message of the `CreateContainerConfigError` of a container, if it has one.
  public static Optional<String> error(Pod pod, Container container, PodData data) {
    try {
      return uses(pod, container).isEmpty()
          ? Optional.empty()
          : new Environment(pod, container, data).errors.stream().findFirst();
    } catch (PodDataLimit.Exceeded e) {
      return Optional.ofNullable(e.getMessage());
    }
  }

  static List<Use> uses(Pod pod, Container container) {
    List<Use> uses = new ArrayList<>();
    for (var source : container.envFrom()) {
      Use.in(pod, source.configMapRef(), source.secretRef()).ifPresent(uses::add);
    }
    for (var variable : container.env()) {
      use(pod, variable.valueFrom()).ifPresent(uses::add);
    }
    return uses;
  }

  private static Optional<Use> use(Pod pod, EnvVarSource source) {
    return Use.in(pod, source.configMapKeyRef(), source.secretKeyRef());
  }

  /// Returns the variables of the container runtime, then those of the pod.
  public Map<String, String> variables() {
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
    variables.put("HOSTNAME", hostname(pod));
    variables.put("HOME", "/root");
    variables.putAll(configured);
    return Collections.unmodifiableMap(variables);
  }

  /// Returns only the variables of the pod.
  Map<String, String> configured() {
    return Collections.unmodifiableMap(configured);
  }

  static String hostname(Pod pod) {
    return pod.spec().hostname().isEmpty() ? pod.name() : pod.spec().hostname();
  }

  private void addAll(EnvFromSource source) {
    String prefix = source.prefix();
    Use.in(pod, source.configMapRef(), source.secretRef())
        .flatMap(this::dataOf)
        .orElse(Map.of())
        .forEach((key, value) -> put(prefix, key, text(value)));
  }

  private void put(String prefix, String name, String value) {
    data.limit().spend((long) prefix.length() + name.length());
    configured.put(prefix + name, value);
  }

  private Optional<String> valueFrom(EnvVarSource source) {
    Optional<Use> use = use(pod, source);
    if (use.isEmpty()) {
      return DownwardApi.value(pod, container, source, data.limit());
    }
    String key = use.get().key();
    Optional<Map<String, byte[]>> values = dataOf(use.get());
    if (values.isPresent() && !values.get().containsKey(key) && !use.get().isOptional()) {
      errors.add(use.get().reference().noKeyForVariable(key));
    }
    return values.flatMap(all -> Optional.ofNullable(all.get(key))).map(this::text);
  }

  private Optional<Map<String, byte[]>> dataOf(Use use) {
    Optional<Map<String, byte[]>> found = data.of(use.reference()).map(PodData.Decoded::variables);
    if (found.isEmpty() && !use.isOptional()) {
      errors.add(use.reference().notFound());
    }
    return found;
  }

  /// Decodes each value once, since any number of variables can share a large one.
  private String text(byte[] value) {
    return decoded.computeIfAbsent(value, bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  /// Replaces `$(NAME)` with the value of a variable of the pod, and `$$` with `$`.
  public String expand(String text) {
    StringBuilder result = new StringBuilder();
    int lastEnd = text.lastIndexOf(')');
    int position = 0;
    while (position < text.length()) {
      if (position < lastEnd && text.startsWith("$(", position)) {
        int end = text.indexOf(')', position);
        String value = configured.get(text.substring(position + 2, end));
        expanded += value == null ? 0 : value.length();
        result.append(
            value == null || expanded > MAX_EXPANDED ? text.substring(position, end + 1) : value);
        position = end + 1;
      } else {
        result.append(text.charAt(position));
        position += text.startsWith("$$", position) ? 2 : 1;
      }
    }
    return result.toString();
  }
}
