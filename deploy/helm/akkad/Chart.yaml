apiVersion: v2
name: akkad
description: A cluster of akkad, a replacement for etcd, that grows, shrinks and comes back from its backup
type: application
version: 0.4.0
appVersion: 0.4.0
kubeVersion: ">= 1.27.0-0"
keywords: [etcd, raft, key-value]
