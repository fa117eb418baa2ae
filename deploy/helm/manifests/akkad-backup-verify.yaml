# Proves daily that the backup of akkad-backup.yaml can be restored. Enter the image's name below, then:
#   kubectl create secret generic akkad-backup-key --from-file identity=backup.key
#   kubectl apply -f deploy/kubernetes/akkad-backup-verify.yaml
# A backup without encryption verifies itself, and does not need this.
plainManifests: true
image: {repository: akkad, tag: VERSION}
tls:
  peer: {enabled: false}
backup: {enabled: true, existingSecret: akkad-backup, identitySecret: akkad-backup-key, verifySchedule: "@daily"}
