resource: certificatesigningrequests.certificates.k8s.io
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
rows:
- name: pending
  object: {spec: {signerName: kubernetes.io/kube-apiserver-client, username: jane, request: ''}}
  cells: ["x", "60m", "kubernetes.io/kube-apiserver-client", "jane", "<none>", "Pending"]
- name: pending for a day
  object: {spec: {signerName: example.com/s, username: jane, expirationSeconds: 86400, request: ''}}
  cells: ["x", "60m", "example.com/s", "jane", "24h", "Pending"]
- name: approved
  object: {spec: {signerName: example.com/s, request: ''}, status: {conditions: [{type: Approved, status: 'True'}]}}
  cells: ["x", "60m", "example.com/s", "", "<none>", "Approved"]
- name: denied outweighs approved
  object: {spec: {signerName: example.com/s, request: ''}, status: {conditions: [{type: Approved, status: 'True'}, {type: Denied, status: 'True'}]}}
  cells: ["x", "60m", "example.com/s", "", "<none>", "Denied"]
- name: issued
  object: {spec: {signerName: example.com/s, request: ''}, status: {conditions: [{type: Approved, status: 'True'}], certificate: YQ==}}
  cells: ["x", "60m", "example.com/s", "", "<none>", "Approved,Issued"]
- name: failed
  object: {spec: {signerName: example.com/s, expirationSeconds: 3600, request: ''}, status: {conditions: [{type: Approved, status: 'True'}, {type: Failed, status: 'True'}]}}
  cells: ["x", "60m", "example.com/s", "", "60m", "Approved,Failed"]
- name: pending and failed and issued
  object: {spec: {request: ''}, status: {conditions: [{type: Failed, status: 'True'}], certificate: YQ==}}
  cells: ["x", "60m", "<none>", "", "<none>", "Pending,Failed,Issued"]
