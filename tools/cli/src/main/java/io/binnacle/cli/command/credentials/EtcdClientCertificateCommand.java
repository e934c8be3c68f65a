package io.binnacle.cli.command.credentials;

import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.etcd.keyspace.ObjectAccess;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.EtcdPki;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Creates a certificate and a key for a client of the etcd endpoint.
public final class EtcdClientCertificateCommand {
  private static final String NAME = "NAME";
  private static final String OUT_DIR = "--out-dir";
  private static final String OBJECTS = "--objects";

  /// The name is that of files too. A common name has at most 64 characters.
  private static final Pattern NAME_FORM = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");

  public static final List<Parameter> PARAMETERS =
      List.of(
          Parameter.positional(NAME, "Username, which is also the base name of the files."),
          Parameter.flag(OUT_DIR, "DIR", "Directory for NAME.crt and NAME.key; required."),
          Parameter.flag(
              OBJECTS,
              "ACCESS",
              "Read access to Kubernetes objects: none, stored (includes all Secrets unless they"
                  + " are encrypted) or decoded (includes decrypted Secrets).",
              "none"),
          DurationFlag.of("How long the certificate is valid.", "8760h"));

  private EtcdClientCertificateCommand() {}

  public static int run(CommandCall call) throws SpiException {
    Arguments arguments = call.arguments();
    String name = arguments.get(NAME);
    if (!NAME_FORM.matcher(name).matches()) {
      throw new ConfigurationException(
          NAME, "must be at most 64 letters, digits and ._@-, and start with a letter or a digit");
    }
    if (arguments.get(OUT_DIR).isEmpty()) {
      throw new ConfigurationException(
          OUT_DIR, "is required; specify the directory for the certificate and key");
    }
    Path output = arguments.path(OUT_DIR);
    EtcdPki.writeClient(
        TargetServer.requireDataDirectory(call.configuration(), call.environment()).resolve("pki"),
        name,
        organizations(arguments.get(OBJECTS)),
        DurationFlag.read(arguments),
        output,
        call.clock());
    call.print("wrote " + output.resolve(name + ".crt") + " and " + output.resolve(name + ".key"));
    return ExitStatus.CLEAN;
  }

  private static List<String> organizations(String access) throws ConfigurationException {
    return switch (access) {
      case "none" -> List.of();
      case "stored" -> List.of(ObjectAccess.STORED_ORGANIZATION);
      case "decoded" -> List.of(ObjectAccess.DECODED_ORGANIZATION);
      default ->
          throw new ConfigurationException(
              OBJECTS, "\"" + access + "\" is not none, stored or decoded");
    };
  }
}
