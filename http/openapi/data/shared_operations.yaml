# What several topics for operators use.
parameters:
  service.path: {type: string, in: path, example: shop, description: "The service, as `name` or `group@@name`."}
  caFile: {type: string, description: A file on the nodes with the certificates that they trust.}
  certificateFile: {type: string, description: A file on the nodes with their client certificate.}
  keyFile: {type: string, description: A file on the nodes with the key of that certificate.}
