# A continuous backup of the cluster in akkad.yaml. See docs/operate/backup.md. Enter the image's name below, then:
#   kubectl create secret generic akkad-backup --from-env-file backup.env
#   kubectl apply -f deploy/kubernetes/akkad-backup.yaml
# backup.env sets BACKUP_TARGET=s3://BUCKET/PREFIX, AWS_REGION and, unless the service account has a role,
# AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
# A new backup does not begin until you add --encrypt-to=RECIPIENT to the arguments, or --unencrypted.
plainManifests: true
image: {repository: akkad, tag: VERSION}
tls:
  peer: {enabled: false}
backup: {enabled: true, existingSecret: akkad-backup}
