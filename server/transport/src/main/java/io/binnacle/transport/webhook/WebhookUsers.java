package io.binnacle.transport.webhook;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.files.PathParser;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.transport.tls.ClientTls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The credentials for webhooks, from a kubeconfig file. The name of each user in the file is the
/// address of the webhooks that it is for. Thread-safe.
public final class WebhookUsers {
  private static final String HTTPS_PORT = ":443";
  private static final String ANY = "*";

  private final Map<String, WebhookUser> byName;
  private final String defaultUser;

  /// @param defaultUser the name of the user for all other webhooks; may be missing in `byName`
  private WebhookUsers(Map<String, WebhookUser> byName, String defaultUser) {
    this.byName = byName;
    this.defaultUser = defaultUser;
  }

  /// Returns no credentials for any webhook.
  public static WebhookUsers none() {
    return new WebhookUsers(Map.of(), "");
  }

  /// Reads a kubeconfig file, and the certificates that it refers to.
  ///
  /// @throws SpiException that names the file and what is wrong with it
  public static WebhookUsers read(Path kubeconfig) throws SpiException {
    return read(kubeconfig, _ -> true);
  }

  /// Reads the credentials of one user in a kubeconfig file. Other users in the file may have
  /// fields that this server does not support.
  static WebhookUser readUser(Path kubeconfig, String name) throws SpiException {
    return read(kubeconfig, name::equals).byName.getOrDefault(name, WebhookUser.ANONYMOUS);
  }

  private static WebhookUsers read(Path kubeconfig, Predicate<String> isWanted)
      throws SpiException {
    ObjectValue content;
    try {
      content =
          YamlReader.parse(Files.readAllBytes(kubeconfig)).value() instanceof ObjectValue object
              ? object
              : ObjectValue.empty();
    } catch (IOException e) {
      throw misconfigured(
          kubeconfig,
          e instanceof NoSuchFileException
              ? "there is no such file"
              : "cannot be read (" + e + ")");
    } catch (MalformedException e) {
      throw misconfigured(kubeconfig, String.valueOf(e.getMessage()));
    }
    Map<String, WebhookUser> users = new LinkedHashMap<>();
    for (Value item : content.items("users")) {
      if (item instanceof ObjectValue entry) {
        String name = entry.text("name").orElse("");
        if (isWanted.test(name)) {
          ObjectValue user = entry.object("user").orElse(ObjectValue.empty());
          users.put(name, new Entry(kubeconfig, name, user).user());
        }
      }
    }
    String context = content.text("current-context").orElse("");
    String defaultUser =
        content.items("contexts").stream()
            .filter(ObjectValue.class::isInstance)
            .map(ObjectValue.class::cast)
            .filter(entry -> !context.isEmpty() && entry.text("name").orElse("").equals(context))
            .findFirst()
            .flatMap(entry -> entry.text("context", "user"))
            .orElse("");
    return new WebhookUsers(Map.copyOf(users), defaultUser);
  }

  /// Returns the credentials for a webhook by the rules of kube-apiserver. Takes the first of these
  /// users that exists: `host:port`; a wildcard such as `*.example.com:443`; for port 443, the same
  /// two without the port; `*`; the user of the current context.
  ///
  /// @param target host and port of the webhook
  WebhookUser find(String target) {
    return findByAddress(target)
        .or(
            () ->
                target.endsWith(HTTPS_PORT)
                    ? findByAddress(target.substring(0, target.length() - HTTPS_PORT.length()))
                    : Optional.empty())
        .or(() -> Optional.ofNullable(byName.get(ANY)))
        .or(() -> Optional.ofNullable(byName.get(defaultUser)))
        .orElse(WebhookUser.ANONYMOUS);
  }

  private Optional<WebhookUser> findByAddress(String target) {
    WebhookUser exact = byName.get(target);
    if (exact != null) {
      return Optional.of(exact);
    }
    for (int dot = target.indexOf('.'); dot >= 0; dot = target.indexOf('.', dot + 1)) {
      WebhookUser user = byName.get(ANY + target.substring(dot));
      if (user != null) {
        return Optional.of(user);
      }
    }
    return Optional.empty();
  }

  private static SpiException misconfigured(Path kubeconfig, String why) {
    return SpiException.misconfigured(kubeconfig + ": " + why);
  }

  /// An entry of `users` in the file.
  private record Entry(Path kubeconfig, String name, ObjectValue content) {
    /// Fields that client-go supports and this server does not.
    private static final List<String> UNSUPPORTED = List.of("exec", "auth-provider", "as");

    WebhookUser user() throws SpiException {
      for (String field : UNSUPPORTED) {
        if (content.has(field)) {
          throw error(field + " is not supported for webhooks");
        }
      }
      Optional<String> token = text("token").map(WebhookUser::bearer);
      Optional<Path> tokenFile = token.isPresent() ? Optional.empty() : path("tokenFile");
      Optional<String> password =
          text("username")
              .or(() -> text("password").map(_ -> ""))
              .map(user -> WebhookUser.basic(user, text("password").orElse("")));
      if (password.isPresent() && (token.isPresent() || tokenFile.isPresent())) {
        throw error("username/password or bearer token may be set, but not both");
      }
      return new WebhookUser(token.or(() -> password), tokenFile, certificate());
    }

    private Optional<ClientTls.Credentials> certificate() throws SpiException {
      Optional<String> certificate = pem("client-certificate");
      if (certificate.isEmpty()) {
        return Optional.empty();
      }
      ClientTls.Credentials credentials =
          new ClientTls.Credentials(
              certificate.get(), pem("client-key").orElseThrow(() -> error("has no client-key")));
      try {
        var _ = ClientTls.context(Optional.empty(), Optional.of(credentials));
      } catch (SpiException e) {
        throw error(String.valueOf(e.getMessage()));
      }
      return Optional.of(credentials);
    }

    /// Returns the PEM text in the field `FIELD-data`, decoded from base64, or else that in the
    /// file that `FIELD` names.
    private Optional<String> pem(String field) throws SpiException {
      Optional<String> data = text(field + "-data");
      Optional<Path> file = path(field);
      try {
        if (data.isPresent()) {
          byte[] decoded = Base64.getMimeDecoder().decode(data.get());
          return Optional.of(new String(decoded, StandardCharsets.ISO_8859_1));
        }
        return file.isPresent()
            ? Optional.of(Files.readString(file.get(), StandardCharsets.ISO_8859_1))
            : Optional.empty();
      } catch (IllegalArgumentException e) {
        throw error(field + "-data is not base64");
      } catch (IOException e) {
        throw error(file.orElse(kubeconfig) + " cannot be read");
      }
    }

    private Optional<Path> path(String field) throws SpiException {
      Optional<String> text = text(field);
      return text.isEmpty()
          ? Optional.empty()
          : Optional.of(PathParser.inKubeconfig(kubeconfig, field, text.get(), this::error));
    }

    private Optional<String> text(String field) {
      return content.text(field).filter(text -> !text.isEmpty());
    }

    private SpiException error(String why) {
      return misconfigured(kubeconfig, "user \"" + name + "\": " + why);
    }
  }
}
