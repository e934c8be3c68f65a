# A dependent arrives during a foreground deletion, and names its owner's kind in lowercase.
quiet: 300ms
steps:
  - {"do":"create","kind":"ConfigMap","with":{"metadata":{"name":"one","finalizers":["example.com/hold"]}}}
  - {"do":"create","kind":"ConfigMap","with":{"metadata":{"name":"two"}}}
  - {"do":"create","kind":"ConfigMap","with":{"metadata":{"name":"six"}}}
  - {"do":"own","kind":"ConfigMap","name":"one","with":{"owner":{"kind":"ConfigMap","name":"six"},"reference":{"blockOwnerDeletion":true}}}
  - {"do":"delete","kind":"ConfigMap","name":"six","with":{"propagationPolicy":"Foreground"}}
  - {"do":"own","kind":"ConfigMap","name":"two","with":{"owner":{"kind":"ConfigMap","name":"six"},"reference":{"kind":"configmap"}}}
