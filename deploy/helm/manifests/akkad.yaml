# Three members in a Kubernetes cluster, without Helm and without TLS: kubectl apply -f deploy/kubernetes/akkad.yaml
# Build the image from deploy/docker/Dockerfile, and put its name in your registry in place of each akkad:VERSION.
# If the cluster runs already and you have scaled it, set `replicas` to its size first.
# Clients use http://akkad-client:2379. The NetworkPolicy admits only those of this namespace; add others to it first.
# See docs/deploy/helm.md.
plainManifests: true
image: {repository: akkad, tag: VERSION}
javaOptions: -Xmx1g
tls:
  peer: {enabled: false}
backup: {enabled: true, existingSecret: akkad-backup}
