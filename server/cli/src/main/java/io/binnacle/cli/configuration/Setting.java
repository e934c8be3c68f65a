package io.binnacle.cli.configuration;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// All settings: each is a flag, an environment variable and a key of the configuration file.
public enum Setting {
  DATA_DIR(
      Kind.PATH,
      "binnacle-data",
      "DIR",
      "the directory for keys, objects and the admin kubeconfig"),
  BIND_ADDRESS(Kind.HOST, "127.0.0.1", "ADDRESS", "the address to listen on"),
  SECURE_PORT(Kind.PORT, "6443", "PORT", "the port to listen on; 0 for a free one"),
  TLS_CERT_FILE(
      Kind.PATH,
      "",
      "FILE",
      "the server's certificate, then those of its CAs; issued by the cluster's CA if unset"),
  TLS_PRIVATE_KEY_FILE(Kind.PATH, "", "FILE", "the private key of that certificate"),
  TLS_SNI_CERT_KEY(
      Kind.REPEATED,
      "",
      "CERT,KEY[:NAMES]",
      "a certificate for clients that ask for these names, by default for those in it; repeatable"),
  STORE(
      Kind.TEXT,
      "raft-mapdb",
      "NAME",
      "the store: raft-mapdb, h2, memory or a plugin's; memory with --ephemeral"),
  ADVERTISE_ADDRESS(
      Kind.HOST,
      "",
      "ADDRESS",
      "the address at which others reach this node; the bind address if unset"),
  TLS_SAN(
      Kind.HOSTS,
      "",
      "NAMES",
      "more names and addresses for the API server's certificate, such as a load balancer's"),
  NAME(Kind.TEXT, "", "NAME", "server: the node's name in the cluster"),
  PEER_PORT(Kind.PORT, "2380", "PORT", "server: the port to listen on for other members"),
  INIT(Kind.BOOLEAN, "false", "", "server: start a new cluster, if the data directory has none"),
  JOIN(
      Kind.TEXT,
      "",
      "URL",
      "server: join the cluster of this API server, if the data directory has none"),
  TOKEN(Kind.TEXT, "", "TOKEN", "server: the token from \"member token\", for --join"),
  CA_HASH(Kind.TEXT, "", "HASH", "server: the hash (sha256:...) from \"member token\", for --join"),
  LEARNER(Kind.BOOLEAN, "false", "", "server: join as a learner, which never votes"),
  EPHEMERAL(Kind.BOOLEAN, "false", "", "keep no data: remove the data directory at shutdown"),
  PLUGINS_DIR(Kind.PATH, "", "DIR", "the directory with plugins; plugins/ beside the jar if unset"),
  AUTHENTICATORS(Kind.LIST, "", "NAMES", "authenticators in order; the built-in ones if unset"),
  TOKEN_AUTH_FILE(
      Kind.PATH, "", "FILE", "a file with static tokens: lines of token,user,uid,\"groups\""),
  CLIENT_CA_FILE(
      Kind.PATH, "", "FILE", "CAs of client certificates to trust besides the cluster's own"),
  ANONYMOUS_AUTH(
      Kind.BOOLEAN, "true", "", "accept requests without credentials as system:anonymous"),
  BASIC_AUTH_FILE(
      Kind.PATH, "", "FILE", "a file with passwords: lines of password,user,uid,\"groups\""),
  ENABLE_BOOTSTRAP_TOKEN_AUTH(
      Kind.BOOLEAN, "false", "", "accept the bootstrap tokens in Secrets of kube-system"),
  AUTHENTICATION_CONFIG(
      Kind.PATH, "", "FILE", "an AuthenticationConfiguration: issuers of tokens, anonymous access"),
  OIDC_ISSUER_URL(
      Kind.TEXT, "", "URL", "the OpenID provider whose tokens are accepted; an https URL"),
  OIDC_CLIENT_ID(Kind.TEXT, "", "ID", "the audience that the provider's tokens must have"),
  OIDC_CA_FILE(
      Kind.PATH, "", "FILE", "the CA of the provider's certificate; those of Java if unset"),
  OIDC_USERNAME_CLAIM(Kind.TEXT, "", "CLAIM", "the claim with the user's name; sub if unset"),
  OIDC_USERNAME_PREFIX(
      Kind.TEXT,
      "",
      "PREFIX",
      "a prefix for users' names; the issuer if unset, except for the claim email; - for none"),
  OIDC_GROUPS_CLAIM(Kind.TEXT, "", "CLAIM", "the claim with the user's groups"),
  OIDC_GROUPS_PREFIX(Kind.TEXT, "", "PREFIX", "a prefix for the groups"),
  OIDC_SIGNING_ALGS(
      Kind.LIST,
      "",
      "NAMES",
      "the algorithms that the provider's tokens may be signed with; RS256 if unset"),
  OIDC_REQUIRED_CLAIM(
      Kind.REPEATED, "", "CLAIM=VALUE", "a claim that the provider's tokens must have; repeatable"),
  AUTHENTICATION_TOKEN_WEBHOOK_CONFIG_FILE(
      Kind.PATH, "", "FILE", "a kubeconfig with the webhook that reviews tokens"),
  AUTHENTICATION_TOKEN_WEBHOOK_VERSION(
      Kind.TEXT, "v1beta1", "VERSION", "the version of the TokenReview for it: v1 or v1beta1"),
  AUTHENTICATION_TOKEN_WEBHOOK_CACHE_TTL(
      Kind.DURATION, "2m", "DURATION", "how long the webhook's answers are kept"),
  REQUESTHEADER_CLIENT_CA_FILE(
      Kind.PATH, "", "FILE", "the CA of front proxies, which name the user in request headers"),
  REQUESTHEADER_ALLOWED_NAMES(
      Kind.LIST, "", "NAMES", "common names of front proxies' certificates; any if unset"),
  REQUESTHEADER_USERNAME_HEADERS(
      Kind.LIST, "", "NAMES", "headers with the user's name, such as X-Remote-User"),
  REQUESTHEADER_UID_HEADERS(
      Kind.LIST, "", "NAMES", "headers with the user's UID, such as X-Remote-Uid"),
  REQUESTHEADER_GROUP_HEADERS(
      Kind.LIST, "", "NAMES", "headers with the user's groups, such as X-Remote-Group"),
  REQUESTHEADER_EXTRA_HEADERS_PREFIX(
      Kind.LIST, "", "PREFIXES", "how headers with more about the user begin: X-Remote-Extra-"),
  AUTHORIZATION_MODE(
      Kind.LIST,
      "RBAC",
      "MODES",
      "authorizers in order: Node, RBAC, ABAC, Webhook, AlwaysAllow, AlwaysDeny or a plugin's"
          + " name; a cluster created by server --init defaults to Node,RBAC"),
  AUTHORIZATION_CONFIG(
      Kind.PATH, "", "FILE", "an AuthorizationConfiguration instead of --authorization-mode"),
  AUTHORIZATION_POLICY_FILE(
      Kind.PATH, "", "FILE", "a file with a policy on each line, for the mode ABAC"),
  AUTHORIZATION_WEBHOOK_CONFIG_FILE(
      Kind.PATH, "", "FILE", "a kubeconfig file with the webhook's address, for the mode Webhook"),
  AUTHORIZATION_WEBHOOK_VERSION(
      Kind.TEXT, "", "VERSION", "the version of SubjectAccessReviews: v1, or v1beta1 if unset"),
  AUTHORIZATION_WEBHOOK_CACHE_AUTHORIZED_TTL(
      Kind.DURATION_FROM_ZERO,
      "",
      "DURATION",
      "how long to remember that the webhook allows a request; 5m if unset"),
  AUTHORIZATION_WEBHOOK_CACHE_UNAUTHORIZED_TTL(
      Kind.DURATION_FROM_ZERO,
      "",
      "DURATION",
      "how long to remember that it does not; 30s if unset"),
  AUDIT_POLICY_FILE(
      Kind.PATH, "", "FILE", "an audit Policy: which requests are recorded, and how much of them"),
  AUDIT_LOG_PATH(Kind.PATH, "", "FILE", "the file of the audit log; - for standard output"),
  AUDIT_LOG_MAXSIZE(
      Kind.NUMBER, "100", "MEGABYTES", "the size at which a new log file begins; 0 for no limit"),
  AUDIT_LOG_MAXBACKUP(
      Kind.NUMBER, "100", "COUNT", "how many old log files are kept; 0 for no limit"),
  AUDIT_LOG_MAXAGE(Kind.NUMBER, "366", "DAYS", "how long old log files are kept; 0 for no limit"),
  AUDIT_LOG_COMPRESS(Kind.BOOLEAN, "false", "", "compress old log files with gzip"),
  AUDIT_LOG_FORMAT(
      Kind.TEXT, "json", "FORMAT", "json, or legacy for a line of text for each event"),
  AUDIT_LOG_MODE(
      Kind.TEXT,
      "blocking",
      "MODE",
      "batch: write events later; blocking: requests wait; blocking-strict: requests also fail if"
          + " they cannot be recorded"),
  AUDIT_LOG_BATCH_BUFFER_SIZE(
      Kind.COUNT, "10000", "COUNT", "mode batch: how many events may wait; more are lost"),
  AUDIT_LOG_BATCH_MAX_SIZE(Kind.COUNT, "1", "COUNT", "mode batch: events in a batch"),
  AUDIT_LOG_BATCH_MAX_WAIT(
      Kind.DURATION_FROM_ZERO, "0s", "DURATION", "mode batch: how long a batch waits for more"),
  AUDIT_LOG_BATCH_THROTTLE_ENABLE(
      Kind.BOOLEAN, "false", "", "mode batch: limit how often batches are written"),
  AUDIT_LOG_BATCH_THROTTLE_QPS(
      Kind.RATE, "0", "RATE", "mode batch: the limit, in batches per second on average"),
  AUDIT_LOG_BATCH_THROTTLE_BURST(
      Kind.NUMBER, "0", "COUNT", "mode batch: how many batches may follow each other at once"),
  AUDIT_LOG_TRUNCATE_ENABLED(
      Kind.BOOLEAN, "false", "", "remove the objects from events that are too large"),
  AUDIT_LOG_TRUNCATE_MAX_EVENT_SIZE(
      Kind.COUNT, "102400", "BYTES", "the size from which an event is too large"),
  AUDIT_LOG_TRUNCATE_MAX_BATCH_SIZE(
      Kind.COUNT, "10485760", "BYTES", "the size from which a batch is split"),
  AUDIT_LOG_VERSION(
      Kind.TEXT, "audit.k8s.io/v1", "VERSION", "the version of the events: audit.k8s.io/v1"),
  AUDIT_WEBHOOK_CONFIG_FILE(
      Kind.PATH, "", "FILE", "a kubeconfig with the webhook that gets the audit events"),
  AUDIT_WEBHOOK_INITIAL_BACKOFF(
      Kind.DURATION, "10s", "DURATION", "the pause before a failed call is tried again"),
  AUDIT_WEBHOOK_MODE(
      Kind.TEXT,
      "batch",
      "MODE",
      "batch: write events later; blocking: requests wait; blocking-strict: requests also fail if"
          + " they cannot be recorded"),
  AUDIT_WEBHOOK_BATCH_BUFFER_SIZE(
      Kind.COUNT, "10000", "COUNT", "mode batch: how many events may wait; more are lost"),
  AUDIT_WEBHOOK_BATCH_MAX_SIZE(Kind.COUNT, "400", "COUNT", "mode batch: events in a batch"),
  AUDIT_WEBHOOK_BATCH_MAX_WAIT(
      Kind.DURATION_FROM_ZERO, "30s", "DURATION", "mode batch: how long a batch waits for more"),
  AUDIT_WEBHOOK_BATCH_THROTTLE_ENABLE(
      Kind.BOOLEAN, "true", "", "mode batch: limit how often batches are sent"),
  AUDIT_WEBHOOK_BATCH_THROTTLE_QPS(
      Kind.RATE, "10", "RATE", "mode batch: the limit, in batches per second on average"),
  AUDIT_WEBHOOK_BATCH_THROTTLE_BURST(
      Kind.NUMBER, "15", "COUNT", "mode batch: how many batches may follow each other at once"),
  AUDIT_WEBHOOK_TRUNCATE_ENABLED(
      Kind.BOOLEAN, "false", "", "remove the objects from events that are too large"),
  AUDIT_WEBHOOK_TRUNCATE_MAX_EVENT_SIZE(
      Kind.COUNT, "102400", "BYTES", "the size from which an event is too large"),
  AUDIT_WEBHOOK_TRUNCATE_MAX_BATCH_SIZE(
      Kind.COUNT, "10485760", "BYTES", "the size from which a batch is split"),
  AUDIT_WEBHOOK_VERSION(
      Kind.TEXT, "audit.k8s.io/v1", "VERSION", "the version of the events: audit.k8s.io/v1"),
  AUDIT_SINKS(Kind.LIST, "", "NAMES", "audit sinks of plugins that get the audit events"),
  ENABLE_ADMISSION_PLUGINS(
      Kind.LIST, "", "NAMES", "admission plugins to enable besides the default ones"),
  DISABLE_ADMISSION_PLUGINS(Kind.LIST, "", "NAMES", "default admission plugins to disable"),
  ADMISSION_CONTROL_CONFIG_FILE(
      Kind.PATH, "", "FILE", "an AdmissionConfiguration with the settings of admission plugins"),
  CONTROLLERS(
      Kind.LIST,
      "",
      "NAMES",
      "controllers to run: * for all that are on by default, NAME for one, -NAME for all but one,"
          + " -* for none"),
  SCHEDULER(Kind.BOOLEAN, "", "", "assign pods to nodes; on if unset, but not with --ephemeral"),
  NODES(Kind.NUMBER, "", "N", "the number of hollow nodes to simulate; 1 with dev if unset"),
  MAX_REQUESTS_INFLIGHT(
      Kind.NUMBER, "400", "N", "how many requests that read are handled at the same time"),
  MAX_MUTATING_REQUESTS_INFLIGHT(
      Kind.NUMBER, "200", "N", "how many requests that write are handled at the same time"),
  ENABLE_PRIORITY_AND_FAIRNESS(
      Kind.BOOLEAN,
      "true",
      "",
      "divide the sum of these two among clients by FlowSchemas; otherwise refuse what is beyond"),
  SERVICE_CLUSTER_IP_RANGE(
      Kind.CIDR,
      "10.96.0.0/16",
      "CIDR[,CIDR]",
      "the range for cluster IPs of Services; with a second IPv6 range for dual-stack"),
  SERVICE_ACCOUNT_ISSUER(
      Kind.LIST,
      "https://kubernetes.default.svc.cluster.local",
      "URLS",
      "issuers of service account tokens: the first issues, the others are only accepted"),
  SERVICE_ACCOUNT_SIGNING_KEY_FILE(
      Kind.PATH,
      "",
      "FILE",
      "the private key that signs service account tokens; pki/sa.key in the data directory if"
          + " unset"),
  SERVICE_ACCOUNT_KEY_FILE(
      Kind.REPEATED,
      "",
      "FILE",
      "public keys of service account tokens to accept besides the signing key's; repeatable"),
  SERVICE_ACCOUNT_JWKS_URI(
      Kind.TEXT, "", "URL", "the URL of the token keys for others; this server's if unset"),
  API_AUDIENCES(Kind.LIST, "", "NAMES", "audiences of tokens for the API; the issuers if unset"),
  SERVICE_ACCOUNT_MAX_TOKEN_EXPIRATION(
      Kind.DURATION,
      "1193046h28m16s", // 2^32 seconds, the most that the API allows.
      "DURATION",
      "the maximum lifetime of a service account token, at least 1h"),
  SERVICE_ACCOUNT_EXTEND_TOKEN_EXPIRATION(
      Kind.BOOLEAN,
      "true",
      "",
      "let the tokens that kubelets request for pods live for a year, for clients that never read"
          + " them again"),
  SERVICE_ACCOUNT_LOOKUP(
      Kind.BOOLEAN, "true", "", "refuse the tokens of Secrets that no longer have them"),
  KUBELET_PREFERRED_ADDRESS_TYPES(
      Kind.LIST,
      "Hostname,InternalDNS,InternalIP,ExternalDNS,ExternalIP",
      "TYPES",
      "types of node addresses for connections to kubelets, in order of preference"),
  KUBELET_CERTIFICATE_AUTHORITY(
      Kind.PATH, "", "FILE", "the CA of kubelets' serving certificates; not verified if unset"),
  KUBELET_CLIENT_CERTIFICATE(
      Kind.PATH, "", "FILE", "client certificate for kubelets; issued by the cluster CA if unset"),
  KUBELET_CLIENT_KEY(Kind.PATH, "", "FILE", "the private key of that certificate"),
  KUBECONFIG(
      Kind.PATH, "", "FILE", "the kubeconfig that commands use; the data directory's if unset"),
  STORAGE_QUOTA(
      Kind.BYTES,
      "",
      "BYTES",
      "the size at which the store takes no more data; 0 for no limit; fits the heap if unset"),
  ETCD_PORT(
      Kind.PORT,
      "",
      "PORT",
      "the port for etcd's clients; 0 for a free one; none if unset, but 2379 with --store-only"),
  ETCD_BIND_ADDRESS(
      Kind.HOST,
      "127.0.0.1",
      "ADDRESS",
      "the address to listen on for etcd's and Consul's clients"),
  ETCD_QUOTA(
      Kind.BYTES,
      "",
      "BYTES",
      "the size at which etcd's clients can add no more; 0 for no limit; fits the heap if unset"),
  ETCD_PROGRESS_INTERVAL(
      Kind.DURATION,
      "10m",
      "DURATION",
      "how often idle watches of etcd's clients can be told the revision"),
  CONSUL_PORT(
      Kind.PORT,
      "",
      "PORT",
      "the port for Consul's blocking queries; 0 for a free one; none if unset"),
  STORE_ONLY(Kind.BOOLEAN, "false", "", "serve the store to etcd's clients, and no Kubernetes API"),
  ENCRYPT_SECRETS(
      Kind.BOOLEAN, "false", "", "encrypt Secrets in the store; makes a key in the data directory"),
  ENCRYPTION_PROVIDER_CONFIG(
      Kind.PATH, "", "FILE", "an EncryptionConfiguration: which objects are encrypted, and how"),
  ENCRYPTION_PROVIDER_CONFIG_AUTOMATIC_RELOAD(
      Kind.BOOLEAN, "false", "", "read that file again whenever it changes"),
  BACKUP_DIR(Kind.PATH, "", "DIR", "the directory for scheduled backups; none are made if unset"),
  BACKUP_INTERVAL(Kind.DURATION, "6h", "DURATION", "the time between scheduled backups"),
  BACKUP_KEEP(Kind.COUNT, "7", "COUNT", "the number of scheduled backups to keep"),
  BACKUP_KEY_FILE(Kind.PATH, "", "FILE", "the key file for encrypting scheduled backups"),
  LOG_LEVEL(Kind.LEVEL, "info", "LEVEL", "error, warn, info, debug or trace"),
  LOGGING_FORMAT(Kind.LOG_FORMAT, "text", "FORMAT", "text, or json for a line of JSON per message"),
  TRACING_CONFIG_FILE(
      Kind.PATH, "", "FILE", "the file with a TracingConfiguration; nothing is traced if unset");

