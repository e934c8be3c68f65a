source: pkg/registry/certificates/certificates/strategy.go of Kubernetes 1.36
base: {apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: x}, spec: {request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlISE1HNENBUUF3RERFS01BZ0dBMVVFQXd3QllUQlpNQk1HQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQQpCQ0ppUVdnTnd0VXIyNDMrWDNNNU4xczdXY1l5bTdXZXZLZHZkYVlERytJYy8rSS9SSWFrVE8wMVdkeUVWV1BqCnBoNFBSSzJxWkJZWjh3RVZEbnFkb1lDZ0FEQUtCZ2dxaGtqT1BRUURBZ05KQURCR0FpRUF3T09NZjltc0Ftek4KS0FTT2tYV3hXT0JhT2RYZ0svWUhsdW1XT0NRTWpob0NJUUNmTERESUhmNnZFdXFsR0gwWGxNQ2gwWU5YY0RwRwpEdGpDaW1zcUJxbWIzdz09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=, signerName: a.b/c, usages: [client auth]}}
created:
- {sent: {/spec/username: other, /spec/groups: [g]}, comes: {/spec/username: admin, /spec/groups: null}, source: PrepareForCreate}
- {sent: {/spec/extra: {a: [b]}, /spec/uid: u}, comes: {/spec/extra: null, /spec/uid: null}, source: PrepareForCreate}
- {sent: {/status: {certificate: YQ==}}, comes: {/status: {}}, source: PrepareForCreate}
- {sent: {}, comes: {/spec/expirationSeconds: null}, source: there is no default}
