# What encoding/json of Go makes of texts for []byte.
field: {apiVersion: v1, kind: Secret, at: data/a}
kept:
  '""': ""
  '"\n"': ""
  '"b3Blbi1zZXNhbWU=\n"': b3Blbi1zZXNhbWU=
  '"YWJj\r\nZGVm\r\n"': YWJjZGVm
  '"Y\nWI\n=\n"': YWI=
  '"YW=\n=\n"': YQ==
  '"YWJ="': YWI=
  '"YR=="': YQ==
  '[97,98]': YWI=
  'null': ""
refused:
  '"YWJj ZGVm"': illegal base64 data at input byte 4
  '"YWI= "': illegal base64 data at input byte 4
  '"YWI=YWI="': illegal base64 data at input byte 4
  '"YWI"': illegal base64 data at input byte 0
  '"YWJjY\n"': illegal base64 data at input byte 5
  '"YQ="': illegal base64 data at input byte 3
  '"YQ=\nx"': illegal base64 data at input byte 3
  '"Y==="': illegal base64 data at input byte 1
  '"YW_-"': illegal base64 data at input byte 2
  '"é"': illegal base64 data at input byte 0