  private final Kind kind;
  private final String defaultValue;
  private final String label;
  private final String description;

  Setting(Kind kind, String defaultValue, String label, String description) {
    this.kind = kind;
    this.defaultValue = defaultValue;
    this.label = label;
    this.description = description;
  }

  /// The type of a setting's value.
  public enum Kind {
    TEXT,
    HOST,
    /// A list of names and addresses. The flag can be repeated.
    HOSTS,
    PATH,
    PORT,
    BOOLEAN,
    /// Separated by commas; a flag may also be given several times.
    LIST,
    /// Texts that may have commas in them: a flag for each, separated by semicolons in a variable.
    REPEATED,
    CIDR,
    LEVEL,
    LOG_FORMAT,
    DURATION,
    /// Zero means never, or not at all; unset is possible.
    DURATION_FROM_ZERO,
    BYTES,
    /// From 1.
    COUNT,
    /// From 0.
    NUMBER,
    /// From 0, with a fraction.
    RATE
  }

  /// Whether the value is a secret and must not be printed.
  public boolean isSecret() {
    return this == TOKEN;
  }

  /// Whether the flag may be given several times.
  public boolean isRepeatable() {
    return kind == Kind.LIST || kind == Kind.HOSTS || kind == Kind.REPEATED;
  }

  /// Joins several values into the text of the setting.
  public String join(List<String> values) {
    return String.join(separator(), values);
  }

  /// Splits the text of the setting into its values, without empty ones.
  public List<String> split(String text) {
    return Stream.of(text.split(separator(), -1))
        .map(String::strip)
        .filter(value -> !value.isEmpty())
        .toList();
  }

  private String separator() {
    return kind == Kind.REPEATED ? ";" : ",";
  }

  public Kind kind() {
    return kind;
  }

  /// The default; empty for none.
  public String defaultValue() {
    return defaultValue;
  }

  /// The placeholder for the value in `--help`.
  public String label() {
    return label;
  }

  public String description() {
    return description;
  }

  /// The key in the configuration file, e.g. `data-dir`.
  public String key() {
    // The key `controllers` has the sections of the controllers.
    return this == CONTROLLERS ? "enabled-controllers" : nameWithDashes();
  }

  private String nameWithDashes() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// The flag, e.g. `--data-dir`.
  public String flag() {
    return "--" + nameWithDashes();
  }

  /// The environment variable, e.g. `BINNACLE_DATA_DIR`.
  public String variable() {
    return "BINNACLE_" + name();
  }
}
