package io.binnacle.audit;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.model.UserInfo;
import java.util.List;
import java.util.stream.Collectors;

/// Writes an event as a line of text, as the format `legacy` of kube-apiserver's audit log.
final class LegacyFormat {
  private static final String NONE = "<none>";

  private LegacyFormat() {}

  static String line(AuditEvent event) {
    AuditedRequest request = event.request();
    UserInfo user = event.user();
    return request.received()
        + " AUDIT: id="
        + FieldError.quote(request.auditId())
        + field("stage", event.stage().word())
        + field("ip", request.sourceIps().getFirst())
        + field("method", request.access().verb())
        + field("user", user.name().isEmpty() ? NONE : user.name())
        + field("groups", user.groups().isEmpty() ? NONE : quoted(user.groups()))
        + field("as", event.impersonated().map(UserInfo::name).orElse("<self>"))
        + field("asgroups", event.impersonated().map(as -> quoted(as.groups())).orElse("<lookup>"))
        + field("user-agent", request.userAgent())
        + field("namespace", event.object().flatMap(o -> o.text("namespace")).orElse(NONE))
        + field("uri", request.uri())
        + " response=\""
        + event
            .status()
            .flatMap(status -> status.integer("code"))
            .map(String::valueOf)
            .orElse("<deferred>")
        + "\"";
  }

  private static String field(String name, String value) {
    return " " + name + "=" + FieldError.quote(value);
  }

  private static String quoted(List<String> texts) {
    return texts.stream().map(FieldError::quote).collect(Collectors.joining(","));
  }
}
