package io.binnacle.settings;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// All settings: each is a flag, an environment variable and a key of the configuration file.
public enum Setting {
  DATA_DIR(
      Topic.GENERAL,
      Prominence.COMMON,
      Kind.PATH,
      "binnacle-data",
      "DIR",
      "Directory for all data and keys. It also holds admin.kubeconfig."),
  BIND_ADDRESS(
      Topic.NETWORKING,
      Prominence.COMMON,
      Kind.HOST,
      "127.0.0.1",
      "ADDRESS",
      "Address to listen on."),
  SECURE_PORT(
      Topic.NETWORKING,
      Prominence.COMMON,
      Kind.PORT,
      "6443",
      "PORT",
      "HTTPS port of the API; 0 picks a free port."),
  TLS_CERT_FILE(
      Topic.TLS,
      Kind.PATH,
      "",
      "FILE",
      "Serving certificate, followed by its intermediate CAs. If unset, the cluster CA issues"
          + " one."),
  TLS_PRIVATE_KEY_FILE(Topic.TLS, Kind.PATH, "", "FILE", "Private key for --tls-cert-file."),
  TLS_SNI_CERT_KEY(
      Topic.TLS,
      Kind.REPEATED,
      "",
      "CERT,KEY[:NAMES]",
      "Certificate and key for clients that request one of NAMES through SNI, such as"
          + " *.example.com. NAMES defaults to the names in the certificate."),
  TLS_MIN_VERSION(
      Topic.TLS,
      Kind.TEXT,
      "VersionTLS12",
      "VERSION",
      "Lowest TLS version of the API port: VersionTLS12 or VersionTLS13. Earlier versions are"
          + " never offered."),
  TLS_CIPHER_SUITES(
      Topic.TLS,
      Kind.LIST,
      "",
      "NAMES",
      "Cipher suites that the API port allows with TLS 1.2. Suites with SHA-1 or RSA key exchange"
          + " are never offered."),
  STORE(
      Topic.GENERAL,
      Prominence.COMMON,
      Kind.TEXT,
      "raft-mapdb",
      "NAME",
      "Store, such as raft-mapdb, h2, etcd or memory. If unset, a data directory keeps its"
          + " existing store, and --ephemeral uses memory."),
  ADVERTISE_ADDRESS(
      Topic.NETWORKING,
      Prominence.COMMON,
      Kind.HOST,
      "",
      "ADDRESS",
      "Name or address that clients and other members connect to. It appears in the certificates"
          + " and the kubeconfig. Defaults to the bind address, or with a wildcard bind address to"
          + " the address of the default route. Without --real-nodes, the server command requires"
          + " it with a wildcard bind address."),
  TLS_SAN(
      Topic.NETWORKING,
      Prominence.COMMON,
      Kind.HOSTS,
      "",
      "NAMES",
      "Extra names and IP addresses for the serving certificate. Use it for a load balancer."),
  NAME(
      Topic.CLUSTER,
      Prominence.COMMON,
      Kind.TEXT,
      "",
      "NAME",
      "Name of this member; required. Use lowercase letters, digits and dashes."),
  PEER_PORT(
      Topic.CLUSTER, Kind.PORT, "2380", "PORT", "Port for traffic between members. Must not be 0."),
  PEER_ADDRESSES(
      Topic.CLUSTER,
      Kind.LIST,
      "",
      "ADDRESSES",
      "Where to look for the other members after all of them have changed address, as HOST or"
          + " HOST:PORT. The port defaults to --peer-port. Does not add members."),
  INIT(
      Topic.CLUSTER,
      Prominence.COMMON,
      Kind.BOOLEAN,
      "false",
      "",
      "Create a new cluster. Ignored once the data directory contains data."),
  JOIN(
      Topic.CLUSTER,
      Prominence.COMMON,
      Kind.TEXT,
      "",
      "URL",
      "Join the cluster of the server at https://HOST:PORT. Requires --token and --ca-hash, and a"
          + " store that is replicated or shared. Ignored once the data directory contains data."),
  TOKEN(
      Topic.CLUSTER,
      Prominence.COMMON,
      Kind.TEXT,
      "",
      "TOKEN",
      "Join token that \"binnacle member token\" prints. Required with --join."),
  CA_HASH(
      Topic.CLUSTER,
      Prominence.COMMON,
      Kind.TEXT,
      "",
      "HASH",
      "CA hash (sha256:...) that \"binnacle member token\" prints. Required with --join."),
  LEARNER(
      Topic.CLUSTER,
      Kind.BOOLEAN,
      "false",
      "",
      "With --join, stay a learner: a member that receives all data but does not vote."),
  EPHEMERAL(
      Topic.GENERAL,
      Prominence.COMMON,
      Kind.BOOLEAN,
      "false",
      "",
      "Delete all data at shutdown; disables controllers, scheduler and nodes. To"
          + " run Pods, add --controllers='*' --scheduler --nodes=1. Uses a temporary directory"
          + " unless --data-dir is set, and rejects a directory that contains anything else. Not"
          + " allowed with the server command."),
  MANIFESTS(
      Topic.GENERAL,
      Prominence.COMMON,
      Kind.REPEATED,
      "",
      "PATH",
      "Apply a YAML or JSON file, a directory or a kustomization at startup. Accepts the output of"
          + " kubectl get -o yaml, and - for standard input. A restart applies only the manifests"
          + " that are new or changed."),
  PLUGINS_DIR(
      Topic.GENERAL,
      Kind.PATH,
      "",
      "DIR",
      "Directory to load plugins from. Defaults to plugins/ next to the jar, if it exists. Other"
          + " users must not be able to modify it."),
  AUTHENTICATORS(
      Topic.AUTHENTICATION,
      Kind.LIST,
      "",
      "NAMES",
      "Authenticators to try, in order. Defaults to client-certificate and service-account. Other"
          + " authentication flags add their own authenticators."),
  TOKEN_AUTH_FILE(
      Topic.AUTHENTICATION,
      Kind.PATH,
      "",
      "FILE",
      "File of static tokens. Each line is token,user,uid,\"group1,group2\"."),
  CLIENT_CA_FILE(
      Topic.AUTHENTICATION,
      Kind.PATH,
      "",
      "FILE",
      "CA bundle for client certificates, trusted in addition to the cluster CA."),
  ANONYMOUS_AUTH(
      Topic.AUTHENTICATION,
      Kind.BOOLEAN,
      "true",
      "",
      "Accept requests without credentials as the user system:anonymous."),
  BASIC_AUTH_FILE(
      Topic.AUTHENTICATION,
      Kind.PATH,
      "",
      "FILE",
      "File of static passwords. Each line is password,user,uid,\"group1,group2\"."),
  ENABLE_BOOTSTRAP_TOKEN_AUTH(
      Topic.AUTHENTICATION,
      Kind.BOOLEAN,
      "false",
      "",
      "Accept bootstrap tokens, which are Secrets in kube-system."),
  AUTHENTICATION_CONFIG(
      Topic.AUTHENTICATION,
      Kind.PATH,
      "",
      "FILE",
      "AuthenticationConfiguration file for JWT issuers and anonymous access. Cannot be combined"
          + " with the OIDC flags."),
  OIDC_ISSUER_URL(
      Topic.OIDC,
      Kind.TEXT,
      "",
      "URL",
      "HTTPS URL of the OpenID Connect (OIDC) provider. Requires --oidc-client-id."),
  OIDC_CLIENT_ID(
      Topic.OIDC, Kind.TEXT, "", "ID", "Client ID that tokens must have as their audience."),
  OIDC_CA_FILE(
      Topic.OIDC,
      Kind.PATH,
      "",
      "FILE",
      "CA bundle for the provider's certificate. Defaults to Java's trusted CAs."),
  OIDC_USERNAME_CLAIM(
      Topic.OIDC, Kind.TEXT, "", "CLAIM", "Claim to use as the username. Defaults to \"sub\"."),
  OIDC_USERNAME_PREFIX(
      Topic.OIDC,
      Kind.TEXT,
      "",
      "PREFIX",
      "Prefix for usernames; \"-\" disables it. Defaults to the issuer URL followed by \"#\", or to"
          + " no prefix if the username claim is \"email\"."),
  OIDC_GROUPS_CLAIM(Topic.OIDC, Kind.TEXT, "", "CLAIM", "Claim to use as the user's groups."),
  OIDC_GROUPS_PREFIX(Topic.OIDC, Kind.TEXT, "", "PREFIX", "Prefix for group names."),
  OIDC_SIGNING_ALGS(
      Topic.OIDC, Kind.LIST, "", "NAMES", "Accepted signing algorithms. Defaults to RS256."),
  OIDC_REQUIRED_CLAIM(
      Topic.OIDC, Kind.REPEATED, "", "CLAIM=VALUE", "Claim and value that tokens must contain."),
  AUTHENTICATION_TOKEN_WEBHOOK_CONFIG_FILE(
      Topic.AUTHENTICATION,
      Kind.PATH,
      "",
      "FILE",
      "Kubeconfig of the token authentication webhook."),
  AUTHENTICATION_TOKEN_WEBHOOK_VERSION(
      Topic.AUTHENTICATION,
      Kind.TEXT,
      "v1beta1",
      "VERSION",
      "TokenReview version to send to the webhook: v1 or v1beta1."),
  AUTHENTICATION_TOKEN_WEBHOOK_CACHE_TTL(
      Topic.AUTHENTICATION,
      Kind.DURATION,
      "2m",
      "DURATION",
      "How long to cache the webhook's responses."),
  REQUESTHEADER_CLIENT_CA_FILE(
      Topic.AUTHENTICATION,
      Kind.PATH,
      "",
      "FILE",
      "CA bundle for front proxies, which pass the user's identity in request headers."),
  REQUESTHEADER_ALLOWED_NAMES(
      Topic.AUTHENTICATION,
      Kind.LIST,
      "",
      "NAMES",
      "Common names allowed in front proxy certificates. If unset, any name is allowed."),
  REQUESTHEADER_USERNAME_HEADERS(
      Topic.AUTHENTICATION,
      Kind.LIST,
      "",
      "NAMES",
      "Headers that contain the username, such as X-Remote-User."),
  REQUESTHEADER_UID_HEADERS(
      Topic.AUTHENTICATION,
      Kind.LIST,
      "",
      "NAMES",
      "Headers that contain the user's UID, such as X-Remote-Uid."),
  REQUESTHEADER_GROUP_HEADERS(
      Topic.AUTHENTICATION,
      Kind.LIST,
      "",
      "NAMES",
      "Headers that contain the user's groups, such as X-Remote-Group."),
  REQUESTHEADER_EXTRA_HEADERS_PREFIX(
      Topic.AUTHENTICATION,
      Kind.LIST,
      "",
      "PREFIXES",
      "Prefixes of headers that contain extra user attributes, such as X-Remote-Extra-."),
  AUTHORIZATION_MODE(
      Topic.AUTHORIZATION,
      Prominence.COMMON,
      Kind.LIST,
      "RBAC",
      "MODES",
      "Authorizers; new HA clusters use Node,RBAC. They run in order. Choose from Node, RBAC, ABAC,"
          + " Webhook, AlwaysAllow, AlwaysDeny and those of plugins. The default is Node,RBAC only"
          + " for a cluster that was created with --init, and with --real-nodes."),
  AUTHORIZATION_CONFIG(
      Topic.AUTHORIZATION,
      Kind.PATH,
      "",
      "FILE",
      "AuthorizationConfiguration file, as an alternative to --authorization-mode."),
  AUTHORIZATION_POLICY_FILE(
      Topic.AUTHORIZATION,
      Kind.PATH,
      "",
      "FILE",
      "Policy file for the ABAC mode, with one policy per line."),
  AUTHORIZATION_WEBHOOK_CONFIG_FILE(
      Topic.AUTHORIZATION,
      Kind.PATH,
      "",
      "FILE",
      "Kubeconfig with the address and credentials for the Webhook mode."),
  AUTHORIZATION_WEBHOOK_VERSION(
      Topic.AUTHORIZATION,
      Kind.TEXT,
      "",
      "VERSION",
      "SubjectAccessReview version to send to the webhook: v1 or v1beta1. Defaults to v1beta1."),
  AUTHORIZATION_WEBHOOK_CACHE_AUTHORIZED_TTL(
      Topic.AUTHORIZATION,
      Kind.DURATION_FROM_ZERO,
      "",
      "DURATION",
      "How long to cache \"authorized\" responses; 0s disables caching. Defaults to 5m."),
  AUTHORIZATION_WEBHOOK_CACHE_UNAUTHORIZED_TTL(
      Topic.AUTHORIZATION,
      Kind.DURATION_FROM_ZERO,
      "",
      "DURATION",
      "How long to cache \"unauthorized\" responses; 0s disables caching. Defaults to 30s."),
  AUDIT_POLICY_FILE(
      Topic.AUDIT,
      Kind.PATH,
      "",
      "FILE",
      "Audit policy file, which defines which requests are recorded and in how much detail."),
  AUDIT_LOG_PATH(
      Topic.AUDIT,
      Kind.PATH,
      "",
      "FILE",
      "Audit log file; \"-\" means standard output. The target of a symlink is rotated in its own"
          + " directory. A device or pipe is not rotated."),
  AUDIT_LOG_MAXSIZE(
      Topic.AUDIT,
      Kind.NUMBER,
      "100",
      "MEGABYTES",
      "Size at which the log file is rotated; 0 means no limit."),
  AUDIT_LOG_MAXBACKUP(
      Topic.AUDIT,
      Kind.NUMBER,
      "100",
      "COUNT",
      "Number of rotated log files to keep; 0 means no limit."),
  AUDIT_LOG_MAXAGE(
      Topic.AUDIT,
      Kind.NUMBER,
      "366",
      "DAYS",
      "How long to keep rotated log files; 0 means no limit."),
  AUDIT_LOG_COMPRESS(
      Topic.AUDIT, Kind.BOOLEAN, "false", "", "Compress rotated log files with gzip."),
  AUDIT_LOG_FORMAT(
      Topic.AUDIT,
      Kind.TEXT,
      "json",
      "FORMAT",
      "Log format: json, or legacy for one line of text per event."),
  AUDIT_LOG_MODE(
      Topic.AUDIT,
      Kind.TEXT,
      "blocking",
      "MODE",
      "Delivery mode: batch (asynchronous), blocking (requests wait for their events) or"
          + " blocking-strict (requests also fail if they cannot be recorded)."),
  AUDIT_LOG_BATCH_BUFFER_SIZE(
      Topic.AUDIT,
      Kind.COUNT,
      "10000",
      "COUNT",
      "In batch mode, the number of events to buffer. Further events are dropped."),
  AUDIT_LOG_BATCH_MAX_SIZE(
      Topic.AUDIT,
      Kind.COUNT,
      "1",
      "COUNT",
      "In batch mode, the maximum number of events in a batch."),
  AUDIT_LOG_BATCH_MAX_WAIT(
      Topic.AUDIT,
      Kind.DURATION_FROM_ZERO,
      "0s",
      "DURATION",
      "In batch mode, how long to wait for a batch to fill."),
  AUDIT_LOG_BATCH_THROTTLE_ENABLE(
      Topic.AUDIT, Kind.BOOLEAN, "false", "", "In batch mode, limit the rate of batches."),
  AUDIT_LOG_BATCH_THROTTLE_QPS(
      Topic.AUDIT,
      Kind.RATE,
      "0",
      "RATE",
      "Maximum average number of batches per second. Must be above 0 if throttling is enabled."),
  AUDIT_LOG_BATCH_THROTTLE_BURST(
      Topic.AUDIT,
      Kind.NUMBER,
      "0",
      "COUNT",
      "Maximum number of batches in a burst. Must be above 0 if throttling is enabled."),
  AUDIT_LOG_TRUNCATE_ENABLED(
      Topic.AUDIT,
      Kind.BOOLEAN,
      "false",
      "",
      "Remove the request and response objects from oversized events."),
  AUDIT_LOG_TRUNCATE_MAX_EVENT_SIZE(
      Topic.AUDIT, Kind.COUNT, "102400", "BYTES", "Event size above which an event is truncated."),
  AUDIT_LOG_TRUNCATE_MAX_BATCH_SIZE(
      Topic.AUDIT,
      Kind.COUNT,
      "10485760",
      "BYTES",
      "Batch size above which a batch is split. Must be at least the maximum event size."),
  AUDIT_LOG_VERSION(
      Topic.AUDIT,
      Kind.TEXT,
      "audit.k8s.io/v1",
      "VERSION",
      "API version of the events. Only audit.k8s.io/v1 is supported."),
  AUDIT_WEBHOOK_CONFIG_FILE(
      Topic.AUDIT, Kind.PATH, "", "FILE", "Kubeconfig of the webhook that receives audit events."),
  AUDIT_WEBHOOK_INITIAL_BACKOFF(
      Topic.AUDIT,
      Kind.DURATION,
      "10s",
      "DURATION",
      "How long to wait before the first retry of a failed call."),
  AUDIT_WEBHOOK_MODE(
      Topic.AUDIT,
      Kind.TEXT,
      "batch",
      "MODE",
      "Delivery mode: batch (asynchronous), blocking (requests wait for their events) or"
          + " blocking-strict (requests also fail if they cannot be recorded)."),
  AUDIT_WEBHOOK_BATCH_BUFFER_SIZE(
      Topic.AUDIT,
      Kind.COUNT,
      "10000",
      "COUNT",
      "In batch mode, the number of events to buffer. Further events are dropped."),
  AUDIT_WEBHOOK_BATCH_MAX_SIZE(
      Topic.AUDIT,
      Kind.COUNT,
      "400",
      "COUNT",
      "In batch mode, the maximum number of events in a batch."),
  AUDIT_WEBHOOK_BATCH_MAX_WAIT(
      Topic.AUDIT,
      Kind.DURATION_FROM_ZERO,
      "30s",
      "DURATION",
      "In batch mode, how long to wait for a batch to fill."),
  AUDIT_WEBHOOK_BATCH_THROTTLE_ENABLE(
      Topic.AUDIT, Kind.BOOLEAN, "true", "", "In batch mode, limit the rate of batches."),
  AUDIT_WEBHOOK_BATCH_THROTTLE_QPS(
      Topic.AUDIT,
      Kind.RATE,
      "10",
      "RATE",
      "Maximum average number of batches per second. Must be above 0 if throttling is enabled."),
  AUDIT_WEBHOOK_BATCH_THROTTLE_BURST(
      Topic.AUDIT,
      Kind.NUMBER,
      "15",
      "COUNT",
      "Maximum number of batches in a burst. Must be above 0 if throttling is enabled."),
  AUDIT_WEBHOOK_TRUNCATE_ENABLED(
      Topic.AUDIT,
      Kind.BOOLEAN,
      "false",
      "",
      "Remove the request and response objects from oversized events."),
  AUDIT_WEBHOOK_TRUNCATE_MAX_EVENT_SIZE(
      Topic.AUDIT, Kind.COUNT, "102400", "BYTES", "Event size above which an event is truncated."),
  AUDIT_WEBHOOK_TRUNCATE_MAX_BATCH_SIZE(
      Topic.AUDIT,
      Kind.COUNT,
      "10485760",
      "BYTES",
      "Batch size above which a batch is split. Must be at least the maximum event size."),
  AUDIT_WEBHOOK_VERSION(
      Topic.AUDIT,
      Kind.TEXT,
      "audit.k8s.io/v1",
      "VERSION",
      "API version of the events. Only audit.k8s.io/v1 is supported."),
  AUDIT_SINKS(Topic.AUDIT, Kind.LIST, "", "NAMES", "Audit sinks from plugins to send events to."),
  ENABLE_ADMISSION_PLUGINS(
      Topic.ADMISSION,
      Kind.LIST,
      "",
      "NAMES",
      "Admission plugins to enable in addition to the defaults."),
  DISABLE_ADMISSION_PLUGINS(
      Topic.ADMISSION, Kind.LIST, "", "NAMES", "Default admission plugins to disable."),
  ADMISSION_CONTROL_CONFIG_FILE(
      Topic.ADMISSION,
      Kind.PATH,
      "",
      "FILE",
      "AdmissionConfiguration file with the settings of admission plugins."),
  DEFAULT_NOT_READY_TOLERATION_SECONDS(
      Topic.ADMISSION,
      Kind.SECONDS,
      "300",
      "SECONDS",
      "How long a Pod without its own toleration stays on a node that is not ready."),
  DEFAULT_UNREACHABLE_TOLERATION_SECONDS(
      Topic.ADMISSION,
      Kind.SECONDS,
      "300",
      "SECONDS",
      "How long a Pod without its own toleration stays on an unreachable node."),
  CONTROLLERS(
      Topic.CONTROLLERS,
      Prominence.COMMON,
      Kind.LIST,
      "",
      "NAMES",
      "Controllers to run: * (the defaults), NAME, -NAME or -* (none). NAME enables a controller"
          + " and -NAME disables it. Defaults to *, or to none with --ephemeral."),
  SCHEDULER(
      Topic.CONTROLLERS,
      Prominence.COMMON,
      Kind.BOOLEAN,
      "",
      "",
      "Run the scheduler; enabled by default, except with --ephemeral."),
  NODES(
      Topic.CONTROLLERS,
      Prominence.COMMON,
      Kind.NUMBER,
      "",
      "N",
      "Number of hollow (simulated) nodes. Defaults to 1 for dev, and to 0 for server or with"
          + " --ephemeral or --real-nodes."),
  REAL_NODES(
      Topic.GENERAL,
      Prominence.COMMON,
      Kind.BOOLEAN,
      "false",
      "",
      "Prepare the cluster for nodes that join with kubeadm. Changes these defaults: listens on"
          + " 0.0.0.0; enables the Node authorizer, bootstrap tokens, pod CIDR allocation and the"
          + " add-ons; connects to kubelets by InternalIP and verifies them against the cluster CA;"
          + " simulates no nodes or load balancers. Explicit settings take precedence."),
  CLUSTER_CIDR(
      Topic.REAL_NODES,
      Kind.TEXT,
      "10.244.0.0/16",
      "CIDR[,CIDR]",
      "Range for pods. It must have the IP families of --service-cluster-ip-range, as in"
          + " 10.244.0.0/16,fd00:10:244::/56. Requires --real-nodes."),
  CONTROL_PLANE_ENDPOINT(
      Topic.REAL_NODES,
      Kind.TEXT,
      "",
      "HOST[:PORT]",
      "Address that nodes and kube-proxy connect to, such as a load balancer. It is added to the"
          + " serving certificate. Defaults to the advertised address and --secure-port. Requires"
          + " --real-nodes."),
  ADDONS(
      Topic.REAL_NODES,
      Kind.LIST,
      "kube-proxy,coredns",
      "NAMES",
      "Add-ons to install: kube-proxy, coredns, or none. Requires --real-nodes."),
  IMAGE_REPOSITORY(
      Topic.REAL_NODES,
      Kind.TEXT,
      "registry.k8s.io",
      "REPOSITORY",
      "Registry and path of the add-on images. Requires --real-nodes."),
  MAX_REQUESTS_INFLIGHT(
      Topic.FLOW_CONTROL, Kind.NUMBER, "400", "N", "Maximum number of concurrent read requests."),
  MAX_MUTATING_REQUESTS_INFLIGHT(
      Topic.FLOW_CONTROL, Kind.NUMBER, "200", "N", "Maximum number of concurrent write requests."),
  ENABLE_PRIORITY_AND_FAIRNESS(
      Topic.FLOW_CONTROL,
      Kind.BOOLEAN,
      "true",
      "",
      "Use API Priority and Fairness to share the sum of both limits among clients. If false, each"
          + " limit applies separately and excess requests are rejected."),
  SERVICE_CLUSTER_IP_RANGE(
      Topic.NETWORKING,
      Kind.CIDR,
      "10.96.0.0/16",
      "CIDR[,CIDR]",
      "Range for the cluster IPs of Services: IPv4 of /12 to /30, or IPv6 of /64 to /126. For"
          + " dual-stack, give one of each, the default family first:"
          + " 10.96.0.0/16,fd00:10:96::/112. It becomes the ServiceCIDR"
          + " \"kubernetes\"; you can add more ServiceCIDRs while the cluster runs."),
  SERVICE_NODE_PORT_RANGE(
      Topic.NETWORKING,
      Kind.TEXT,
      "30000-32767",
      "PORTS",
      "Range of node ports for Services. Existing Services keep ports outside it."),
  SERVICE_ACCOUNT_ISSUER(
      Topic.SERVICE_ACCOUNTS,
      Kind.LIST,
      "https://kubernetes.default.svc.cluster.local",
      "URLS",
      "Issuers of service account tokens. New tokens use the first; tokens from all of them are"
          + " accepted."),
  SERVICE_ACCOUNT_SIGNING_KEY_FILE(
      Topic.SERVICE_ACCOUNTS,
      Kind.PATH,
      "",
      "FILE",
      "Private key that signs service account tokens. Defaults to pki/sa.key in the data"
          + " directory."),
  SERVICE_ACCOUNT_KEY_FILE(
      Topic.SERVICE_ACCOUNTS,
      Kind.REPEATED,
      "",
      "FILE",
      "Additional public keys for verifying service account tokens."),
  SERVICE_ACCOUNT_JWKS_URI(
      Topic.SERVICE_ACCOUNTS,
      Kind.TEXT,
      "",
      "URL",
      "HTTPS URL of the public keys (JWKS) to publish in OIDC discovery. Defaults to this server."),
  API_AUDIENCES(
      Topic.SERVICE_ACCOUNTS,
      Kind.LIST,
      "",
      "NAMES",
      "Token audiences that the API server accepts. Defaults to the issuers."),
  SERVICE_ACCOUNT_MAX_TOKEN_EXPIRATION(
      Topic.SERVICE_ACCOUNTS,
      Kind.DURATION,
      "1193046h28m16s", // 2^32 seconds, the most that the API allows.
      "DURATION",
      "Maximum lifetime of a service account token, at least 1h. Longer requests are shortened,"
          + " with a warning."),
  SERVICE_ACCOUNT_EXTEND_TOKEN_EXPIRATION(
      Topic.SERVICE_ACCOUNTS,
      Kind.BOOLEAN,
      "true",
      "",
      "Extend the tokens that kubelets request for Pods to one year, for clients that never reload"
          + " them."),
  SERVICE_ACCOUNT_LOOKUP(
      Topic.SERVICE_ACCOUNTS,
      Kind.BOOLEAN,
      "true",
      "",
      "Accept a legacy token only while its Secret still contains it."),
  KUBELET_PREFERRED_ADDRESS_TYPES(
      Topic.KUBELETS,
      Kind.LIST,
      "Hostname,InternalDNS,InternalIP,ExternalDNS,ExternalIP",
      "TYPES",
      "Node address types for connecting to kubelets, in order of preference."),
  KUBELET_CERTIFICATE_AUTHORITY(
      Topic.KUBELETS,
      Kind.PATH,
      "",
      "FILE",
      "CA bundle for kubelet serving certificates. If unset, they are not verified, as in"
          + " kube-apiserver; with --real-nodes, the cluster CA verifies them."),
  KUBELET_CLIENT_CERTIFICATE(
      Topic.KUBELETS,
      Kind.PATH,
      "",
      "FILE",
      "Client certificate for connecting to kubelets. Defaults to pki/apiserver-kubelet-client.crt"
          + " in the data directory, which the cluster CA issues."),
  KUBELET_CLIENT_KEY(
      Topic.KUBELETS, Kind.PATH, "", "FILE", "Private key for --kubelet-client-certificate."),
  KUBECONFIG(
      Topic.GENERAL,
      Kind.PATH,
      "",
      "FILE",
      "Kubeconfig for connecting to the server. Defaults to admin.kubeconfig in the data directory"
          + " if it exists, and otherwise to KUBECONFIG or ~/.kube/config. A server does not write"
          + " to this file."),
  CONTEXT(
      Topic.GENERAL,
      Kind.TEXT,
      "",
      "NAME",
      "Kubeconfig context or named cluster to connect to. Defaults to the current context."),
  STORAGE_QUOTA(
      Topic.GENERAL,
      Kind.BYTES,
      "",
      "BYTES",
      "Size at which the store stops accepting new data, such as 8Gi. 0 means no limit. The default"
          + " depends on the heap size."),
  EVENT_TTL(
      Topic.GENERAL,
      Kind.DURATION_FROM_ZERO,
      "1h",
      "DURATION",
      "How long an Event is kept after its last change; 0 means forever."),
  ETCD_SERVERS(
      Topic.ETCD_STORE,
      Kind.LIST,
      "",
      "URLS",
      "Keep the data in this etcd cluster, such as https://10.0.0.1:2379,https://10.0.0.2:2379."
          + " Selects the store etcd."),
  ETCD_CAFILE(
      Topic.ETCD_STORE, Kind.PATH, "", "FILE", "CA certificates that verify the etcd members."),
  ETCD_CERTFILE(Topic.ETCD_STORE, Kind.PATH, "", "FILE", "Client certificate for --etcd-servers."),
  ETCD_KEYFILE(Topic.ETCD_STORE, Kind.PATH, "", "FILE", "Private key of --etcd-certfile."),
  ETCD_PREFIX(
      Topic.ETCD_STORE,
      Kind.TEXT,
      "/registry",
      "PREFIX",
      "Prefix of all keys in etcd. It must not contain the data of kube-apiserver."),
  ETCD_PORT(
      Topic.ETCD,
      Kind.PORT,
      "",
      "PORT",
      "Enable the etcd API on this port; 0 picks a free port. Disabled by default, or 2379 with"
          + " --store-only. The other flags of this group require the etcd API."),
  ETCD_BIND_ADDRESS(
      Topic.ETCD,
      Kind.HOST,
      "127.0.0.1",
      "ADDRESS",
      "Address to listen on for etcd and Consul clients."),
  ETCD_INSECURE_PORT(
      Topic.ETCD,
      Kind.PORT,
      "",
      "PORT",
      "For development: also serve the etcd API on this port of 127.0.0.1, without TLS and without"
          + " access to Kubernetes objects; 0 picks a free port. Disabled by default."),
  ETCD_QUOTA(
      Topic.ETCD,
      Kind.BYTES,
      "",
      "BYTES",
      "Size at which etcd clients can no longer add data; 0 means no limit. The default depends on"
          + " the heap size."),
  ETCD_PROGRESS_INTERVAL(
      Topic.ETCD,
      Kind.DURATION,
      "10m",
      "DURATION",
      "How often an idle watch with progress_notify receives the current revision."),
  CONSUL_PORT(
      Topic.ETCD,
      Kind.PORT,
      "",
      "PORT",
      "Serve Consul blocking queries for the etcd keys on this port; 0 picks a free port. Disabled"
          + " by default."),
  STORE_ONLY(
      Topic.ETCD,
      Kind.BOOLEAN,
      "false",
      "",
      "Serve only the etcd API, without the Kubernetes API. Flags that configure the Kubernetes"
          + " API, and --storage-quota, are rejected."),
  ENCRYPT_SECRETS(
      Topic.ENCRYPTION,
      Kind.BOOLEAN,
      "false",
      "",
      "Encrypt Secrets at rest with a key that is generated in the data directory. Cannot be"
          + " combined with --encryption-provider-config."),
  ENCRYPTION_PROVIDER_CONFIG(
      Topic.ENCRYPTION,
      Kind.PATH,
      "",
      "FILE",
      "EncryptionConfiguration file, as for kube-apiserver. It defines which resources are"
          + " encrypted at rest, and how."),
  ENCRYPTION_PROVIDER_CONFIG_AUTOMATIC_RELOAD(
      Topic.ENCRYPTION,
      Kind.BOOLEAN,
      "false",
      "",
      "Reload the EncryptionConfiguration file when it changes."),
  BACKUP_DIR(
      Topic.BACKUPS,
      Prominence.COMMON,
      Kind.PATH,
      "",
      "DIR",
      "Enable scheduled backups and write them to this directory."),
  BACKUP_INTERVAL(
      Topic.BACKUPS, Kind.DURATION, "6h", "DURATION", "Time between scheduled backups."),
  BACKUP_KEEP(Topic.BACKUPS, Kind.COUNT, "7", "COUNT", "Number of scheduled backups to keep."),
  BACKUP_KEY_FILE(
      Topic.BACKUPS,
      Kind.PATH,
      "",
      "FILE",
      "Key for encrypting scheduled backups: 32 bytes, raw, base64 or hexadecimal."),
  BACKUP_INCLUDE_KEYS(
      Topic.BACKUPS,
      Kind.BOOLEAN,
      "",
      "",
      "Include the PKI, encryption keys and settings in scheduled backups. Requires"
          + " --backup-key-file, and defaults to true with it."),
  BACKUP_HOOK(
      Topic.BACKUPS,
      Kind.PATH,
      "",
      "FILE",
      "Program to run after each scheduled backup, for example to copy it off-site. Its only"
          + " argument is the path of the backup."),
  BACKUP_HOOK_TIMEOUT(
      Topic.BACKUPS, Kind.DURATION, "10m", "DURATION", "Time after which the hook is killed."),
  LOG_LEVEL(
      Topic.LOGGING, Kind.LEVEL, "info", "LEVEL", "Log level: error, warn, info, debug or trace."),
  LOGGING_FORMAT(
      Topic.LOGGING,
      Kind.LOG_FORMAT,
      "text",
      "FORMAT",
      "Log format: text, or json for one JSON object per line."),
  TRACING_CONFIG_FILE(
      Topic.LOGGING,
      Kind.PATH,
      "",
      "FILE",
      "TracingConfiguration file for sending traces to a collector. Tracing is disabled by"
          + " default.");

  private final Topic topic;
  private final Prominence prominence;
  private final Kind kind;
  private final String defaultValue;
  private final String label;
  private final String description;

  Setting(Topic topic, Kind kind, String defaultValue, String label, String description) {
    this(topic, Prominence.ADVANCED, kind, defaultValue, label, description);
  }

  Setting(
      Topic topic,
      Prominence prominence,
      Kind kind,
      String defaultValue,
      String label,
      String description) {
    this.topic = topic;
    this.prominence = prominence;
    this.kind = kind;
    this.defaultValue = defaultValue;
    this.label = label;
    this.description = description;
  }

  private enum Prominence {
    COMMON,
    ADVANCED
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
    /// From 0, and larger than a [#NUMBER] can be.
    SECONDS,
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

  public Topic topic() {
    return topic;
  }

  /// Whether a server's `--help`, which must fit one screen, shows the flag.
  public boolean isCommon() {
    return prominence == Prominence.COMMON;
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

  /// Plain text. `--help` shows only the first sentence.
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
