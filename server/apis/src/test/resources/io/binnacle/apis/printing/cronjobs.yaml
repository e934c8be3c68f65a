resource: cronjobs.batch
apiVersion: batch/v1
kind: CronJob
rows:
- name: never ran
  object:
    spec: {schedule: '*/5 * * * *', suspend: false, jobTemplate: {spec: {template: {spec: {containers: [{name: c, image: i}]}}}}}
  cells: ["x", "*/5 * * * *", "<none>", "False", 0, "<none>", "60m", "c", "i", "<none>"]
- name: suspended, of a time zone
  object:
    spec: {schedule: '@daily', timeZone: Europe/Berlin, suspend: true, jobTemplate: {spec: {template: {spec: {containers: [{name: c, image: i}]}}}}}
  cells: ["x", "@daily", "Europe/Berlin", "True", 0, "<none>", "60m", "c", "i", "<none>"]
- name: runs two jobs
  object:
    spec:
      schedule: 0 * * * *
      jobTemplate: {spec: {selector: {matchLabels: {a: b}}, template: {spec: {containers: [{name: c, image: i}, {name: d, image: j}]}}}}
    status: {active: [{name: a}, {name: b}], lastScheduleTime: '2025-12-31T23:55:00Z'}
  cells: ["x", "0 * * * *", "<none>", "<unset>", 2, "5m", "60m", "c,d", "i,j", "a=b"]
